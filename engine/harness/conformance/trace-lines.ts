/** What the traces of Redis and ZooKeeper have in common: one JSON object a line, and the first says who answered. */

export interface Line {
  readonly op: string;
  readonly [field: string]: unknown;
}

export function linesOf(text: string): Line[] {
  return text
    .split("\n")
    .filter((line) => line.trim() !== "")
    .map((line) => JSON.parse(line) as Line);
}

/** Numbers the lines anew. */
export function textOf(lines: readonly Line[]): string {
  return lines.map(({ i: _i, ...line }, i) => `${JSON.stringify({ i, ...line })}\n`).join("");
}

/** The release that a first line names (8.8.0 of `redis 8.8.0`), and those that answered the same. */
export function releasesIn(head: Line | undefined, otherwise: string): readonly string[] {
  const named = /\d+\.\d+\.\d+/.exec(String(head?.["server"]))?.[0];
  return [named ?? otherwise, ...((head?.["same"] ?? []) as readonly string[])];
}
