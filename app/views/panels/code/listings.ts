/** The lock programs' code listings. Only the debugger imports this, so they load with it. */
import {
  languagesOf,
  type ListingFiles,
  listingIn,
  type ListingLanguage,
  type ListingLine,
  variantsIn,
} from "../../../../engine/lab-stories.ts";

export const LISTING_FILES: ListingFiles = import.meta.glob<string>("../../../../engine/labs/locks/*/listings/**/*", {
  query: "?raw",
  import: "default",
  eager: true,
});

const VARIANTS = variantsIn(LISTING_FILES);

export const languagesFor = (program: string): readonly ListingLanguage[] => languagesOf(VARIANTS.get(program));

const LISTINGS = new Map<string, readonly ListingLine[]>();

/** Each listing is parsed once, so the result is also stable as a React dependency. */
export function listingOf(program: string, language: ListingLanguage): readonly ListingLine[] {
  const key = `${program} ${language}`;
  const lines = LISTINGS.get(key) ?? listingIn(LISTING_FILES, program, language);
  LISTINGS.set(key, lines);
  return lines;
}
