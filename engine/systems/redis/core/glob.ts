/**
 * Redis's glob patterns (KEYS, SCAN, PSUBSCRIBE, CONFIG GET): `*`, `?`, `[a-c]`, `[^x]` and backslash escapes. An
 * unclosed character class extends to the end of the pattern.
 */

/** Returns whether a character class matches `char`, and the index at which the class ends. */
function matchClass(pattern: string, from: number, char: string): { readonly takes: boolean; readonly end: number } {
  let at = from;
  const not = pattern[at] === "^";
  if (not) at += 1;
  let takes = false;
  for (; at < pattern.length && pattern[at] !== "]"; at += 1) {
    if (pattern[at] === "\\" && at + 1 < pattern.length) {
      at += 1;
      if (pattern[at] === char) takes = true;
    } else if (pattern[at + 1] === "-" && at + 2 < pattern.length) {
      const [a, b] = [pattern[at] as string, pattern[at + 2] as string];
      if (char >= (a < b ? a : b) && char <= (a < b ? b : a)) takes = true;
      at += 2;
    } else if (pattern[at] === char) takes = true;
  }
  return { takes: takes !== not, end: Math.min(at, pattern.length - 1) };
}

const REREAD_MAX = 100_000_000;

/**
 * Whether the pattern matches the whole text. It backtracks only to the last `*`, so it takes O(pattern × text). Like
 * Redis with an abusive pattern, it gives up and reports no match once it has read too much of the pattern again.
 */
export function globMatches(pattern: string, text: string): boolean {
  let p = 0;
  let t = 0;
  let star = -1;
  let starText = 0;
  let reread = 0;
  while (t < text.length || p < pattern.length) {
    const mark = pattern[p];
    if (mark === "*") {
      star = p;
      starText = t;
      p += 1;
      continue;
    }
    if (t < text.length && mark !== undefined) {
      const char = text[t] as string;
      let takes = mark === char;
      let end = p;
      if (mark === "?") takes = true;
      else if (mark === "[") ({ takes, end } = matchClass(pattern, p + 1, char));
      else if (mark === "\\" && p + 1 < pattern.length) {
        end = p + 1;
        takes = pattern[end] === char;
      }
      reread += end - p;
      if (takes) {
        p = end + 1;
        t += 1;
        continue;
      }
    }
    if (star < 0 || starText >= text.length || (reread += p - star) > REREAD_MAX) return false;
    starText += 1;
    t = starText;
    p = star + 1;
  }
  return true;
}
