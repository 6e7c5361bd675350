/**
 * Byte strings, the representation of etcd's keys and values: one character (U+0000 to U+00FF) per byte.
 *
 * JavaScript engines store such a string in one byte per character, compare it in byte order with `<`, use it as a Map
 * key and share it without copying. It is immutable and can be posted to a worker. Keys are arbitrary bytes, so convert
 * text with `fromText` and `toText` (UTF-8).
 */
import { utf8Decode, utf8Encode } from "../../../../base/bytes.ts";

/** A string with one character per byte. */
export type Bytes = string;

const CHUNK = 8_192;

export function fromText(text: string): Bytes {
  return isAscii(text) ? text : fromArray(utf8Encode(text));
}

/** Decodes UTF-8. Invalid bytes become U+FFFD. */
export function toText(bytes: Bytes): string {
  if (isAscii(bytes)) return bytes;
  let text = "";
  for (let at = 0; at < bytes.length;) {
    const length = runeLength(bytes, at);
    text += length === 0 ? "\ufffd" : utf8Decode(toArray(bytes.slice(at, at + length)));
    at += Math.max(1, length);
  }
  return text;
}

/** The length of the UTF-8 character at `at`; 0 if it is invalid, overlong or a surrogate. */
export function runeLength(bytes: Bytes, at: number): number {
  const first = bytes.charCodeAt(at);
  if (first < 0x80) return 1;
  const length = first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : 2;
  if (first < 0xc2 || first > 0xf4 || at + length > bytes.length) return 0;
  for (let i = 1; i < length; i += 1) if ((bytes.charCodeAt(at + i) & 0xc0) !== 0x80) return 0;
  const second = bytes.charCodeAt(at + 1);
  if ((first === 0xe0 && second < 0xa0) || (first === 0xed && second > 0x9f)) return 0;
  if ((first === 0xf0 && second < 0x90) || (first === 0xf4 && second > 0x8f)) return 0;
  return length;
}

export function fromArray(array: Uint8Array): Bytes {
  if (array.length <= CHUNK) return String.fromCharCode.apply(null, array as unknown as number[]);
  let bytes = "";
  for (let at = 0; at < array.length; at += CHUNK) bytes += fromArray(array.subarray(at, at + CHUNK));
  return bytes;
}

export function toArray(bytes: Bytes): Uint8Array {
  const array = new Uint8Array(bytes.length);
  for (let i = 0; i < bytes.length; i += 1) array[i] = bytes.charCodeAt(i);
  return array;
}

/** Whether every character fits in a byte. External input may not. */
export function areBytes(text: string): boolean {
  for (let i = 0; i < text.length; i += 1) if (text.charCodeAt(i) > 0xff) return false;
  return true;
}

function isAscii(text: string): boolean {
  for (let i = 0; i < text.length; i += 1) if (text.charCodeAt(i) > 0x7f) return false;
  return true;
}

/**
 * The range end for all keys that begin with `prefix`: the prefix, with its last byte below 0xff incremented. Returns
 * `\0` (no upper bound) if there is no such byte (etcd clientv3, GetPrefixRangeEnd).
 */
export function prefixEnd(prefix: Bytes): Bytes {
  for (let i = prefix.length - 1; i >= 0; i -= 1) {
    const byte = prefix.charCodeAt(i);
    if (byte < 0xff) return prefix.slice(0, i) + String.fromCharCode(byte + 1);
  }
  return FROM_KEY;
}

/** The `rangeEnd` that selects all keys from `key` on. */
export const FROM_KEY: Bytes = "\0";
