/** Makes links and run files from a playback. Loaded when a run is first shared. */
import type { Annotation } from "../../engine/annotate.ts";
import { type RunRecording, SECOND } from "../../engine/index.ts";
import { encodeLink, type LinkResult, type SharedRun } from "../shared/link/link.ts";
import { bundleOfRun, wholeRecording } from "./own-story.ts";
import type { Playback, StoryBundle } from "./playback.ts";

export interface ShareOptions {
  /** Replaces the values and passwords that real clients sent. */
  readonly masked?: boolean;
  /** The run plays as a story: with its captions if it has any, or else from its start to the current position. */
  readonly asStory?: boolean;
}

export type SharedRecording = RunRecording & Pick<SharedRun, "view" | "story">;

/** `isTrimmed`: to fit in a link, the other branches and the commands after the current position were left out. */
export type SharedLink = LinkResult<string> & { readonly isTrimmed?: true };

/** The URL fragment, without "#", that replays the run up to the current position. */
export async function linkFragment(playback: Playback, options: ShareOptions = {}): Promise<SharedLink> {
  const run = await recordingOf(playback, options).catch(() => null);
  if (run === null) return { ok: false, problem: { why: "not-replayable", detail: "no run" } };
  const whole = await encode(playback, run);
  if (whole.ok || run.story?.end !== undefined) return whole;
  // A user who has gone back in order to share less should not be refused for later commands or other branches.
  const past = run.commands.filter(({ n, at }) => n <= run.n && at <= run.at);
  return { ...(await encode(playback, { ...run, commands: past, futures: [] })), isTrimmed: true };
}

export async function sharedRecording(playback: Playback, options: ShareOptions): Promise<SharedRecording> {
  const run = await recordingOf(playback, options);
  if (run === null) throw new Error("no run is open");
  return await withMarks(playback, run);
}

/** The story that is being played, or else the run from its start to the current position. */
export async function storyBundleOf(playback: Playback, options: ShareOptions = {}): Promise<LinkResult<StoryBundle>> {
  const { bundle, isEdited } = playback.info();
  if (bundle !== undefined && !isEdited && options.masked !== true) return { ok: true, value: bundle };
  return await bundleOfRun(await sharedRecording(playback, { ...options, asStory: true }), (task) =>
    playback.compute(task),
  );
}

async function recordingOf(playback: Playback, { masked, asStory }: ShareOptions): Promise<SharedRecording | null> {
  const { bundle, isEdited, view } = playback.info();
  const own = asStory === true && !isEdited ? bundle?.own : undefined;
  const run =
    own && bundle ? await wholeRecording(bundle, (task) => playback.compute(task)) : await playback.recording();
  if (run === null) return null;
  const story = own?.story ?? (asStory === true ? blankStory(playback) : undefined);
  return { ...(masked === true ? await playback.compute((engine) => engine.mask(run)) : run), view, story };
}

/** A story without captions, which shows what is on screen. */
function blankStory(playback: Playback): Annotation {
  const { at, origin } = playback.position();
  const { proposed, span, bundle } = playback.info();
  const isStack = proposed !== undefined || (bundle?.story.hasStack && !bundle.story.script.staging?.opensMembers);
  const isPart = proposed !== undefined && proposed.to - proposed.from < span.to && proposed.from < at - origin;
  return {
    origin: origin / SECOND,
    ...(bundle?.own?.story.labels && { labels: bundle.own.story.labels }),
    ...(isStack && { show: "stack" }),
    ...(isPart && { start: proposed.from / SECOND, end: Math.min(proposed.to, at - origin) / SECOND }),
  };
}

/** Marking reruns the simulation, so the size limits are checked first. */
async function encode(playback: Playback, run: SharedRecording): Promise<LinkResult<string>> {
  const unmarked = await encodeLink(run);
  return unmarked.ok ? await encodeLink(await withMarks(playback, run)) : unmarked;
}

/** Marks describe messages to later engine versions. This version needs none, so a failure leaves them out. */
async function withMarks(playback: Playback, run: SharedRecording): Promise<SharedRecording> {
  const { spec, commands } = run;
  if (!commands.some(({ command }) => "message" in command)) return run;
  return {
    ...run,
    commands: await playback.compute((engine) => engine.markMessages(spec, commands)).catch(() => commands),
  };
}
