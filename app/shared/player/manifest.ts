/**
 * Describes the player's build, from which `embed.html`, `player.html`, kits and standalone files are assembled. The
 * code is split into CommonJS chunks. A block is a compressed script that defines one or more chunks.
 */

/** The chunk that starts a page, and the block with everything that a built-in story needs in order to play. */
export const MAIN = "main";
export const MANIFEST = "manifest";
/** The id of the element that holds a standalone file's story. */
export const STORY_BLOCK = "included-story";

/**
 * Code that a copy of the player may omit. `live` embeds a run without scenes, `cases` is the catalogue, `control` draws
 * sliders, and `challenge` reads and plays challenges.
 */
export type Part = "live" | "cases" | "control" | "challenge" | `story:${string}` | `system:${string}`;

/** The runtime for a user's program. It is large, so the site's self-contained pages load it from `player/`. */
export const isGuest = (part: Part | undefined): boolean => part?.startsWith("system:guest-") === true;

export interface Chunk {
  readonly block: string;
  /** Static imports. */
  readonly imports: readonly string[];
  /** Imported at once, but only if the copy contains them. */
  readonly optional: readonly string[];
  /** Dynamic imports. */
  readonly lazy: readonly string[];
  readonly part?: Part;
}

export interface Manifest {
  /** A digest of all blocks. It is in their file names, so that a cache cannot mix two builds. */
  readonly version: string;
  /** HTML with `{{name}}` placeholders. */
  readonly template: string;
  /** The page's Content-Security-Policy, with placeholders for its script and style sources. */
  readonly policy: string;
  /** The rules of the main block. Every other chunk has its own. */
  readonly style: string;
  readonly loader: { readonly code: string; readonly hash: string };
  readonly chunks: Readonly<Record<string, Chunk>>;
  /** Each block's hash for the Content-Security-Policy, and its packages as indexes into `notices.packages`. */
  readonly blocks: Readonly<Record<string, { readonly hash: string; readonly packages: readonly number[] }>>;
  readonly notices: { readonly own: string; readonly separator: string; readonly packages: readonly string[] };
}

/** Text after raw deflate. `bytes` is its original size. */
export interface Packed {
  readonly bytes: number;
  readonly base64: string;
}

/** What a page's loader knows: the build's version, and each chunk with its block and the indexes of its imports. */
export interface ChunkTable {
  readonly version: string;
  readonly chunks: readonly (readonly [name: string, block: string, ...imports: number[]])[];
}

/** The names of the chunks in a copy that has the accepted parts. */
export function chunksFor({ chunks }: Manifest, includes: (part: Part) => boolean): string[] {
  const isWanted = (name: string): boolean => {
    const part = chunks[name]?.part;
    return part === undefined || includes(part);
  };
  const found = new Set([MAIN]);
  for (const name of found) {
    const { imports = [], optional = [], lazy = [] } = chunks[name] ?? {};
    for (const next of [...imports, ...optional.filter(isWanted), ...lazy.filter(isWanted)]) found.add(next);
  }
  return [...found];
}

export function blocksOf({ chunks }: Manifest, names: readonly string[]): string[] {
  return [...new Set(names.flatMap((name) => chunks[name]?.block ?? []))];
}

/** The licence notices for these blocks. */
export function noticesOf({ blocks, notices }: Manifest, names: readonly string[]): string {
  const used = new Set(names.flatMap((name) => blocks[name]?.packages ?? []));
  return `${[notices.own, ...notices.packages.filter((_, i) => used.has(i))].join(notices.separator)}\n`;
}
