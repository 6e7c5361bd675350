/** Resolves the arguments of `npm run picture` (a story id, link or run file, and a time range) to drawable scenery. */
import { existsSync, openAsBlob } from "node:fs";
import { type Clip, clipOf, plainClip } from "../../app/features/export/clip.ts";
import { runTitle } from "../../app/features/export/run-title.ts";
import type { Lang } from "../../app/i18n/lang.ts";
import { loadLang } from "../../app/i18n/language.ts";
import { isAsWritten, storyNamed } from "../../app/playback/live/stories.ts";
import { isLink } from "../../app/shared/link/fragment.ts";
import { decodeLink } from "../../app/shared/link/link.ts";
import { decodeFile } from "../../app/shared/link/run-file.ts";
import { describeFileProblem } from "../../app/views/file-problem.ts";
import { FILE_LIMITS, type Micros, present, type RecordedStory, replaysExactly, SECOND } from "../../engine/index.ts";
import { chapterOf, type ScriptedStory, type Story, type TimeSpan } from "../../engine/replay.ts";
import { rerunCommands } from "../../engine/scenario/rerun.ts";
import { ALL_SYSTEMS } from "../../engine/scenario/systems.ts";
import { replayOf } from "../../engine/story/excerpt.ts";
import { runPlot } from "../../engine/story/run-plot.ts";
import { solveChapter } from "../../engine/story/solved.ts";

export * from "../../app/features/export/gif.ts";
export * from "../../app/features/export/clip.ts";

export interface PictureRequest {
  readonly source: string;
  readonly lang: Lang;
  /** A still image uses only `to`. */
  readonly still: boolean;
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  /** The playback duration of a run without scenes. */
  readonly seconds?: number | undefined;
}

interface Found {
  readonly clip: Clip;
  readonly span: TimeSpan;
}

/** A run without scenes. Its times are the run's own. */
interface Plain extends RecordedStory {
  readonly story: Story | undefined;
  /** The run differs from the story, so the story's title may not describe it. */
  readonly isEdited?: boolean;
  readonly endsAt: Micros;
}

/** Throws an error with a message for the user. */
export async function find(request: PictureRequest): Promise<Found> {
  const story = storyNamed(request.source);
  if (story === undefined) return await ofRun(await read(request.source), request);
  if (story.script !== undefined) return ofScript({ ...story, script: story.script }, request);
  return await ofRun({ ...runPlot(ALL_SYSTEMS, story, []), spec: story.spec, story }, request);
}

/** Uses the chapter of the named scene, or else the first chapter. */
function ofScript(story: ScriptedStory, request: PictureRequest): Found {
  const { script } = story;
  const named = Number(/scene:(\d+)/.exec(`${request.from} ${request.to}`)?.[1] ?? 1) - 1;
  if (!(named in script.scenes)) throw new Error(`${story.id} has the scenes 1 to ${script.scenes.length}.`);
  const { replay, chapter } = solveChapter(ALL_SYSTEMS, story, chapterOf(script, named)[0] ?? 0);
  const marks = new Map<string, TimeSpan>();
  if (chapter.first === 0) marks.set("poster", instant(Math.min(chapter.to, script.poster * SECOND)));
  for (const { index, from, to, stillTime, hasStill } of chapter.scenes)
    if (index !== null)
      marks.set(`scene:${index + 1}`, { from, to: request.still && hasStill ? stillTime : Math.max(from, to - 1) });
  const to = request.to ?? (request.still ? "poster" : undefined);
  return { clip: clipOf(script, replay, chapter), span: spanOf({ ...request, to }, chapter, marks) };
}

async function ofRun(run: Plain, request: PictureRequest): Promise<Found> {
  const { spec, story, endsAt } = run;
  const origin = Math.min(endsAt, story?.startsAt ?? 0);
  const span = spanOf(request, { from: 0, to: endsAt - origin }, new Map());
  const named = run.isEdited === true ? undefined : story;
  await loadLang(request.lang);
  const title = named?.script?.title ?? (await runTitle(spec, named?.id, request.lang));
  return { clip: plainClip(title, replayOf(ALL_SYSTEMS, run, { ...span, origin }), span, request.seconds), span };
}

async function read(source: string): Promise<Plain> {
  const isFile = existsSync(source);
  if (!isFile && !isLink(source)) throw new Error(`"${source.slice(0, 80)}" is no story, no link and no file.`);
  const run = isFile ? await decodeFile(await openAsBlob(source)) : decodeLink(source);
  await loadLang("en");
  if (!run.ok)
    throw new Error(isFile ? describeFileProblem("en", run.problem) : `The link cannot be read (${run.problem.why}).`);
  const { spec, at, version, view } = run.value;
  const replayed = replaysExactly(version)
    ? run.value
    : rerunCommands(ALL_SYSTEMS, { ...run.value, story: undefined, eventsMax: FILE_LIMITS.events });
  if (replayed !== run.value)
    process.stderr.write("It is from another release and told by today's rules, so it may end otherwise.\n");
  const { commands } = present(replayed, "a run within the limits");
  const story = storyNamed(view.story);
  return { spec, commands, endsAt: at, story, isEdited: story !== undefined && !isAsWritten(story, spec, commands) };
}

const instant = (at: Micros): TimeSpan => ({ from: at, to: at });

function spanOf(
  { from = "start", to = "verdict", still }: PictureRequest,
  whole: TimeSpan,
  own: ReadonlyMap<string, TimeSpan>,
): TimeSpan {
  const marks = new Map([["start", instant(whole.from)], ...own, ["verdict", instant(whole.to)]]);
  const momentOf = (word: string): TimeSpan => {
    const moment = marks.get(word) ?? instant(Math.round(Number(word) * SECOND));
    if (whole.from <= moment.from && moment.to <= whole.to) return moment;
    const names = [...marks.keys()].join(", ");
    throw new Error(
      `"${word}" is no moment here. There are the seconds ${whole.from / SECOND} to ${whole.to / SECOND}, and ${names}.`,
    );
  };
  const span = { from: momentOf(from).from, to: momentOf(to).to };
  if (!still && span.from >= span.to) throw new Error("--from must come before --to.");
  return span;
}
