/** Reads the lock programs' code listings from disk, for the tools that compile or run them. */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { present } from "../base/assert.ts";
import { type ListingFiles, type ListingLanguage, sourceOf, variantsIn } from "../labs/listings/listings.ts";

const LOCKS = join(import.meta.dirname, "../labs/locks");

export function readListings(): ListingFiles {
  const paths = readdirSync(LOCKS, { recursive: true, encoding: "utf8" })
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => /^[^/]+\/listings\//.test(path) && statSync(join(LOCKS, path)).isFile());
  return Object.fromEntries(paths.map((path) => [path, readFileSync(join(LOCKS, path), "utf8")]));
}

/** The whole file, including the lines that the page hides. */
export function listingSource(program: string, language: ListingLanguage): string {
  const files = readListings();
  return sourceOf(files, present(variantsIn(files).get(program), `a listing of ${program}`), language);
}
