import { isEqual } from "../../base/share.ts";
import type { Micros } from "../../base/units.ts";

/** A track that is being filmed. */
export type TrackWriter<Value> = (readonly [Micros, Value])[];

/** If it is another than the last. */
export function keep<Value>(track: TrackWriter<Value>, at: Micros, value: Value): void {
  if (!isEqual(track.at(-1)?.[1], value)) track.push([at, value]);
}
