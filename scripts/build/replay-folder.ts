import { join } from "node:path";
import { ROOT } from "../lib/files.ts";
import { cached } from "./cache.ts";
import { hashSources } from "./sources.ts";

/** The folder for `replay-cache.ts`. A change to the engine gives an empty one, and old ones are removed like builds. */
export function replayFolder() {
  const keyOf = () => hashSources(["engine", "scripts/build/replay-cache.ts", "package-lock.json"]);
  return cached(join(ROOT, ".tmp/build/replay-cache"), keyOf, async () => undefined);
}
