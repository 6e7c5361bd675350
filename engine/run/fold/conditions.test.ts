import { expect, it } from "vitest";
import { SECOND } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import { DEFAULT_CONFIG } from "../config.ts";
import { Run } from "../run.ts";
import { ALL_SYSTEMS } from "../systems.ts";

it.each([
  [{ lossPerMillion: 600_000 }, { what: "link-lossy", means: "harm", figures: { percent: 60 } }],
  [{ latencyMax: SECOND }, { what: "link-slow", means: "harm", figures: { ms: 1_000 } }],
  [{}, { what: "link-changed", means: "fault" }],
])("a link's note says what has become worse: %o", async (change, note) => {
  const run = new Run({ seed: 1, config: DEFAULT_CONFIG }, [], undefined, ALL_SYSTEMS);
  const link = { from: "n1" as ProcessId, to: "n2" as ProcessId };
  run.command({ type: "link", link, quality: { ...DEFAULT_CONFIG.network, ...change } });
  await run.advance(1);
  expect(run.keyframe().notes?.find(({ what }) => what.startsWith("link-"))).toMatchObject(note);
});
