import { expect, it } from "vitest";
import { SimCore } from "./core.ts";
import type { TraceEvent } from "./events.ts";

it("traces an event with the current cause", () => {
  const trace: TraceEvent[] = [];
  const settings = { preVote: false, checkQuorum: false, readOnly: "safe", broken: [] } as const;
  const core = new SimCore(settings, (traced) => trace.push({ ...traced }));
  core.cause = 7;
  expect(core.emit(null, { type: "woke" })).toBe(1);
  expect(trace).toEqual([{ id: 1, cause: 7, at: 0, process: null, incarnation: 0, event: { type: "woke" } }]);
});
