/** Downloads the engine that a story's page needs for its reader's actions. */
import { LESSON_ENGINES } from "virtual:stories-engines";
import { loadProgram } from "../../playback/engine/program.ts";
import type { Compute, StoryBundle } from "../../playback/playback.ts";
import { loadOnce } from "../../views/boundary/load-once.ts";

/**
 * A built-in lesson on one system gets that system's small engine, and any other story gets the whole one. The download
 * starts at once, because the first click waits for it.
 */
export function computeFor({ story, own }: StoryBundle): Compute {
  const loadSmall = own === undefined ? LESSON_ENGINES.get(story.id) : undefined;
  void (loadSmall ?? loadProgram)().catch(() => null);
  const loadCompute = loadOnce(async (): Promise<Compute> => {
    const { computeOnProgram, computeOnWorker } = await import("../../playback/engine/loader.ts");
    return loadSmall === undefined ? computeOnWorker : computeOnProgram(loadSmall);
  });
  return async (task) => await (await loadCompute())(task);
}
