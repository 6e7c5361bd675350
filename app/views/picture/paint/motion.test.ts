import { expect, it } from "vitest";
import { steer } from "./motion.ts";

/** It takes 1,000 ms at the rate 1. */
const SPAN = { from: 5_000, to: 6_000 };
const at = (time: number, rate = 1) => ({ at: time, rate });

it("a new animation starts where the clock is, also before its span", () => {
  expect(steer(null, SPAN, at(5_250))).toEqual({ jumpTo: 0.25, rate: 0.001 });
  expect(steer(null, SPAN, at(4_000)).jumpTo).toBe(-1);
});

it.each([0.45, 0.5, 0.6])("one at %f, while the clock is half way, does not jump and ends with the clock", (shown) => {
  const { jumpTo, rate } = steer(shown, SPAN, at(5_500));
  expect(jumpTo).toBeUndefined();
  expect(shown + 500 * rate).toBeCloseTo(1);
});

it("one that is a little ahead waits while the engine is awaited", () => {
  expect(steer(0.55, SPAN, at(5_500, 0))).toEqual({ rate: 0 });
});

it("a token that has arrived early stays, however far behind the clock is", () => {
  expect(steer(1, SPAN, at(5_100))).toEqual({ rate: 0 });
});

it.each([0.1, 0.9])("a lease's bar at %f has been overtaken by a seek", (shown) => {
  expect(steer(shown, { from: 0, to: 8_000_000 }, at(4_000_000, 1_000)).jumpTo).toBe(0.5);
});

it("at maximum speed the clock has no rate, so each view sets the animation", () => {
  expect(steer(0.4, SPAN, at(5_500, 0))).toEqual({ jumpTo: 0.5, rate: 0 });
});
