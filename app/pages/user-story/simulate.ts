/** Simulates the run of a user's story in a worker of its own, so that Cancel can terminate it. */
import { proxy } from "comlink";
import type { Coordinator, Micros } from "../../../engine/index.ts";
import { startEngine } from "../../playback/engine/loader.ts";
import { bundleOfRun, type StorySource } from "../../playback/own-story.ts";
import type { Compute, StoryBundle } from "../../playback/playback.ts";
import type { LinkResult } from "../../shared/link/link.ts";

/** There is no timeout, because a run file may take minutes. @returns null if `signal` aborts */
export async function simulateStory(
  run: StorySource,
  onProgress: (at: Micros) => void,
  signal: AbortSignal,
): Promise<LinkResult<StoryBundle> | null> {
  if (signal.aborted) return null;
  const cancelled = new Promise<null>((resolve) => signal.addEventListener("abort", () => resolve(null)));
  const starting = startEngine();
  const compute: Compute = async (task) => await task((await starting).coordinator as Required<Coordinator>);
  try {
    return await Promise.race([cancelled, bundleOfRun(run, compute, proxy(onProgress))]);
  } finally {
    starting.then(
      (engine) => engine.dispose(),
      () => null,
    );
  }
}
