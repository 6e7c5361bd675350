/** The Take over button of a story's page. */
import { outgoingRun, withSecrets } from "../../playback/outgoing.ts";
import type { Playback } from "../../playback/playback.ts";
import { goToSandbox } from "./source.ts";

export async function openInSandbox(playback: Playback): Promise<void> {
  const run = outgoingRun(playback, withSecrets);
  await goToSandbox(await run.recording(), run.compute);
}
