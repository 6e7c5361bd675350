/** Makes the link of a run that leaves the page. */
import { encodeLink, type LinkResult } from "../shared/link/link.ts";
import type { SharedRecording } from "./outgoing.ts";
import type { Compute } from "./playback.ts";

/** `isTrimmed`: to fit in a link, the other branches and the commands after the current position were left out. */
export type SharedLink = LinkResult<string> & { readonly isTrimmed?: true };

/** The URL fragment, without "#", that replays the run up to its position. */
export async function linkFragment(run: SharedRecording, compute: Compute): Promise<SharedLink> {
  const whole = await encode(run, compute);
  if (whole.ok || run.story?.end !== undefined) return whole;
  // A user who has gone back in order to share less should not be refused for later commands or other branches.
  const past = run.commands.filter(({ n, at }) => n <= run.n && at <= run.at);
  return { ...(await encode({ ...run, commands: past, futures: [] }, compute)), isTrimmed: true };
}

/** Marking reruns the simulation, so the size limits are checked first. */
async function encode(run: SharedRecording, compute: Compute): Promise<LinkResult<string>> {
  const unmarked = await encodeLink(run);
  return unmarked.ok ? await encodeLink(await withMarks(run, compute)) : unmarked;
}

/** Marks describe messages to later engine versions. This version needs none, so a failure leaves them out. */
export async function withMarks(run: SharedRecording, compute: Compute): Promise<SharedRecording> {
  const { spec, commands } = run;
  if (!commands.some(({ command }) => "message" in command)) return run;
  return { ...run, commands: await compute((engine) => engine.markMessages(spec, commands)).catch(() => commands) };
}
