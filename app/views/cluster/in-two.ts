/** Splits a label into two lines of similar length. Chinese may be split anywhere. */
export function splitInTwo(label: string): readonly string[] {
  const parts = label.split(" ");
  if (parts.length === 1) {
    const half = Math.ceil(label.length / 2);
    const isShort = label.length <= 5 || !/^\p{Script=Han}+$/u.test(label);
    return isShort ? [label] : [label.slice(0, half), label.slice(half)];
  }
  const ways = parts.slice(1).map((_, i) => [parts.slice(0, i + 1).join(" "), parts.slice(i + 1).join(" ")] as const);
  const longer = ([a, b]: readonly [string, string]): number => Math.max(a.length, b.length);
  return ways.reduce((best, way) => (longer(way) < longer(best) ? way : best));
}
