import type { Micros } from "../../base/units.ts";

/** A track that is being filmed. */
export type Reel<Value> = (readonly [Micros, Value])[];

/** If it is another than the last. */
export function keep<Value>(reel: Reel<Value>, at: Micros, value: Value): void {
  if (JSON.stringify(reel.at(-1)?.[1]) !== JSON.stringify(value)) reel.push([at, value]);
}
