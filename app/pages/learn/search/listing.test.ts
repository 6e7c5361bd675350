import { expect, it } from "vitest";
import { gapsOf, listOf } from "./listing.ts";

const RANKED = [
  { id: "guide#b", page: "guide", tone: undefined },
  { id: "case", page: "case", tone: "wrong" },
  { id: "guide#a", page: "guide", tone: undefined },
];

it.each([
  ["all", "all", ["guide#b", "case"]],
  ["wrong", "wrong", ["case"]],
  ["safe", "all", ["guide#b", "case"]],
])("the filter %s becomes %s, and lists the best entry of each page", (filter, expected, ids) => {
  const { ended, chosen } = listOf(RANKED, filter);
  expect([chosen, ended(chosen).map(({ id }) => id)]).toEqual([expected, ids]);
});

it.each([
  [[], [], []],
  [["paxos"], [], ["notCovered “paxos”"]],
  [[], ["banana", "kiwi"], ["unknown “banana” “kiwi”"]],
  [["paxos"], ["kiwi"], ["notCovered “paxos”", "unknown “kiwi”"]],
])("names the subjects %j and the words %j", (notCovered, unknown, expected) => {
  expect(gapsOf({ notCovered, unknown }).map(({ kind, quoted }) => [kind, ...quoted].join(" "))).toEqual(expected);
});
