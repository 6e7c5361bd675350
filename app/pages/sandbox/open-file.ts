import type { LivePlayback } from "../../playback/live/controls.ts";

/** A file with captions leaves the sandbox, and plays as a story. */
export async function openInSandbox(player: LivePlayback, file: Blob): Promise<void> {
  await (await import("../open-file.ts")).openFile(file, (run) => player.loadLink(run));
}
