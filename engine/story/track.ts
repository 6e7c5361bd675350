/** A value that changes in time. */
import type { Micros } from "../base/units.ts";

/** Each value holds from its instant until the next one's; the first also before. */
export type Track<Value> = readonly (readonly [from: Micros, value: Value])[];

export function entryAt<Value>(track: Track<Value>, at: Micros): Track<Value>[number] {
  return (track.findLast(([from]) => from <= at) ?? track[0]) as Track<Value>[number];
}

export function valueAt<Value>(track: Track<Value>, at: Micros): Value {
  return entryAt(track, at)[1];
}

export interface Span {
  readonly from: Micros;
  readonly to: Micros;
}

/** The stretches in which `keyOf` stays the same, but for those where it gives false. */
export function spansOf<Value, Key>(
  track: Track<Value>,
  endsAt: Micros,
  keyOf: (value: Value, at: Micros) => Key | false,
): (Span & { readonly key: Key })[] {
  const keyed = track.map(([from, value]) => ({ from, key: keyOf(value, from) }));
  const changes = keyed.filter(({ key }, i) => i === 0 || key !== keyed[i - 1]?.key);
  return changes.flatMap(({ from, key }, i) =>
    key === false ? [] : [{ from, to: changes[i + 1]?.from ?? endsAt, key }],
  );
}
