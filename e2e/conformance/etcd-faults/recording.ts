/**
 * Reads and writes a fault matrix recording. A recording covers one condition: a cluster state, such as a paused
 * leader. For each cell (one call to one member), it holds the outcomes that a real cluster gave, and how often.
 */
import type { MatrixCondition } from "./conditions.ts";
import type { Outcomes } from "./observe.ts";

export interface MatrixRecording {
  /** The condition's name. */
  readonly name: string;
  readonly etcd: string;
  /** A cell with several outcomes is a race in etcd itself. */
  readonly cells: ReadonlyMap<string, readonly string[]>;
}

export function formatRecording({ name, about }: MatrixCondition, etcd: string, runs: readonly Outcomes[]): string {
  const cells = [...new Set(runs.flatMap((run) => [...run.keys()]))].sort().map((cell) => {
    const outcomes: Record<string, number> = {};
    for (const outcome of runs.flatMap((run) => run.get(cell) ?? []).sort())
      outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
    return { cell, outcomes };
  });
  return [{ t: "meta", name, about, etcd, runs: runs.length }, ...cells]
    .map((line) => `${JSON.stringify(line)}\n`)
    .join("");
}

export function parseRecording(text: string): MatrixRecording {
  const [meta = "", ...lines] = text.trim().split("\n");
  const { name, etcd } = JSON.parse(meta) as MatrixRecording;
  const cells = lines.map((line) => JSON.parse(line) as { cell: string; outcomes: object });
  return { name, etcd, cells: new Map(cells.map(({ cell, outcomes }) => [cell, Object.keys(outcomes)])) };
}
