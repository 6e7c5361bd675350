import { expect, it } from "vitest";
import { MS } from "../base/units.ts";
import { busySpans, rowsAt, type StackReplay } from "./stack-replay.ts";

it.each([
  [0, {}],
  [1, { a: "first" }],
  [2, { a: "second", b: "only" }],
  [3, { b: "only" }],
])("a table has a row from its first value until it leaves (at %i)", (at, expected) => {
  const a = ["first", "second", null].map((row, i) => [i + 1, row] as const);
  const tracks = Object.entries({ a, b: [[2, "only"] as const], empty: [] });
  expect(Object.fromEntries(rowsAt(tracks, at))).toEqual(expected);
});

it.each<[string, number[], number[], string]>([
  ["nothing", [], [], ""],
  ["one change", [150], [], "147-153"],
  ["a vote between two stages", [140, 160], [150], "137-163"],
  ["changes that are just close enough", [150], [177], "147-180"],
  ["changes that are too far apart", [178], [150], "147-153 175-181"],
  ["changes near the edges", [101, 200], [], "100-104 197-200"],
  ["changes outside", [100, 201], [], ""],
])("between 100 and 200 ms, playback slows down for %s", (_, stages, votes, expected) => {
  const tableOf = (times: number[]) => [["row", times.map((ms) => [ms * MS, {}])]];
  const stack = { entries: tableOf(stages), members: tableOf(votes) } as unknown as StackReplay;
  const spans = busySpans(stack, { from: 100 * MS, to: 200 * MS });
  expect(spans.map(({ from, to }) => `${from / MS}-${to / MS}`).join(" ")).toBe(expected);
});
