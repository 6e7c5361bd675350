import { expect, it } from "vitest";
import { rngFor } from "./rng.ts";
import { SequentialMap } from "./sequential-map.ts";

it("returns present items in id order, and no removed ones", () => {
  const passing = new SequentialMap<string>();
  for (const id of [2, 3, 7]) passing.add(id, `item ${id}`);
  passing.replace(3, "another");
  passing.take(2);
  passing.take(2);
  passing.take(5);
  expect([passing.get(2), passing.get(3), passing.get(5), passing.get(7)]).toEqual([
    undefined,
    "another",
    undefined,
    "item 7",
  ]);
  expect(passing.values()).toEqual(["another", "item 7"]);
  expect(passing.size).toBe(2);
});

it("behaves like a Map under random adds and removals", () => {
  const rng = rngFor(1, "passing");
  const passing = new SequentialMap<number>();
  const map = new Map<number, number>();
  for (let id = 1; id <= 2_000; id += 1) {
    passing.add(id, id * 10);
    map.set(id, id * 10);
    // Adds and removals balance out, so the map is compacted repeatedly.
    while (rng.withProbability(500_000) || map.size > 60) {
      const gone = id - rng.below(80);
      expect(passing.take(gone)).toBe(map.get(gone));
      map.delete(gone);
    }
    expect(passing.size).toBe(map.size);
  }
  expect(passing.values()).toEqual([...map.values()]);
});
