/**
 * In-place array removal that keeps the capacity. A new array, or one emptied with `length = 0`, would allocate again
 * on the next push.
 */

/** Removes the first `count` items. Intended for short lists. */
export function removeFirst(list: unknown[], count: number): void {
  const left = list.length - count;
  for (let i = 0; i < left; i += 1) list[i] = list[i + count];
  while (list.length > left) list.pop();
}

export function removeAt(list: unknown[], at: number): void {
  for (let i = at + 1; i < list.length; i += 1) list[i - 1] = list[i];
  list.pop();
}

export function removeAll(list: unknown[]): void {
  while (list.length > 0) list.pop();
}

/** Every JavaScript engine accepts this many arguments. */
const SPREAD_MAX = 4_096;

/** One `push` grows the list once, which is faster than a `push` for each item. */
export function pushAll<T>(list: T[], items: readonly T[]): void {
  if (items.length <= SPREAD_MAX) list.push(...items);
  else for (const item of items) list.push(item);
}
