/** The JSON-lines format that Redis and ZooKeeper traces share. The first line identifies the recorded server. */

export interface TraceLine {
  readonly op: string;
  readonly [field: string]: unknown;
}

export function linesOf(text: string): TraceLine[] {
  return text
    .split("\n")
    .filter((line) => line.trim() !== "")
    .map((line) => JSON.parse(line) as TraceLine);
}

/** Serialises and renumbers the lines. */
export function textOf(lines: readonly TraceLine[]): string {
  return lines.map(({ i: _i, ...line }, i) => `${JSON.stringify({ i, ...line })}\n`).join("");
}

/** The release in the header (8.8.0 for `redis 8.8.0`), and the releases that gave identical responses. */
export function releasesIn(head: TraceLine | undefined, otherwise: string): readonly string[] {
  const named = /\d+\.\d+\.\d+/.exec(String(head?.["server"]))?.[0];
  return [named ?? otherwise, ...((head?.["same"] ?? []) as readonly string[])];
}
