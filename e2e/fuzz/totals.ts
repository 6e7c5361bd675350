/** Sums up a fuzz run. It keeps only counters, so its memory does not grow with the number of seeds. */
import { SECOND } from "../../engine/base/units.ts";
import type { ScenarioResult } from "../../engine/verify/run.ts";

const LABELS: Readonly<Record<string, string>> = {
  virtualSeconds: "virtual seconds",
  events: "events checked",
  commits: "entries committed",
  writes: "writes acknowledged",
  snapshots: "snapshots installed",
  operations: "operations judged",
  unknown: "of unknown outcome",
  localReads: "local reads judged",
  watchResponses: "watch responses judged",
};

export class Totals {
  readonly #counts = new Map<string, number>();
  readonly #faults = new Map<string, number>();

  add({ at, events, counts, injected, verdicts }: ScenarioResult): void {
    const undecided = verdicts.filter(({ status }) => status === "undecided").length;
    const all = { runs: 1, virtualSeconds: at / SECOND, events, ...counts, undecided };
    for (const [name, count] of Object.entries(all)) increase(this.#counts, name, count);
    for (const { label = "other" } of injected) increase(this.#faults, label, 1);
  }

  /** Scripts read some counters by their label, so each is listed under both names. */
  toJSON(): object {
    const labelled = [...this.#counts].map(([name, count]) => [LABELS[name] ?? name, count] as const);
    return { ...Object.fromEntries([...labelled, ...this.#counts]), faults: Object.fromEntries(this.#faults) };
  }

  lines(): string[] {
    return [
      ...[...this.#counts].map(([name, count]) => row(LABELS[name] ?? name, Math.round(count))),
      "faults",
      ...[...this.#faults].sort(([a], [b]) => (a < b ? -1 : 1)).map(([name, count]) => row(`  ${name}`, count)),
    ];
  }
}

export function increase(counts: Map<string, number>, name: string, by: number): void {
  counts.set(name, (counts.get(name) ?? 0) + by);
}

function row(name: string, value: number): string {
  return `${name.padEnd(24)}${String(value).padStart(12)}`;
}
