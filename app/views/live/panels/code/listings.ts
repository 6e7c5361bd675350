/** The lock programs' code listings. They load with the debugger, or with a card that names its client's line. */
import {
  languagesOf,
  type ListingFiles,
  listingIn,
  type ListingLanguage,
  type ListingLine,
  variantsIn,
  withCounterLines,
} from "../../../../../engine/api/lock-labs.ts";

export const LISTING_FILES: ListingFiles = import.meta.glob<string>(
  "../../../../../engine/labs/locks/*/listings/**/*",
  {
    query: "?raw",
    import: "default",
    eager: true,
  },
);

const VARIANTS = variantsIn(LISTING_FILES);

const COUNTER = "+counter";

/** A program has one listing for the file, and one for the counter. The functions below take either id. */
export const listingId = ({ program, usesCounter }: { program: string; usesCounter?: boolean }): string =>
  usesCounter === true ? program + COUNTER : program;
export const programIn = (listing: string): string => listing.replace(COUNTER, "");

export const languagesFor = (listing: string): readonly ListingLanguage[] =>
  languagesOf(VARIANTS.get(programIn(listing)));

const LISTINGS = new Map<string, readonly ListingLine[]>();

/** Each listing is parsed once, so the result is also stable as a React dependency. */
export function listingOf(listing: string, language: ListingLanguage): readonly ListingLine[] {
  const [key, program] = [`${listing} ${language}`, programIn(listing)];
  const lines =
    LISTINGS.get(key) ??
    (program === listing
      ? listingIn(LISTING_FILES, program, language)
      : withCounterLines(listingOf(program, language), language));
  LISTINGS.set(key, lines);
  return lines;
}
