import { expect, it } from "vitest";
import { nearestSpelling } from "./spelling.ts";

const DICTIONARY = ["lease", "leader", "lock", "log", "raft", "election", "partition", "fence"];

it.each([
  ["leadre", "leader"],
  ["leasr", "lease"],
  ["leaded", "leader"],
  ["2raft", undefined],
  ["rafft", "raft"],
  ["lokcing", "lock"],
  ["partishion", "partition"],
  ["partitoim", "partition"],
  // A short word has room for one typo, and never in its first letter.
  ["elcetoin", undefined],
  ["draft", undefined],
  ["fense", "fence"],
  ["pence", undefined],
  ["lok", undefined],
  ["raft2", undefined],
])("corrects %s to %s", (word, expected) => expect(nearestSpelling(word, DICTIONARY)).toBe(expected));
