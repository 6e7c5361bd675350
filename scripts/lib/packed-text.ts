/** Replays and lessons' engines would take a fifth of the site as plain text, so their modules unpack themselves. */
import { deflateRawSync } from "node:zlib";

/**
 * A server's gzip undoes most of the base64, so the download is about as large as that of the plain text.
 *
 * @returns an expression for a promise of the text
 */
export function packedText(text: string): string {
  const base64 = deflateRawSync(text, { level: 9 }).toString("base64");
  const bytes = `Uint8Array.from(atob("${base64}"), (letter) => letter.charCodeAt(0))`;
  return `new Response(new Blob([${bytes}]).stream().pipeThrough(new DecompressionStream("deflate-raw"))).text()`;
}
