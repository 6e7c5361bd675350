/** Makes links and run files from a playback. Loaded when a run is first shared. */
import type { RunRecording } from "../../engine/index.ts";
import type { SharedView } from "../shared/link/link-body.ts";
import { encodeLink, type LinkResult } from "../shared/link/link.ts";
import type { Playback } from "./playback.ts";

export interface ShareOptions {
  /** Replaces the values and passwords that real clients sent. */
  readonly masked?: boolean;
}

type SharedRecording = RunRecording & { readonly view: SharedView };

/** The URL fragment, without "#", that replays the run up to the current position. */
export async function linkFragment(playback: Playback, options: ShareOptions = {}): Promise<LinkResult<string>> {
  const run = await recordingOf(playback, options).catch(() => null);
  if (run === null) return { ok: false, problem: { why: "not-replayable", detail: "no run" } };
  const whole = await encode(playback, run);
  if (whole.ok) return whole;
  // A user who has gone back in order to share less should not be refused for later commands or other branches.
  const past = run.commands.filter(({ n, at }) => n <= run.n && at <= run.at);
  return await encode(playback, { ...run, commands: past, futures: [] });
}

export async function sharedRecording(playback: Playback, options: ShareOptions): Promise<SharedRecording> {
  const run = await recordingOf(playback, options);
  if (run === null) throw new Error("no run is open");
  return await withMarks(playback, run);
}

async function recordingOf(playback: Playback, { masked }: ShareOptions): Promise<SharedRecording | null> {
  const run = await playback.recording();
  if (run === null) return null;
  return {
    ...(masked === true ? await playback.compute((engine) => engine.mask(run)) : run),
    view: playback.info().view,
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
