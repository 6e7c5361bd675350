/** Names listings, and reads them from a set of files. */
import {
  type ListingFiles,
  listingIn,
  type ListingLanguage,
  type ListingLine,
  withCounterLines,
} from "../../../../../engine/api/lock-labs.ts";

const COUNTER = "+counter";

/** A program has one listing for the file, and one for the counter. A reader takes either id. */
export const listingId = ({ program, usesCounter }: { program: string; usesCounter?: boolean }): string =>
  usesCounter === true ? program + COUNTER : program;
export const programIn = (listing: string): string => listing.replace(COUNTER, "");

type ListingReader = (listing: string, language: ListingLanguage) => readonly ListingLine[];

/** Each listing is parsed once, so the result is also stable as a React dependency. */
export function listingReader(files: ListingFiles): ListingReader {
  const parsed = new Map<string, readonly ListingLine[]>();
  return function read(listing, language): readonly ListingLine[] {
    const [key, program] = [`${listing} ${language}`, programIn(listing)];
    const lines =
      parsed.get(key) ??
      (program === listing ? listingIn(files, program, language) : withCounterLines(read(program, language), language));
    parsed.set(key, lines);
    return lines;
  };
}
