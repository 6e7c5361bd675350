import { describe, expect, it } from "vitest";
import { layoutRing, type Point, TILE } from "./geometry.ts";

const ids = (count: number): string[] => Array.from({ length: count }, (_, i) => `n${i + 1}`);
const at = (x: number, y: number): Point => ({ x, y });

const layoutOf = (members: string[], tiles: string[], width: number, height: number, scale = 1) =>
  layoutRing(members, tiles, { width, height, scale });

describe("the ring's layout", () => {
  const sizes = [
    [900, 560],
    [360, 330],
    [320, 300],
    [1400, 900],
  ] as const;
  for (const [width, height] of sizes) {
    for (let count = 1; count <= 9; count += 1) {
      it(`keeps ${count} members inside ${width} by ${height}, apart from each other`, () => {
        const layout = layoutOf(ids(count), ["c1"], width, height);
        const places = ids(count).map((id) => layout.places.get(id) ?? at(Number.NaN, Number.NaN));
        for (const { x, y } of places) {
          expect(x - layout.disc).toBeGreaterThanOrEqual(0);
          expect(x + layout.disc).toBeLessThanOrEqual(width);
          expect(y - layout.disc).toBeGreaterThanOrEqual(0);
          expect(y + layout.disc).toBeLessThanOrEqual(height);
        }
        places.forEach((p, i) => {
          for (const q of places.slice(i + 1))
            expect(Math.hypot(p.x - q.x, p.y - q.y)).toBeGreaterThan(layout.disc * 2);
        });
      });
    }
  }

  for (const [width, height] of [
    [900, 560],
    [1280, 720],
    [360, 420],
  ] as const) {
    it(`fits 50 clients inside ${width} by ${height} without overlap`, () => {
      const crowd = Array.from({ length: 50 }, (_, i) => `c${i + 1}`);
      const layout = layoutOf(ids(3), [...crowd, "r1"], width, height);
      const places = crowd.map((id) => layout.places.get(id) ?? at(Number.NaN, Number.NaN));
      for (const { x, y } of places) {
        expect(x - TILE / 2).toBeGreaterThanOrEqual(0);
        expect(x + TILE / 2).toBeLessThanOrEqual(width);
        expect(y - TILE / 2).toBeGreaterThanOrEqual(0);
        expect(y + TILE / 2).toBeLessThanOrEqual(height);
      }
      places.forEach((p, i) => {
        for (const q of places.slice(i + 1))
          expect(Math.max(Math.abs(p.x - q.x), Math.abs(p.y - q.y))).toBeGreaterThan(TILE);
      });
    });
  }

  it("centres a single member", () => {
    const layout = layoutOf(["n1"], [], 900, 560);
    expect(layout.places.get("n1")).toMatchObject({ x: 450 });
  });

  it("still places the clients after the last member is removed", () => {
    for (const [width, height] of sizes)
      for (const { x, y } of layoutOf([], ["c1", "c2"], width, height).places.values())
        expect([Number.isFinite(x), Number.isFinite(y)]).toEqual([true, true]);
  });

  it("draws everything larger at presenter size", () => {
    const small = layoutOf(ids(5), [], 1400, 900, 1);
    const large = layoutOf(ids(5), [], 1400, 900, 1.5);
    expect(large.disc).toBeGreaterThan(small.disc);
  });
});
