/** Links rest on these. What to do when one fails: docs/working.md, "Golden runs". */
import { describe, expect, it } from "vitest";
import { goldenHashes, goldenRuns, replay } from "./golden.ts";
import { KINDS } from "./kinds.ts";

describe.each(Object.keys(KINDS))("golden runs: %s", (kind) => {
  const runs = goldenRuns(kind, 8);
  const hashes = goldenHashes(kind, 8);

  it("are a dozen or more", () => expect(runs.length).toBeGreaterThanOrEqual(12));

  it.each(runs)("$name has the facts and the hash that it had", async (run) => {
    const { facts, hash } = await replay(run);
    expect(facts, "other facts need another ENGINE_VERSION").toEqual(run.facts);
    expect(hash, "another hash needs another HASH_RECIPE").toBe(hashes[run.name]);
  });
});
