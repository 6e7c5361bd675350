/** Links rest on these. What to do when one fails: docs/internals/testing.md, "Golden runs". */
import { describe, expect, it } from "vitest";
import { goldenHashes, goldenRuns, replay } from "./golden.ts";
import { KINDS } from "./kinds.ts";

export function describeGoldenRuns(engine: number): void {
  describe.each(Object.keys(KINDS))(`golden runs of engine ${engine}: %s`, (kind) => {
    const runs = goldenRuns(kind, engine);
    const hashes = goldenHashes(kind, engine);

    it("number at least twelve", () => expect(runs.length).toBeGreaterThanOrEqual(12));

    it.each(runs)("$name has its recorded facts and hash", async (run) => {
      const { facts, hash } = await replay(run);
      expect(facts, "other facts need another ENGINE_VERSION").toEqual(run.facts);
      expect(hash, "another hash needs another HASH_RECIPE").toBe(hashes[run.name]);
    });
  });
}
