/**
 * Unpacks raw deflate with zlib's own calls. They tell what the browser's stream does not: whether the data ends too early
 * or is wrong, what came out until then, and where it ends. A link may have letters behind it that belong to the sentence.
 */
import { Z_BUF_ERROR, Z_FINISH, Z_STREAM_END, zlibInflate, zlibInflateInit2, ZStream } from "pako";

export interface Inflated {
  /** `cut`: more was to come. `too-large`: more than the limit comes out. */
  readonly end: "whole" | "cut" | "damaged" | "too-large";
  /** All of it, or what came out before the end. */
  readonly bytes: Uint8Array;
  /** How many bytes of the packed data it took. */
  readonly read: number;
}

/** zlib's `windowBits` for the largest window and no header. */
const RAW = -15;

export function inflate(input: Uint8Array, limit: number): Inflated {
  const output = new Uint8Array(limit);
  const stream = Object.assign(new ZStream(), { input, avail_in: input.length, output, avail_out: limit });
  zlibInflateInit2(stream, RAW);
  const status = zlibInflate(stream, Z_FINISH);
  const lack = stream.avail_out === 0 ? "too-large" : "cut";
  const end = status === Z_STREAM_END ? "whole" : status === Z_BUF_ERROR ? lack : "damaged";
  return { end, bytes: output.subarray(0, stream.next_out), read: stream.next_in };
}
