import type { LivePlayback } from "../../playback/live/controls.ts";

const listeners = new Set<() => void>();

/** @returns a function that unsubscribes */
export function onFileOpened(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** A file with captions leaves the sandbox, and plays as a story. */
export async function openInSandbox(player: LivePlayback, file: Blob): Promise<void> {
  for (const listener of listeners) listener();
  await (await import("../open-file.ts")).openFile(file, (run) => player.loadLink(run));
}
