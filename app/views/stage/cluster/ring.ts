/** The order of members on a ring. It is the same everywhere, so they keep their places when a story is taken over. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** Points clockwise from the top, stretched to touch every side of the square from -0.5 to 0.5. */
export function ringPoints(count: number): Point[] {
  const angles = Array.from({ length: count }, (_, i) => (2 * Math.PI * i) / count);
  const ys = normalize(angles.map((angle) => -Math.cos(angle)));
  return normalize(angles.map(Math.sin)).map((x, i) => ({ x, y: ys[i] ?? 0 }));
}

/** Normalises the values to the range -0.5 to 0.5. */
export function normalize(values: readonly number[]): number[] {
  const [least, most] = [Math.min(...values), Math.max(...values)];
  return values.map((value) => (most - least < 0.01 ? 0 : (value - least) / (most - least) - 0.5));
}
