/** The pseudo-code alone, so that a search's report does not carry the listings of every language. */
import type { ListingFiles, ListingLine } from "../../../../../engine/api/lock-labs.ts";
import { listingReader } from "./listing-reader.ts";

/** With the indexes and the diffs, which the other languages need too. */
export const PSEUDO_FILES: ListingFiles = import.meta.glob<string>(
  "../../../../../engine/labs/locks/*/listings/**/*.{txt,diff,json}",
  { query: "?raw", import: "default", eager: true },
);

const read = listingReader(PSEUDO_FILES);

export const pseudoListingOf = (listing: string): readonly ListingLine[] => read(listing, "pseudo");
