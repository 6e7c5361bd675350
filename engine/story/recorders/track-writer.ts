/** Builds a replay's tracks, storing only changes. */
import { isEqual } from "../../base/share.ts";
import type { Micros } from "../../base/units.ts";

/** A track that is still being recorded. */
export type TrackWriter<Value> = (readonly [Micros, Value])[];

/** Appends the value if it differs from the track's last value. */
export function appendIfChanged<Value>(track: TrackWriter<Value>, at: Micros, value: Value): void {
  if (!isEqual(track.at(-1)?.[1], value)) track.push([at, value]);
}
