/**
 * The Raft paper's Figure 7 shows eight terms at once. Amber, violet, green and red belong to the leader, the votes,
 * the lock and the faults, so these hues lie between them, and those of the first four terms are furthest away.
 */
const HUES = [138, 240, 340, 200, 110, 50, 278, 8] as const;

/** A term's hue in degrees. CSS could choose it with `mod()`, but that needs Chrome 125. */
export function termHue(term: number): number {
  return HUES[term % HUES.length] ?? HUES[0];
}
