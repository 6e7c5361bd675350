/** Converts between an advisory lock's tag in the trace and its key as SQL writes it, such as `42` or `7, 9`. */
import { advisoryTag } from "./core/locks.ts";

/** Undefined for any other kind of lock. */
export function keyOfTag(tag: string): string | undefined {
  const [high, low, count] = /^advisory lock \[\d+,(\d+),(\d+),(\d)\]$/.exec(tag)?.slice(1).map(BigInt) ?? [];
  if (high === undefined || low === undefined) return undefined;
  if (count === 1n) return String(BigInt.asIntN(64, (high << 32n) | low));
  return `${BigInt.asIntN(32, high)}, ${BigInt.asIntN(32, low)}`;
}

/** A name that is no key stays as it is, and matches no advisory lock. */
export const tagOfKey = (key: string): string =>
  /^-?\d+(, -?\d+)?$/.test(key) ? advisoryTag(key.split(", ").map(BigInt)) : key;
