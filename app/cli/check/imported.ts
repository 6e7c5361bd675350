/** Reads the files that a module imports by a relative path, so that its draft can check its guesses against them. */
import { statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { importKey, isRelative } from "../../../engine/guest/paste/import-paths.ts";
import type { ImportedFiles } from "../../../engine/labs/own/draft.ts";
import { splitSource } from "../../../engine/labs/own/driver.ts";
import { readCode } from "./source.ts";

const FILES_MAX = 64;
const BYTES_MAX = 128 * 1024;
/** A client is often passed on by an index file or two. */
const DEPTH_MAX = 4;
const EXTENSIONS = [".ts", ".tsx", ".mts", ".cts", ".js", ".jsx", ".mjs", ".cjs", ".json"];
const SPECIFIER = /\b(?:from|(?:require|import)\s*\()\s*["']([^"'\n]+)["']/g;

interface Found {
  readonly path: string;
  readonly text: string;
}

/** TypeScript names a `.ts` file by the `.js` file that it becomes, and a build may have left an older one beside it. */
function candidatesFor(importer: string, specifier: string): string[] {
  const path = resolve(dirname(importer), specifier);
  const spellings = [path, path.replace(/\.([cm]?)js(x?)$/, ".$1ts$2")];
  const isTypeScript = /\.[cm]?tsx?$/.test(importer);
  const extensions = isTypeScript ? EXTENSIONS : [".js", ...EXTENSIONS];
  const files = [...(isTypeScript ? spellings.reverse() : spellings), ...extensions.map((one) => path + one)];
  const isFolder = /(^|\/)\.{0,2}$/.test(specifier);
  return [...(isFolder ? [] : files), ...extensions.map((one) => join(path, `index${one}`))].filter((file) =>
    EXTENSIONS.some((one) => file.endsWith(one)),
  );
}

function read(importer: string, specifier: string): Found | undefined {
  for (const path of candidatesFor(importer, specifier)) {
    try {
      const stats = statSync(path, { throwIfNoEntry: false });
      if (!stats?.isFile()) continue;
      if (stats.size > BYTES_MAX) return undefined;
      const text = readCode(path);
      return { path, text: path.endsWith(".json") ? `module.exports = ${text}` : text };
    } catch {
      // The draft does without a file that cannot be read, as it does in the editor.
      return undefined;
    }
  }
  return undefined;
}

/** The nearest files come first. A source with a driver needs none. */
export function importedBy(source: string, file: string): ImportedFiles {
  const files = new Map<string, string>();
  const due = splitSource(source).driver === undefined ? [{ path: file, text: source, key: "", depth: 0 }] : [];
  for (const importer of due) {
    const specifiers = new Set(Array.from(importer.text.matchAll(SPECIFIER), ([, specifier = ""]) => specifier));
    for (const specifier of [...specifiers].filter(isRelative)) {
      const found = files.size < FILES_MAX ? read(importer.path, specifier) : undefined;
      if (found === undefined) continue;
      const key = importKey(importer.key, specifier);
      files.set(key, found.text);
      if (importer.depth + 1 < DEPTH_MAX) due.push({ ...found, key, depth: importer.depth + 1 });
    }
  }
  return Object.fromEntries(files);
}
