import { describe, expect, it } from "vitest";
import { ENGINE_VERSION, OLDEST_EXACT_ENGINE } from "../../engine/run/version.ts";
import { goldenHashes, goldenRuns, replay } from "./golden.ts";
import { describeGoldenRuns } from "./testing.ts";

const OLDER = Array.from({ length: ENGINE_VERSION - OLDEST_EXACT_ENGINE }, (_, i) => OLDEST_EXACT_ENGINE + i);

for (const engine of OLDER) describeGoldenRuns(engine);

// Each older engine recorded these where its successor has other rules.
describe.each(OLDER)("the rules that changed after engine %i", (engine) => {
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
