import { describe, expect, it } from "vitest";
import { flightPoint, flightProgress } from "./flight-point.ts";
import type { NodePosition } from "./geometry.ts";

const from: NodePosition = { x: 0, y: 0, rim: 10 };
const to: NodePosition = { x: 100, y: 0, rim: 20 };
const flight = { sentAt: 1_000, arrivesAt: 3_000, heldAt: null, lost: null };

describe("a message's position", () => {
  it("moves from the sender's edge to the receiver's edge over its latency", () => {
    expect(flightPoint(flight, 1_000, from, to, 0)).toEqual({ x: 10, y: 0, broken: false });
    expect(flightPoint(flight, 2_000, from, to, 0)).toEqual({ x: 45, y: 0, broken: false });
    expect(flightPoint(flight, 3_000, from, to, 0)).toEqual({ x: 80, y: 0, broken: false });
  });
  it("depends only on the time, not on the playback direction", () => {
    const forwards = [1_200, 1_900, 2_600].map((now) => flightPoint(flight, now, from, to));
    const backwards = [2_600, 1_900, 1_200].map((now) => flightPoint(flight, now, from, to)).reverse();
    expect(backwards).toEqual(forwards);
  });
  it("stays on its own side of the link, so that the two directions do not overlap", () => {
    const there = flightPoint(flight, 2_000, from, to, 5);
    const back = flightPoint(flight, 2_000, to, from, 5);
    expect(Math.sign(there.y)).toBe(-Math.sign(back.y));
  });
  it("stops halfway when the message is lost", () => {
    const lost = { ...flight, lost: "loss" as const };
    expect(flightPoint(lost, 1_500, from, to, 0).broken).toBe(false);
    expect(flightPoint(lost, 2_500, from, to, 0)).toEqual({ x: 45, y: 0, broken: true });
  });
  it("stays in place while it is held, and follows its earlier path when time is rewound", () => {
    const held = { ...flight, heldAt: 1_500 };
    expect(flightProgress(held, 9_000)).toBe(0.25);
    expect(flightProgress(held, 1_200)).toBe(0.1);
  });
  it("stays at the sender when the message is held before departure", () => {
    expect(flightProgress({ sentAt: 0, arrivesAt: null, heldAt: 0 }, 9_000)).toBe(0);
  });
  it("is clamped to its path, and is at the receiver when the latency is zero", () => {
    expect(flightProgress(flight, 0)).toBe(0);
    expect(flightProgress(flight, 9_000)).toBe(1);
    expect(flightProgress({ sentAt: 5, arrivesAt: 5, heldAt: null }, 5)).toBe(1);
  });
});
