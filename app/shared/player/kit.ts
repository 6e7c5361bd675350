/** Assembles a kit: the files that a site needs for its embeds. "Download kit" and `lockstep export` both use it. */
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";
import { blockPath, MANIFEST_PATH, playerFileOf, type ReadPlayerFile, SCRIPTS_PATH, storedFilePath } from "./files.ts";
import { blocksOf, chunksFor, type Manifest, noticesOf, type Part } from "./manifest.ts";
import { base64Of, bytesOf } from "../base64.ts";
import { KIT_NOTICES, playerPage } from "./page.ts";

/** Contents by their path in the kit's folder. */
export type KitFiles = ReadonlyMap<string, Uint8Array>;

export interface KitContents {
  readonly includes: (part: Part) => boolean;
  readonly posters: readonly (readonly [path: string, svg: string])[];
  /** The author's story files and challenge files, by name. */
  readonly ownFiles: KitFiles;
}

/** Tells a later export which files it may replace, and which parts the embeds of earlier exports still need. */
export interface KitRecord {
  readonly all: boolean;
  readonly parts: readonly string[];
  /** Each file's digest, by its path. */
  readonly files: Readonly<Record<string, string>>;
}

export const RECORD_PATH = "player/kit.json";
export const ZIP_RECORD = /^player\/kit-[\da-f]{16}\.json$/;

/** A zip cannot add to the record of the kit that it is unzipped over, so it brings a record with a name of its own. */
export function withZipRecord(files: KitFiles): KitFiles {
  const digests = Object.fromEntries([...files].map(([path, content]) => [path, digestOf(content)]));
  const record = jsonFile({ all: true, parts: [], files: digests } satisfies KitRecord);
  return new Map([...files, [`player/kit-${digestOf(record)}.json`, record]]);
}

export async function assembleKit(
  { includes, posters, ownFiles }: KitContents,
  read: ReadPlayerFile,
): Promise<KitFiles> {
  const manifest = (await read(MANIFEST_PATH)) as Manifest;
  const scripts = (await read(SCRIPTS_PATH)) as Readonly<Record<string, string>>;
  const chunks = chunksFor(manifest, includes);
  const blocks = blocksOf(manifest, chunks);
  const blockPaths = blocks.map((name) => blockPath(name, manifest.version));
  const playerFile = (path: string, value: unknown) => [path, playerFileOf(path, value)] as const;
  const texts = new Map([
    ["player.html", playerPage(manifest, { chunks, flag: "copy" })],
    [KIT_NOTICES, `\uFEFF${noticesOf(manifest, blocks)}`],
    ...(await Promise.all(blockPaths.map(async (path) => playerFile(path, await read(path))))),
    ...[...ownFiles].map(([name, content]) => playerFile(storedFilePath(name), base64Of(content))),
    ...posters,
  ]);
  return new Map<string, Uint8Array>([
    ...Object.entries(scripts).map(([path, base64]) => [path, bytesOf(base64)] as const),
    ...[...texts].map(([path, text]) => [path, utf8ToBytes(text)] as const),
    ...ownFiles,
  ]);
}

const CR = 13;
const LF = 10;

/** Git may check text files out with CR LF, which is not an edit. */
export function digestOf(content: Uint8Array): string {
  const withLf = content.includes(CR) ? content.filter((byte, i) => byte !== CR || content[i + 1] !== LF) : content;
  return bytesToHex(sha256(withLf)).slice(0, 16);
}

export const jsonFile = (value: object): Uint8Array<ArrayBuffer> =>
  new TextEncoder().encode(`${JSON.stringify(value, null, 2)}\n`);
