/**
 * Parses and applies the unified diffs that define listing variants. Unlike `patch` and the libraries, it ignores line
 * numbers and counts and places a hunk where its old lines match. A diff can therefore be edited by hand, and survives
 * changes elsewhere in the file.
 */
export interface FileDiff {
  /** The path after `---`. */
  readonly from: string;
  /** The lines of each hunk, with their leading space, + or -. */
  readonly hunks: readonly (readonly string[])[];
}

/** Text before the first `---` is a comment. */
export function parseDiff(text: string): readonly FileDiff[] {
  const [, ...files] = text.replaceAll(/^diff .*\n/gmu, "").split(/^--- /mu);
  return files.map((file) => {
    const [head = "", ...hunks] = file.split(/^@@.*\n/mu);
    return { from: head.split(/\s/u)[0] ?? "", hunks: hunks.map((hunk) => hunk.replace(/\n+$/u, "").split("\n")) };
  });
}

/**
 * @param name the diff's name, for error messages
 * @throws unless each hunk matches in exactly one place
 */
export function applyDiff(source: string, { from, hunks }: FileDiff, name: string): string {
  const lines = source.split("\n");
  for (const hunk of hunks) {
    const unsigned = hunk.find((line) => /^[^ +-]/u.test(line));
    if (unsigned !== undefined) throw new Error(`${name}: this line must begin with a blank, + or -:\n${unsigned}`);
    const old = without("+", hunk);
    const places = [...lines.keys()].filter((at) => old.every((line, i) => lines[at + i] === line));
    const [place] = places;
    if (place === undefined || places.length > 1)
      throw new Error(`${name}: ${from} has these lines ${places.length} times, not once:\n${old.join("\n")}`);
    lines.splice(place, old.length, ...without("-", hunk));
  }
  return lines.join("\n");
}

function without(sign: "+" | "-", hunk: readonly string[]): readonly string[] {
  return hunk.filter((line) => !line.startsWith(sign)).map((line) => line.slice(1));
}
