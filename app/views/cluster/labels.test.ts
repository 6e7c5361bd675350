import { expect, it } from "vitest";
import { shorten } from "./labels.ts";

it("a word that is shortened keeps its characters whole", () => {
  expect([shorten("pears", 4), shorten("🍐🍐🍐", 4)]).toEqual(["pea…", "🍐…"]);
});
