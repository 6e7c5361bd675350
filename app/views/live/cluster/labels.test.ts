import { expect, it } from "vitest";
import { languageOf } from "../../../i18n/language.ts";
import { shorten } from "../../../shared/shorten.ts";
import { plainLabel } from "./labels.ts";

it("frame names and watch ids get plain labels, and other values are unchanged", () => {
  const labels = ["RST_STREAM", "cancel 0", "constructor"].map((value) => plainLabel(languageOf("en"), value));
  expect(labels).toEqual(["cancel request", "cancel watch", "constructor"]);
});

it("truncating a label never splits a character", () => {
  expect([shorten("pears", 4), shorten("🍐🍐🍐", 4)]).toEqual(["pea…", "🍐…"]);
});
