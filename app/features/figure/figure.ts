/** Makes the figure of a run that leaves the page, or that `lockstep export` has read. */
import {
  type AnnotatedRun,
  comparedPlot,
  type Comparison,
  type TimedAnnotation,
  withTimes,
} from "../../../engine/api/annotate.ts";
import {
  type Episode,
  mainEpisode,
  type Subject,
  subjectSince,
  wholeEpisode,
  withLabels,
} from "../../../engine/api/postmortem.ts";
import type { TimeSpan } from "../../../engine/api/replay.ts";
import { sideOf, type StagedIncident } from "../../../engine/api/staged-incidents.ts";
import { type Branches, inMicros, isEqual, type Micros, type RecordedStory } from "../../../engine/index.ts";
import type { Lang } from "../../i18n/lang.ts";
import type { Compute } from "../../playback/playback.ts";
import type { SharedView } from "../../shared/link/link-body.ts";
import { cureLabel } from "../../views/figure/cures.ts";
import { FIGURE_CAPTIONS_MAX, type Figure, figureOf } from "../../views/figure/figure.ts";
import { firstDraftOf } from "../../views/figure/first-draft.ts";
import { FIGURE_MESSAGES } from "../../views/figure/messages.ts";
import { MESSAGES as BRANCH_MESSAGES } from "../branches/messages.ts";
import { nameOf } from "../branches/names.ts";

export type FigureRun = AnnotatedRun & Branches & { readonly view?: SharedView };

/** A run, and the runs that can stand below it. */
export interface FigureChoice {
  readonly run: FigureRun;
  readonly comparisons: readonly Comparison[];
  /** The one that the user is already comparing it with. */
  readonly usual: Comparison | undefined;
}

export function choiceFor(run: FigureRun, lang: Lang): FigureChoice {
  const { story, view: { incident, compared } = {}, futures = [] } = run;
  const side = incident && story?.captions === undefined ? sideOf(incident, run.spec.config, run.commands) : null;
  if (incident && side !== null) return cureChoice(run, incident, side === 0, lang);
  const origin = inMicros(withTimes(run).origin);
  const branches = futures.map((future, branch) => ({
    name: nameOf(future, run, origin, BRANCH_MESSAGES[lang]),
    branch,
  }));
  const stored = story?.compared;
  if (stored === undefined) return { run, comparisons: branches, usual: branches[compared ?? -1] };
  return { run, comparisons: [stored, ...branches.filter((one) => !isEqual(one, stored))], usual: stored };
}

/** The incident is the subject also while its cure is on screen. */
function cureChoice(shown: FigureRun, incident: StagedIncident, isShown: boolean, lang: Lang): FigureChoice {
  const [harmed, { config, commands }] = incident.runs;
  const cure = { name: cureLabel(incident, lang), config, commands };
  const run = isShown
    ? shown
    : { spec: { ...shown.spec, config: harmed.config }, commands: harmed.commands, at: harmed.until, view: {} };
  return { run, comparisons: [cure], usual: incident.isCured ? cure : undefined };
}

export interface MadeFigure {
  readonly figure: Figure;
  /** The story that the figure shows: the author's, or else the first draft. */
  readonly story: TimedAnnotation;
}

async function recordSubject(run: RecordedStory, origin: Micros, span: TimeSpan, compute: Compute): Promise<Subject> {
  const { spec, commands } = run;
  const account = await compute((engine) => engine.recordAccount({ spec, commands }, origin + span.to));
  return subjectSince(run, account, origin, span);
}

/** Null if the run has no fault. Throws an error that says what to shorten. */
export async function makeFigure(
  run: FigureRun,
  compared: Comparison | undefined,
  lang: Lang,
  compute: Compute,
): Promise<MadeFigure | null> {
  const given = { ...withTimes(run), compared };
  const { captions = [], labels } = given;
  const whole = { from: inMicros(given.start), to: inMicros(given.end) };
  const subject = await recordSubject(run, inMicros(given.origin), whole, compute);
  const named = withLabels(subject, labels);
  const episode = (captions.length > 0 ? wholeEpisode : mainEpisode)(named);
  if (episode === null) return null;
  if (captions.length > FIGURE_CAPTIONS_MAX)
    throw new Error(FIGURE_MESSAGES[lang].tooMany(captions.length, FIGURE_CAPTIONS_MAX));
  const plot = comparedPlot(run, given);
  const other = plot && { ...(await recordSubject(plot, plot.startsAt, whole, compute)), name: plot.name };
  const draft = firstDraftOf(other && captions.length === 0 ? covering(episode, named, other) : episode, named, lang);
  const story = { ...given, ...(captions.length === 0 && draft), title: given.title || draft.title };
  const span = { from: inMicros(story.start), to: inMicros(story.end) };
  const figure = figureOf(
    { subject, span, title: story.title, captions: story.captions ?? [], labels, compared: other },
    lang,
  );
  return figure && { figure, story };
}

/** The episode, made as long as that of the run below it, whose cost would otherwise look too small. */
function covering(episode: Episode, subject: Subject, other: Subject): Episode {
  const { from, to } = episode;
  const theirs = mainEpisode({ ...other, from });
  return (theirs && theirs.from < to && theirs.to > to && wholeEpisode({ ...subject, from, to: theirs.to })) || episode;
}
