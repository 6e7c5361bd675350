/**
 * The names that a real PostgreSQL knows. A name that is listed here but not simulated is reported as "not supported",
 * and any other as the user's mistake. The list is stored as a Bloom filter, a tenth of the size of its text: fewer
 * than 1% of typos are mistaken for a real name, and a real name is never missed.
 */
import { crc32c, utf8Encode } from "../../../base/bytes.ts";
import { mixString } from "../../../base/hash.ts";
import { FILTER } from "./catalog-filter.ts";

/** Column names are qualified by their view, as in `pg_locks.page`. */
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

/**
 * @param entries strings of the form `KIND NAME`
 * @internal The test of this file writes `catalog-filter.ts` with it.
 */
export function filterOf(entries: readonly string[]): string {
  const digits = new Uint8Array(DIGITS);
  for (const bit of entries.flatMap(positionsOf)) {
    const at = Math.floor(bit / BITS_PER_DIGIT);
    digits[at] = (digits[at] ?? 0) | (1 << (bit % BITS_PER_DIGIT));
  }
  return Array.from(digits, (digit) => digit.toString(2 ** BITS_PER_DIGIT)).join("");
}
