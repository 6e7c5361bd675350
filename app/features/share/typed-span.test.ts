import { expect, it } from "vitest";
import { inSeconds, typedSpan } from "./typed-span.ts";

const WHOLE = { from: 74_321, to: 21_500_400 };

it("takes the rounded start in the field, and zero, for the run's exact start", () => {
  const [first, last] = inSeconds(WHOLE);
  expect([first, last]).toEqual([0.075, 21.5]);
  expect(typedSpan(first, last, WHOLE)).toEqual({ from: WHOLE.from, to: WHOLE.to });
  expect(typedSpan(0, 1, WHOLE)).toEqual({ from: WHOLE.from, to: 1_000_000 });
  expect(typedSpan(0.076, 1, WHOLE)).toEqual({ from: 76_000, to: 1_000_000 });
});

it.each([
  [-1, 1],
  [2, 2],
  [0, 0.05],
  [1, 21.6],
  [Number.NaN, 1],
])("refuses %d to %d", (from, to) => {
  expect(typedSpan(from, to, WHOLE)).toBeNull();
});
