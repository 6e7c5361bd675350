import { expect, it } from "vitest";
import { SECOND } from "../../../engine/index.ts";
import { axisFor, ticksOf } from "./axis.ts";

it("an axis spans the longest run, unless that run is an outlier", () => {
  expect(axisFor([30, 48, 40, 30, 60])).toBe(60);
  expect(axisFor([30, 48, 40, 30, 1_250])).toBe(48);
  expect(axisFor([1_250])).toBe(1_250);
});

it("ticks are round numbers, even below one second", () => {
  expect(ticksOf(0.8 * SECOND).map(({ x, label }) => `${label} at ${x}`)).toEqual([
    "0 at 0%",
    "0.2 at 25%",
    "0.4 at 50%",
    "0.6 at 75%",
  ]);
});
