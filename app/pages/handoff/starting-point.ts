/** The run and the captions with which the editor opens, for whatever is being played. */
import { ANNOTATION_LIMITS, type Annotation, type Caption } from "../../../engine/api/annotate.ts";
import { type Micros, type RunRecording, SECOND, timingOf } from "../../../engine/index.ts";
import {
  type Chapter,
  chapterOf,
  layOut,
  type Localized,
  type Replay,
  type StoryScript,
  type TimeSpan,
  withTail,
} from "../../../engine/api/replay.ts";
import type { Lang } from "../../i18n/lang.ts";
import { localize, oneLine } from "../../i18n/messages.ts";
import { outgoingRun, type SharedRecording, withSecrets } from "../../playback/outgoing.ts";
import type { Playback, RunView } from "../../playback/playback.ts";
import type { ReplayPlayback } from "../../playback/replay/controls.ts";
import { replayAtStop } from "../../playback/replay/stops.ts";
import { EXTRA_SECONDS_MAX } from "../../shared/link/annotation-schema.ts";
import { focusOf } from "../../views/picture/layouts/folded/rules.ts";

/** A writer may stop right after a fault, so the story then continues for this many election timeouts. */
const TIMEOUTS_AFTER_FAULT = 4;

/** The moment on screen is the story's poster and, unless an outcome is still to come, its end. */
export async function fromSandbox(playback: Playback): Promise<SharedRecording> {
  const run = await outgoingRun(playback, withSecrets).recording();
  const { at, origin, end: head } = playback.position();
  const hasBegun = at > origin;
  // A user who has gone back to the start has chosen no moment, and gets the whole run.
  const wanted = Math.max(hasBegun ? at : head, outcomeAt(run, playback.view(), Math.max(origin, at), origin));
  const last = Math.min(run.at + (EXTRA_SECONDS_MAX - 1) * SECOND, wanted) - origin;
  const { proposed, span } = playback.info();
  const { from, to } = partOf(last, proposed, span);
  const inSeconds = (time: Micros): number => Math.ceil(time / 1_000) / 1_000;
  const looked = at - origin;
  const story: Annotation = {
    origin: origin / SECOND,
    start: inSeconds(from),
    end: inSeconds(to),
    ...(hasBegun && from <= looked && looked <= to && { poster: inSeconds(looked) }),
    ...(proposed !== undefined && { show: "stack" }),
  };
  return { ...run, story };
}

/** The time by which the latest action has had its effect. Without an action, the start of the run counts as one. */
function outcomeAt({ spec, commands }: RunRecording, view: RunView, now: Micros, origin: Micros): Micros {
  const { tick, electionTicks } = timingOf(spec.config);
  const timeout = electionTicks * tick;
  const actedAt = Math.max(origin, commands.findLast(({ at }) => at <= now)?.at ?? 0);
  const isDamaged = view.violation !== null || (view.lock?.believes.length ?? 0) > 1;
  const isSettled = view.leader.id !== null && now >= actedAt + timeout;
  return isDamaged || isSettled ? now : actedAt + TIMEOUTS_AFTER_FAULT * timeout;
}

/** The part of a long run that becomes the story. It ends at `last` or earlier. */
function partOf(last: Micros, proposed: TimeSpan | undefined, whole: TimeSpan): TimeSpan {
  if (proposed === undefined) return { from: 0, to: last };
  // The user has gone back to a moment before the proposal, so only its length is kept.
  if (last <= proposed.from) return { from: Math.max(0, last - (proposed.to - proposed.from)), to: last };
  return { from: proposed.from, to: proposed.to < whole.to ? Math.min(last, proposed.to) : last };
}

/** A built-in story's scenes become the writer's captions, in one language. Only the chapter on screen is taken. */
export async function fromStory(player: ReplayPlayback, lang: Lang): Promise<SharedRecording> {
  const { bundle, isEdited } = player.info();
  if (bundle?.own !== undefined && !isEdited) return await outgoingRun(player, withSecrets).story();
  const { story, plot, state } = player;
  const { first } = state.chapter;
  const replay = isEdited ? state.replay : await solvedReplay(player);
  const chapter = withTail(layOut(story.script, first, replay));
  const run = await player.compute((engine) => engine.recordingAt(plot, replay.userActions, chapter.to));
  return {
    ...run,
    view: {},
    story: { ...annotationOf(story.script, chapter, lang, replay.lab !== undefined), origin: plot.startsAt / SECOND },
  };
}

/** The chapter's run, with its turns answered as "Show me" would answer them. */
function solvedReplay(player: ReplayPlayback): Promise<Replay> {
  const { story, state } = player;
  const index = chapterOf(story.script, state.chapter.first).at(-1) ?? 0;
  return replayAtStop(story, (plot, actions) => player.compute((engine) => engine.recordReplay(plot, actions)), {
    index,
    outcome: true,
  });
}

function annotationOf(
  { staging }: StoryScript,
  { heading, from, to, scenes }: Chapter,
  lang: Lang,
  hasLab: boolean,
): Annotation {
  const plain = (text: Localized): string => oneLine(localize(text, lang));
  let before = from - 1;
  const captions = scenes.flatMap((scene): Caption[] => {
    const { title, text, note, show, stillTime, moment, edge } = scene;
    if (edge !== undefined) return [];
    // Two scenes can have the same still frame, but two captions cannot have the same time.
    before = Math.max(before + 1, stillTime);
    const isFolded = show === "stack" && hasLab && focusOf(scene, staging) === "clients";
    const caption = {
      at: before / SECOND,
      heading: plain(title),
      text: plain(text),
      note: note && plain(note),
      highlight: moment?.highlight,
      show: isFolded ? ("clients" as const) : show,
    };
    return before <= to ? [caption] : [];
  });
  return {
    title: plain(heading),
    start: from / SECOND,
    end: to / SECOND,
    captions: captions.slice(0, ANNOTATION_LIMITS.captions),
    program: staging?.lines?.map(({ text, steps }) => ({ text: plain(text), steps })),
    order: staging?.order && plain(staging.order),
    ...(staging?.labels && { labels: staging.labels }),
  };
}
