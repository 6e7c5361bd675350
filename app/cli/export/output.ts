import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import type { FileKind } from "../../../engine/node/output-file.ts";

/** By extension. A site's own pages end in .html too, so only an exported one counts. */
export const OUTPUT_KINDS = {
  ".html": { name: "an exported Lockstep page", start: /<html [^>]*\bdata-copy\b/ },
  ".svg": { name: "an SVG image", start: /^\s*(?:<[?!][^>]*>\s*)*<svg\b/ },
  ".png": { name: "a PNG image", start: /^.PNG/ },
  ".gif": { name: "a GIF image", start: /^GIF8/ },
  ".webm": { name: "a WebM video", start: /^.E.{0,60}webm/s },
  ".mp4": { name: "an MP4 video", start: /^.{4}ftyp/s },
} satisfies Record<string, FileKind>;

/** Writes a file and any missing folders above it. */
export function writeOutput(path: string, content: string | Uint8Array): void {
  try {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
  } catch (cause) {
    throw new Error(`${path} could not be written (${(cause as Error).message}).`, { cause });
  }
}
