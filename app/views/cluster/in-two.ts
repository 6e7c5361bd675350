/** For a narrow place: broken where the longer of the two lines is shortest. Chinese may be broken anywhere. */
export function inTwo(words: string): readonly string[] {
  const parts = words.split(" ");
  if (parts.length === 1) {
    const half = Math.ceil(words.length / 2);
    const isShort = words.length <= 5 || !/^\p{Script=Han}+$/u.test(words);
    return isShort ? [words] : [words.slice(0, half), words.slice(half)];
  }
  const ways = parts.slice(1).map((_, i) => [parts.slice(0, i + 1).join(" "), parts.slice(i + 1).join(" ")] as const);
  const longer = ([a, b]: readonly [string, string]): number => Math.max(a.length, b.length);
  return ways.reduce((best, way) => (longer(way) < longer(best) ? way : best));
}
