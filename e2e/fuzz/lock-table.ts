/** Counts how often each lock program violated each property, promised or not, and shrinks an example of each. */
import { present } from "../../engine/base/assert.ts";
import { SECOND } from "../../engine/base/units.ts";
import type { LabConfig } from "../../engine/labs/config.ts";
import { mainCommand } from "../../engine/verify/fault.ts";
import type { ScenarioResult } from "../../engine/verify/run.ts";
import type { Scenario } from "../../engine/verify/scenario.ts";
import { shrink } from "../../engine/verify/shrink.ts";
import { increase } from "./totals.ts";

const COLUMNS = ["exclusion", "lost-update", "fairness", "safe-release", "progress", "count"];

interface Row {
  runs: number;
  readonly caught: Map<string, number>;
}

export class LockTable {
  readonly #rows = new Map<string, Row>();
  /** For each program and property, the violating scenario with the fewest faults. */
  readonly #examples = new Map<string, { readonly rule: string; readonly scenario: Scenario }>();

  add({ scenario, verdicts }: ScenarioResult): void {
    const { system, variant, fenced } = labOf(scenario);
    const kind = `${system} ${variant}${fenced ? " fenced" : ""}`;
    const row = this.#rows.get(kind) ?? { runs: 0, caught: new Map() };
    this.#rows.set(kind, row);
    row.runs += 1;
    for (const rule of new Set(verdicts.flatMap(({ violation }) => violation?.rule ?? []))) {
      increase(row.caught, rule, 1);
      const name = `${kind}: ${rule}`;
      const fewest = this.#examples.get(name)?.scenario.faults.length ?? Number.POSITIVE_INFINITY;
      if (scenario.faults.length < fewest) this.#examples.set(name, { rule, scenario });
    }
  }

  toJSON(): object {
    return {
      counts: [...this.#rows].map(([kind, { runs, caught }]) => ({ kind, runs, caught: Object.fromEntries(caught) })),
      shortest: Object.fromEntries(this.#shrinkExamples()),
    };
  }

  lines(): string[] {
    const line = (name: string, cells: readonly (string | number)[]): string =>
      name.padEnd(36) + cells.map((cell) => String(cell).padStart(13)).join("");
    return [
      line("program", ["runs", ...COLUMNS]),
      ...[...this.#rows]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([kind, { runs, caught }]) => line(kind, [runs, ...COLUMNS.map((rule) => caught.get(rule) ?? 0)])),
      ...this.#shrinkExamples().map(([name, scenario]) => `shortest: ${name}, ${describe(scenario)}`),
    ];
  }

  #shrinkExamples(): (readonly [name: string, Scenario])[] {
    return [...this.#examples].map(([name, { rule, scenario }]) => [name, shrink(scenario, rule)]);
  }
}

function labOf({ spec }: Scenario): LabConfig {
  return present(spec.config.lab, "a lock lab");
}

function describe(scenario: Scenario): string {
  const { params, clients } = labOf(scenario);
  const faults = scenario.faults.map(({ label, trigger, action, duration = 0 }) => {
    const parts = [
      label,
      mainCommand(action).process,
      trigger.on === "step" && `${trigger.client} at ${trigger.step}`,
      trigger.on === "time" && `at ${trigger.at / SECOND} s`,
      `for ${(duration / SECOND).toFixed(1)} s`,
    ];
    return parts.filter(Boolean).join(" ");
  });
  const setup = `ttl ${params.ttl / SECOND} s, work ${params.work / SECOND} s, ${clients.length} clients`;
  return `seed ${scenario.spec.seed}: ${[setup, ...faults].join("; ")}`;
}
