/** Finds what a mistyped name was meant to be. */

/** Edit distance in which swapping two adjacent letters counts as one edit. */
export function editDistance(a: string, b: string): number {
  const rows = [Array.from({ length: b.length + 1 }, (_, j) => j)];
  const at = (i: number, j: number): number => rows[i]?.[j] ?? Number.POSITIVE_INFINITY;
  for (let i = 1; i <= a.length; i += 1) {
    const row = [i];
    rows.push(row);
    for (let j = 1; j <= b.length; j += 1) {
      const swap = a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1] ? at(i - 2, j - 2) + 1 : Number.POSITIVE_INFINITY;
      row.push(Math.min(at(i - 1, j) + 1, at(i, j - 1) + 1, at(i - 1, j - 1) + (a[i - 1] === b[j - 1] ? 0 : 1), swap));
    }
  }
  return at(a.length, b.length);
}

/** Longer input is no typo, and would only make the comparison slow. */
const LENGTH_MAX = 60;

/** The id that shares the most words with `given`, allowing a typo in each. Among those, the most similar one. */
export function nearestId(given: string, ids: readonly string[]): string | undefined {
  const wanted = given.slice(0, LENGTH_MAX).toLowerCase();
  const words = wanted.split(/[^\p{L}\d.]+/u).filter((word) => word.length > 2);
  const shared = (id: string): number =>
    words.filter((word) => id.split("-").some((own) => editDistance(word, own) <= (word.length > 3 ? 1 : 0))).length;
  const costOf = (id: string): number => {
    const distance = editDistance(wanted, id);
    return distance <= 2 ? distance - LENGTH_MAX * LENGTH_MAX : distance - LENGTH_MAX * shared(id);
  };
  return ids.map((id) => ({ id, cost: costOf(id) })).sort((a, b) => a.cost - b.cost)[0]?.id;
}
