import { expect, it } from "vitest";
import { termHue } from "./term-hue.ts";

it("gives each of the eight terms of the Raft paper's Figure 7 its own hue", () => {
  expect(new Set([1, 2, 3, 4, 5, 6, 7, 8].map(termHue)).size).toBe(8);
});
