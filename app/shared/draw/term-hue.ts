/**
 * A term's hue in degrees. Neighbouring terms stay apart, and red, which means a fault, is skipped. CSS could compute
 * this with `mod()`, but that needs Chrome 125.
 */
export function termHue(term: number): number {
  return ((term * 165 + 5) % 260) + 70;
}
