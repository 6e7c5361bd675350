/** A key range, given as `key` and `rangeEnd` as in etcd's API. */
import { type Bytes, FROM_KEY } from "../api/bytes.ts";

export interface MvccKeyRange {
  readonly key: Bytes;
  /** Empty: the single key. `\0`: all keys from `key` on. Otherwise [key, rangeEnd), which may be empty. */
  readonly rangeEnd: Bytes;
}

export function contains({ key, rangeEnd }: MvccKeyRange, other: Bytes): boolean {
  if (rangeEnd === "") return other === key;
  return other >= key && (rangeEnd === FROM_KEY || other < rangeEnd);
}

/** Formats a range for display: `key`, `prefix*`, `[a, …)` or `[a, b)`. */
export function spanText({ key, rangeEnd }: MvccKeyRange, text: (bytes: Bytes) => string): string {
  if (rangeEnd === "") return text(key);
  if (rangeEnd === FROM_KEY) return key === "" || key === "\0" ? "*" : `[${text(key)}, …)`;
  const last = key.charCodeAt(key.length - 1);
  const isPrefix = last < 0xff && rangeEnd === key.slice(0, -1) + String.fromCharCode(last + 1);
  return isPrefix ? `${text(key)}*` : `[${text(key)}, ${text(rangeEnd)})`;
}
