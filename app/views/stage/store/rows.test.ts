import { expect, it } from "vitest";
import { keyGroups, type LeaseState } from "./rows.ts";

const owner = { client: null, name: "A", fault: null };
const lease = (id: string): LeaseState => ({ id, ttl: 10, state: "alive", by: "grant", left: 1, age: 0, owner });

it.each([
  [["694d71ddacfd0a04", "694d71ddacfd0a05"], "…0a04 …0a05"],
  [["326971ddacfd0a04", "694d71ddacfd0a04", "694d71ddacfd0a05"], "3269…0a04 694d…0a04 …0a05"],
  [["0000000000010001", "0000000000020001"], "0000000000010001 0000000000020001"],
])("the cards of the leases %j have different short ids", (ids, expected) => {
  const cards = keyGroups([], ids.map(lease), "en", false).map(({ side }) => typeof side === "object" && side.aside);
  expect(cards.join(" ")).toBe(expected);
});
