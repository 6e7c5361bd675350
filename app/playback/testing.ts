/** Playbacks that run in Node, on an engine in the same thread. */
import type { Coordinator } from "../../engine/index.ts";
import { inPageCoordinator } from "../../engine/worker/in-page-systems.ts";
import { linkFragment, type SharedLink } from "./link.ts";
import { outgoingRun } from "./outgoing.ts";
import type { Compute, Playback } from "./playback.ts";

const engine = inPageCoordinator() as Required<Coordinator>;

export const computeInPage: Compute = (task) => task(engine);

/** The link that the Share dialog gives for the run up to this moment, or for the run as a story. */
export async function linkOf(playback: Playback, form: "recording" | "story" = "recording"): Promise<SharedLink> {
  const run = outgoingRun(playback);
  return await linkFragment(await run[form](), run.compute);
}
