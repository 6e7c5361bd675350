/** Links rest on these. What to do when one fails: docs/internals/testing.md, "Golden runs". */
import { describe, expect, it } from "vitest";
import { ENGINE_VERSION, OLDEST_EXACT_ENGINE } from "../../scenario/version.ts";
import { goldenHashes, goldenRuns, replay } from "./golden.ts";
import { KINDS } from "./kinds.ts";

const ENGINES = Array.from({ length: ENGINE_VERSION - OLDEST_EXACT_ENGINE + 1 }, (_, i) => OLDEST_EXACT_ENGINE + i);
const SUITES = ENGINES.flatMap((engine) => Object.keys(KINDS).map((kind) => [engine, kind] as const));

describe.each(SUITES)("golden runs of engine %i: %s", (engine, kind) => {
  const runs = goldenRuns(kind, engine);
  const hashes = goldenHashes(kind, engine);

  it("number at least twelve", () => expect(runs.length).toBeGreaterThanOrEqual(12));

  it.each(runs)("$name has its recorded facts and hash", async (run) => {
    const { facts, hash } = await replay(run);
    expect(facts, "other facts need another ENGINE_VERSION").toEqual(run.facts);
    expect(hash, "another hash needs another HASH_RECIPE").toBe(hashes[run.name]);
  });
});

// Each older engine recorded these where its successor has other rules.
describe.each(ENGINES.slice(0, -1))("the rules that changed after engine %i", (engine) => {
  const hashes = goldenHashes("changed-rules", engine);

  it.each(goldenRuns("changed-rules", engine))(
    "still apply to $name, and only because of its engine number",
    async (run) => {
      expect(await replay(run)).toEqual({ facts: run.facts, hash: hashes[run.name] });
      const { seed, config } = run.spec;
      const today = await replay({ ...run, spec: { seed, config } }).catch(() => null);
      expect(today?.hash).not.toBe(hashes[run.name]);
    },
  );
});
