import * as fc from "fast-check";
import { expect, it } from "vitest";
import type { LabView } from "../../trace/lab-view.ts";
import { applyPart } from "../../trace/part.ts";
import { changesOf, historyChange } from "./changes.ts";

it.each([
  ["a first item", "", "a", { from: 0, to: 0, added: ["a"] }],
  ["a new item", "ab", "abc", { from: 0, to: 2, added: ["c"] }],
  ["a changed last item", "abc", "abC", { from: 0, to: 2, added: ["C"] }],
  ["a full history that moves on", "abcd", "cdef", { from: 2, to: 4, added: ["e", "f"] }],
  ["a history that has moved past all its items", "ab", "cd", { from: 0, to: 0, added: ["c", "d"] }],
  ["a removed last item", "abc", "ab", { from: 0, to: 2, added: [] }],
])("sends only what is new for %s", (_, before, after, change) => {
  expect(historyChange(before.split(""), after.split(""))).toEqual(change);
});

it("gives the reducer the later list, for any two lists", async () => {
  const lists = fc.array(fc.nat(4));
  await fc.assert(
    fc.property(lists, lists, (before, after) => {
      const change = { fields: {}, histories: { held: historyChange(before, after) } };
      expect(applyPart({ held: before }, change, false).held).toEqual(after);
    }),
  );
});

it.each(["believed", "held"])("sends a new item of `%s` without the older ones or the other history", (name) => {
  const before = { clients: [], queue: [], believed: ["a"], held: ["a"] } as unknown as LabView;
  expect(changesOf(before, { ...before, [name]: ["a", "b"] })).toEqual({
    fields: {},
    histories: { [name]: { from: 0, to: 1, added: ["b"] } },
  });
});
