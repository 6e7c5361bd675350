import { isEqual } from "../../base/share.ts";
import type { Micros } from "../../base/units.ts";

/** A track that is being filmed. */
export type Reel<Value> = (readonly [Micros, Value])[];

/** If it is another than the last. */
export function keep<Value>(reel: Reel<Value>, at: Micros, value: Value): void {
  if (!isEqual(reel.at(-1)?.[1], value)) reel.push([at, value]);
}
