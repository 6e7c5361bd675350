/**
 * Builds the code listings of the lock programs from the files under `locks/NAME/listings/`. The caller supplies the
 * files: the page gets them from the bundler and the compile checks from disk. Workers never load them.
 *
 * @see docs/internals/listings.md
 */
import { applyDiff, parseDiff } from "./diff.ts";
import { type MarkedLine, shownLines } from "./lines.ts";

export const LANGUAGES = ["pseudo", "go", "java", "typescript", "cli"] as const;
export type ListingLanguage = (typeof LANGUAGES)[number];

export const FILE_NAMES: Readonly<Record<ListingLanguage, string>> = {
  pseudo: "listing.txt",
  go: "listing.go",
  java: "Listing.java",
  typescript: "listing.ts",
  cli: "listing.sh",
};

/** File contents by path. */
export type ListingFiles = Readonly<Record<string, string>>;

export interface ListingLine extends MarkedLine {
  /** True if the variant named in `against` lacks this line. */
  readonly differs: boolean;
}

/** An entry of a `programs.json`. */
interface Entry {
  readonly variant: string;
  readonly against?: string;
  /** The languages in which this lock is used in practice. Default: all. */
  readonly languages?: readonly ListingLanguage[];
  /** Languages whose library takes minutes to build. Only the lock's live conformance run compiles them. */
  readonly heavy?: readonly ListingLanguage[];
}

export interface ListingVariant extends Entry {
  /** The path of the lock's `listings` folder. */
  readonly folder: string;
}

const INDEX = "/programs.json";

/** The listing variants, by program id. */
export function variantsIn(files: ListingFiles): ReadonlyMap<string, ListingVariant> {
  const variants = new Map<string, ListingVariant>();
  for (const [path, text] of Object.entries(files)) {
    if (!path.endsWith(INDEX)) continue;
    for (const [program, entry] of Object.entries(JSON.parse(text) as Record<string, Entry>)) {
      if (variants.has(program)) throw new Error(`${path}: another folder has ${program} too`);
      variants.set(program, { ...entry, folder: path.slice(0, -INDEX.length) });
    }
  }
  return variants;
}

export function languagesOf(variant: ListingVariant | undefined): readonly ListingLanguage[] {
  return variant?.languages ?? LANGUAGES;
}

/** The full source: the variant's own file, or another variant's file with this variant's diff applied. */
export function sourceOf(files: ListingFiles, { folder, variant }: ListingVariant, language: ListingLanguage): string {
  const name = FILE_NAMES[language];
  const read = (path: string) => files[`${folder}/${path}`]?.replaceAll("\r\n", "\n");
  function resolve(wanted: string, passed: readonly string[]): string {
    const own = read(`${wanted}/${name}`);
    if (own !== undefined) return own;
    const path = `${folder}/${wanted}.diff`;
    if (passed.includes(wanted)) throw new Error(`${path} rests on itself`);
    const diff = parseDiff(read(`${wanted}.diff`) ?? "").find(({ from }) => from.endsWith(`/${name}`));
    if (diff === undefined) throw new Error(`${folder} has neither ${wanted}/${name} nor a ${wanted}.diff for it`);
    return applyDiff(resolve(diff.from.slice(0, -name.length - 1), [...passed, wanted]), diff, path);
  }
  return resolve(variant, []);
}

/** Empty if the program has no listing in this language. */
export function listingIn(files: ListingFiles, program: string, language: ListingLanguage): readonly ListingLine[] {
  const found = variantsIn(files).get(program);
  if (found === undefined || !languagesOf(found).includes(language)) return [];
  const linesOf = (variant: string) => shownLines(sourceOf(files, { ...found, variant }, language));
  const known = new Set(["", ...linesOf(found.against ?? found.variant).map(({ text }) => text.trim())]);
  return linesOf(found.variant).map((line) => ({ ...line, differs: !known.has(line.text.trim()) }));
}
