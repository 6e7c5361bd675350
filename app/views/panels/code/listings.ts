/** The lock programs' code listings. Only the Code panel imports this, so they load with it. */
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

export function listingOf(program: string, language: ListingLanguage): readonly ListingLine[] {
  return listingIn(LISTING_FILES, program, language);
}
