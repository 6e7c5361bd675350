import type { Bytes } from "./bytes.ts";

const DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

export function base64(bytes: Bytes): string {
  let out = "";
  for (let at = 0; at < bytes.length; at += 3) {
    const left = bytes.length - at;
    const a = bytes.charCodeAt(at);
    const b = left > 1 ? bytes.charCodeAt(at + 1) : 0;
    const c = left > 2 ? bytes.charCodeAt(at + 2) : 0;
    out += (DIGITS[a >> 2] as string) + (DIGITS[((a & 3) << 4) | (b >> 4)] as string);
    out += left > 1 ? (DIGITS[((b & 15) << 2) | (c >> 6)] as string) : "=";
    out += left > 2 ? (DIGITS[c & 63] as string) : "=";
  }
  return out;
}

/** Decodes two to four digits. Padding is ignored. */
export function decodeGroup(group: string): Bytes {
  const values = Array.from(group.replaceAll("=", ""), (digit) => DIGITS.indexOf(digit));
  const [a = 0, b = 0, c = 0, d = 0] = values;
  const bytes = [(a << 2) | (b >> 4), ((b & 15) << 4) | (c >> 2), ((c & 3) << 6) | d];
  return String.fromCharCode(...bytes.slice(0, Math.max(0, values.length - 1)));
}
