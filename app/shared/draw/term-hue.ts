/** Amber, violet, green and red belong to the leader, the votes, the lock and the faults, so no term has those. */
const HUES = [110, 240, 340, 200] as const;

/** A term's hue in degrees. CSS could choose it with `mod()`, but that needs Chrome 125. */
export function termHue(term: number): number {
  return HUES[term % HUES.length] ?? HUES[0];
}
