/**
 * A byte sequence that refers to its large parts instead of copying them. All members of a cluster write the same
 * entries and values to their disks, so one copy in memory serves them all.
 */

/** Never changed once it is spliced in. A string has one character per byte. */
export type Chunk = Uint8Array | string;

export interface Splice {
  /** The number of inline bytes before the chunk. */
  readonly at: number;
  readonly chunk: Chunk;
}

export interface SplicedBytes {
  /** The length of the whole sequence. `inline` and `splices` may continue beyond it. */
  readonly length: number;
  readonly inline: Uint8Array;
  /** In ascending order of `at`. */
  readonly splices: readonly Splice[];
}

/** Bytes in either form. The plain form costs no extra object, which matters for small writes. */
export type ByteSequence = Uint8Array | SplicedBytes;

/** A shorter chunk is copied, because a reference costs about a tenth of this. */
export const SPLICE_MIN = 1_024;

export function isSpliced(bytes: ByteSequence): bytes is SplicedBytes {
  return "splices" in bytes;
}

/**
 * Writes a string with one character per byte into `to`, which must have room for it.
 *
 * @returns the bitwise OR of its code units
 */
export function copyText(to: Uint8Array, at: number, text: string): number {
  let bits = 0;
  for (let i = 0; i < text.length; i += 1) {
    const code = text.charCodeAt(i);
    to[at + i] = code;
    bits |= code;
  }
  return bits;
}

/** The splices within `length`. If the sequence ends inside a chunk, that chunk is cut. */
export function splicesWithin({ length, splices }: SplicedBytes): Splice[] {
  const within: Splice[] = [];
  let spliced = 0;
  for (const splice of splices) {
    const { at, chunk } = splice;
    const room = length - at - spliced;
    if (room <= 0) break;
    within.push(chunk.length <= room ? splice : { at, chunk: chunk.slice(0, room) });
    spliced += chunk.length;
  }
  return within;
}

/** The sequence as one array. Without splices that is a view, so the caller must not change it. */
export function flatten(bytes: ByteSequence): Uint8Array {
  if (!isSpliced(bytes)) return bytes;
  const { length, inline } = bytes;
  if (bytes.splices.length === 0) return inline.subarray(0, length);
  const flat = new Uint8Array(length);
  let read = 0;
  let written = 0;
  for (const { at, chunk } of splicesWithin(bytes)) {
    flat.set(inline.subarray(read, at), written);
    written += at - read;
    read = at;
    if (typeof chunk === "string") copyText(flat, written, chunk);
    else flat.set(chunk, written);
    written += chunk.length;
  }
  flat.set(inline.subarray(read, read + length - written), written);
  return flat;
}
