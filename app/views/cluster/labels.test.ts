import { expect, it } from "vitest";
import { shorten } from "./labels.ts";

it("truncating a label never splits a character", () => {
  expect([shorten("pears", 4), shorten("🍐🍐🍐", 4)]).toEqual(["pea…", "🍐…"]);
});
