/**
 * HTTP/2 flow control for watch streams. The sender may have at most one window of unconsumed bytes in flight, and the
 * receiver returns credit as it consumes messages. Only watch streams need this, because only they send unrequested
 * data.
 *
 * Messages are plain objects here, so both ends estimate their size with the same function.
 */
import type { Event, KeyValue, WatchResponse } from "./messages.ts";

/** HTTP/2's initial window. */
export const WINDOW_BYTES = 65_535;
/** Like gRPC, the receiver sends a window update once it has consumed a quarter of the window. */
export const WINDOW_UPDATE_BYTES = Math.floor(WINDOW_BYTES / 4);

const HEAD_BYTES = 40;

/** Estimates a watch response's protobuf size, in bytes. */
export function watchBytes({ events }: Pick<WatchResponse, "events">): number {
  return events.reduce((sum, event) => sum + eventBytes(event), HEAD_BYTES);
}

export function eventBytes({ kv, prevKv }: Pick<Event, "kv" | "prevKv">): number {
  return pairBytes(kv) + pairBytes(prevKv);
}

function pairBytes(pair: KeyValue | null): number {
  return pair === null ? 0 : pair.key.length + pair.value.length + HEAD_BYTES;
}
