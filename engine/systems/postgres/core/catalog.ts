/**
 * The names that a real PostgreSQL knows. A name that is listed here but not simulated is "not supported", and any other
 * is the user's mistake. The list is a Bloom filter, a tenth of the size of its text: a typo is taken for a real name
 * less than once in a hundred times, and a real name is never missed.
 */
import { crc32c, utf8Encode } from "../../../base/bytes.ts";
import { mixString } from "../../../base/hash.ts";
import { FILTER } from "./catalog-filter.ts";

/** A column is named with its view: `pg_locks.page`. */
export type NameKind = "function" | "keyword" | "setting" | "column";

const HASHES = 7;
const BITS_PER_DIGIT = 5;
const DIGITS = 8_000;

function positionsOf(entry: string): number[] {
  const [first, stride] = [crc32c(utf8Encode(entry)) >>> 0, mixString(0, entry) >>> 0];
  return Array.from({ length: HASHES }, (_, i) => (first + i * stride) % (DIGITS * BITS_PER_DIGIT));
}

export function isInCatalog(kind: NameKind, name: string): boolean {
  return positionsOf(`${kind} ${name}`).every((bit) => {
    const digit = Number.parseInt(FILTER.charAt(Math.floor(bit / BITS_PER_DIGIT)), 2 ** BITS_PER_DIGIT);
    return (digit & (1 << (bit % BITS_PER_DIGIT))) !== 0;
  });
}

/** @param entries each a kind, a space and a name */
export function filterOf(entries: readonly string[]): string {
  const digits = new Uint8Array(DIGITS);
  for (const bit of entries.flatMap(positionsOf)) {
    const at = Math.floor(bit / BITS_PER_DIGIT);
    digits[at] = (digits[at] ?? 0) | (1 << (bit % BITS_PER_DIGIT));
  }
  return Array.from(digits, (digit) => digit.toString(2 ** BITS_PER_DIGIT)).join("");
}
