import { expect, it } from "vitest";
import type { TimelineLane } from "../../stage/timeline/lanes.ts";
import { labelRoom, labelWidth, withResourceLabel } from "./resource-label.ts";

const LANES = [
  { of: "c1", name: "A", bands: [], main: true },
  { of: "file", name: "counter", bands: [], main: false },
] as readonly object[] as readonly TimelineLane[];

it("names the resource's lane by its label, and leaves a client its short name", () => {
  const names = withResourceLabel(LANES, { A: "billing", file: "invoice no." }).map(({ name }) => name);
  expect(names).toEqual(["A", "invoice no."]);
  expect(withResourceLabel(LANES)).toEqual(LANES);
});

it("widens the margin only for a label that is shown, and more for Chinese characters", () => {
  expect(labelRoom(LANES, { A: "billing" })).toEqual({});
  expect(labelRoom(LANES.slice(0, 1), { file: "invoice no." })).toEqual({});
  expect(labelWidth(LANES, { file: "发票的号码" })).toBe(labelWidth(LANES, { file: "invoice no" }));
});
