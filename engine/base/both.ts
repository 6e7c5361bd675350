// A pair of values, such as one for each of two compared branches.

export type Both<Each> = readonly [Each, Each];

export function both<From, To>([a, b]: Both<From>, each: (one: From, i: 0 | 1) => To): Both<To> {
  return [each(a, 0), each(b, 1)];
}
