/** The lock programs' code listings. They load with the debugger, or with a card that names its client's line. */
import {
  languagesOf,
  type ListingFiles,
  type ListingLanguage,
  variantsIn,
} from "../../../../../engine/api/lock-labs.ts";
import { listingReader, programIn } from "./listing-reader.ts";
import { PSEUDO_FILES } from "./pseudo-listings.ts";

export const LISTING_FILES: ListingFiles = {
  ...PSEUDO_FILES,
  ...import.meta.glob<string>("../../../../../engine/labs/locks/*/listings/**/*.{go,java,ts,sh}", {
    query: "?raw",
    import: "default",
    eager: true,
  }),
};

const VARIANTS = variantsIn(LISTING_FILES);

export const languagesFor = (listing: string): readonly ListingLanguage[] =>
  languagesOf(VARIANTS.get(programIn(listing)));

export const listingOf = listingReader(LISTING_FILES);
