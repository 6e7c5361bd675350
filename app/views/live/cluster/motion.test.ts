import { describe, expect, it } from "vitest";
import { layoutRing } from "./geometry.ts";
import { timerLeft } from "./member.tsx";
import { looksTheSame } from "./motion.ts";

describe("a timer's remaining fraction", () => {
  it("falls from 1 to 0", () => {
    const timer = { setAt: 100, firesAt: 300 };
    expect([0, 100, 150, 300, 400].map((now) => timerLeft(timer, now))).toEqual([1, 1, 0.75, 0, 0]);
  });
  it("is 0 for a timer of zero duration", () => {
    expect(timerLeft({ setAt: 5, firesAt: 5 }, 5)).toBe(0);
  });
});

describe("redrawing", () => {
  const layout = layoutRing(["n1", "n2", "n3"], [], { width: 900, height: 560, scale: 1 });
  const view = { flights: new Map() };
  const drawn = { ...view, now: 0, pointedAt: null };
  it("is skipped only when the frame would look the same", () => {
    expect(looksTheSame(null, view, 0, null, layout)).toBe(false);
    expect(looksTheSame(drawn, view, 5_000, null, layout)).toBe(true);
    expect(looksTheSame(drawn, { ...view, flights: new Map() }, 0, null, layout)).toBe(false);
    expect(looksTheSame(drawn, view, 0, 7, layout)).toBe(false);
  });
});
