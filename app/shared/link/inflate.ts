/**
 * Inflates raw deflate with zlib's low-level API. Unlike DecompressionStream, it distinguishes truncated from corrupt
 * data, returns partial output, and reports where the data ends. A link may be followed by other text.
 */
import { Z_BUF_ERROR, Z_FINISH, Z_STREAM_END, zlibInflate, zlibInflateInit2, ZStream } from "pako";

export interface Inflated {
  /** `cut`: the input is truncated. `too-large`: the output exceeds the limit. */
  readonly end: "whole" | "cut" | "damaged" | "too-large";
  /** The output, which is partial after an error. */
  readonly bytes: Uint8Array;
  readonly read: number;
}

/** zlib's `windowBits` for the largest window and no header. */
const RAW_WINDOW_BITS = -15;

export function inflate(input: Uint8Array, limit: number): Inflated {
  const output = new Uint8Array(limit);
  const stream = Object.assign(new ZStream(), { input, avail_in: input.length, output, avail_out: limit });
  zlibInflateInit2(stream, RAW_WINDOW_BITS);
  const status = zlibInflate(stream, Z_FINISH);
  const lack = stream.avail_out === 0 ? "too-large" : "cut";
  const end = status === Z_STREAM_END ? "whole" : status === Z_BUF_ERROR ? lack : "damaged";
  return { end, bytes: output.subarray(0, stream.next_out), read: stream.next_in };
}
