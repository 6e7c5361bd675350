/** Where many inputs exercise the same code, CI tries a sample of them, and the long tier tries all. */

export const IS_LONG_TIER = process.env["LONG_TIER"] === "1";

/**
 * @param oneIn CI takes one item in so many
 * @param shift gives each test of a loop other items, so that the tests together still try all of them
 */
export function sampleOf<Item>(items: readonly Item[], oneIn: number, shift = 0): readonly Item[] {
  return IS_LONG_TIER ? items : items.filter((_, i) => (i + shift) % oneIn === 0);
}
