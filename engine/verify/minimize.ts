/**
 * Delta debugging (Zeller and Hildebrandt, 2002): returns a sublist that still fails, from which no single item can be
 * removed.
 *
 * @param without removes the items from index `from` to before `to`, except those that must stay
 */
export function minimize<Item>(
  all: readonly Item[],
  fails: (items: readonly Item[]) => boolean,
  without: (items: readonly Item[], from: number, to: number) => readonly Item[],
): readonly Item[] {
  let best = all;
  for (let size = Math.max(1, all.length); ; size = Math.ceil(size / 2)) {
    const before = best;
    for (let end = best.length; end > 0; end -= size) {
      const fewer = without(best, end - size, end);
      if (fewer.length < best.length && fails(fewer)) best = fewer;
    }
    if (size === 1 && best === before) return best;
  }
}
