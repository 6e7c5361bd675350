/** Formats keys and values for display. Valid UTF-8 is shown as is; invalid and control bytes are escaped. */
import { mixString } from "../../base/hash.ts";
import { type Bytes, runeLength, toText } from "./core/api/bytes.ts";

export function textOf(bytes: Bytes): string {
  if (/^[\x20-\x7e]*$/.test(bytes)) return bytes;
  let text = "";
  for (let at = 0; at < bytes.length;) {
    const length = runeLength(bytes, at);
    const code = bytes.charCodeAt(at);
    if (length === 0 || code < 0x20 || code === 0x7f) {
      text += code === 0x0a ? "\\n" : `\\x${code.toString(16).padStart(2, "0")}`;
      at += 1;
    } else {
      text += toText(bytes.slice(at, at + length));
      at += length;
    }
  }
  return text;
}

/** Truncates to `most` characters, the last of which is an ellipsis if any were cut. */
export function shortText(bytes: Bytes, most: number): string {
  // A character has at most four bytes, so the rest of a long value need not be decoded.
  const text = textOf(bytes.length > 4 * most ? bytes.slice(0, 4 * most) : bytes);
  return text.length > most ? `${text.slice(0, most - 1)}…` : text;
}

/** Keys longer than this many bytes are shown without their middle. */
const KEY_SHOWN = 200;
const KEY_ENDS = 60;

/**
 * A key's display text, which is also its id in the view. A long key is shown as its start and end with its length and
 * a hash between them, so that keys which differ only in the middle stay distinct.
 */
export function keyText(key: Bytes): string {
  if (key.length <= KEY_SHOWN) return textOf(key);
  const hash = (mixString(3, key) >>> 0).toString(16).padStart(8, "0");
  const end = key.length - KEY_ENDS;
  return `${textOf(key.slice(0, runeStart(key, KEY_ENDS)))}…(${key.length} B, ${hash})…${textOf(key.slice(runeStart(key, end)))}`;
}

/** The offset of the UTF-8 character that contains this byte. */
function runeStart(bytes: Bytes, at: number): number {
  let start = at;
  while (start > at - 3 && (bytes.charCodeAt(start) & 0xc0) === 0x80) start -= 1;
  return start;
}
