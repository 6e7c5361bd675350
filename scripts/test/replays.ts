import { replaysIn } from "../build/replay-cache.ts";
import { replayFolder } from "../build/replay-folder.ts";

/** The replay of a plot, shared with the other test files and the build. */
export const replayOf = replaysIn(await replayFolder());
