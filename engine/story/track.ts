/** A track is a step function of time, stored as a list of changes. */
import type { Micros } from "../base/units.ts";

/** Each value holds from its time until the next entry. The first value also holds before its time. */
export type Track<Value> = readonly (readonly [from: Micros, value: Value])[];

export function entryAt<Value>(track: Track<Value>, at: Micros): Track<Value>[number] {
  let [low, high] = [0, track.length];
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if ((track[middle]?.[0] ?? at) <= at) low = middle;
    else high = middle;
  }
  return track[low] as Track<Value>[number];
}

export function valueAt<Value>(track: Track<Value>, at: Micros): Value {
  return entryAt(track, at)[1];
}

export interface TimeSpan {
  readonly from: Micros;
  readonly to: Micros;
}

/** The maximal spans over which `keyOf` is constant, omitting those for which it returns false. */
export function spansOf<Value, Key>(
  track: Track<Value>,
  endsAt: Micros,
  keyOf: (value: Value, at: Micros) => Key | false,
): (TimeSpan & { readonly key: Key })[] {
  const keyed = track.map(([from, value]) => ({ from, key: keyOf(value, from) }));
  const changes = keyed.filter(({ key }, i) => i === 0 || key !== keyed[i - 1]?.key);
  return changes.flatMap(({ from, key }, i) =>
    key === false ? [] : [{ from, to: changes[i + 1]?.from ?? endsAt, key }],
  );
}
