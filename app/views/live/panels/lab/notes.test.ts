/** Every annotation in a listing has a text that is short enough to show under its line. */
import { describe, expect, it } from "vitest";
import { LANGUAGES, variantsIn } from "../../../../../engine/labs/listings/listings.ts";
import { en } from "../../../../i18n/en.ts";
import { zh } from "../../../../i18n/zh.ts";
import { LISTING_FILES, listingOf } from "../code/listings.ts";

const used = new Set(
  [...variantsIn(LISTING_FILES).keys()].flatMap((program) =>
    LANGUAGES.flatMap((language) => listingOf(program, language).flatMap(({ notes }) => notes)),
  ),
);

describe.each([
  ["English", en],
  ["Chinese", zh],
] as const)("listing annotations, in %s", (_language, dictionary) => {
  const sentences = new Map(Object.entries(dictionary).filter(([key]) => key.startsWith("lab.note.")));
  it("each annotation has a text, and each text belongs to a line", () => {
    expect([...sentences.keys()].toSorted()).toEqual([...used].map((note) => `lab.note.${note}`).toSorted());
  });
  it("none is longer than 90 characters", () => {
    expect([...sentences].filter(([, sentence]) => typeof sentence !== "string" || sentence.length > 90)).toEqual([]);
  });
});
