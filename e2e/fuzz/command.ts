/** `npm run sim`: fuzzes clusters or lock programs, and shrinks each failure. Exits with 1 if a property was violated. */
import { writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { present } from "../../engine/base/assert.ts";
import { inMicros, SECOND } from "../../engine/base/units.ts";
import type { TraceEvent } from "../../engine/bus/events.ts";
import { fuzzCluster } from "../../engine/verify/fuzz/cluster.ts";
import { lockScenario } from "../../engine/verify/fuzz/locks.ts";
import { run, type ScenarioResult } from "../../engine/verify/run.ts";
import type { PropertyViolation } from "../../engine/verify/scenario.ts";
import { shrink } from "../../engine/verify/shrink.ts";
import { LockTable } from "./lock-table.ts";
import { type FuzzOptions, parseOptions, replayCommand } from "./options.ts";
import { Totals } from "./totals.ts";

export async function sim(args: readonly string[]): Promise<number> {
  const options = parseOptions(args);
  const { from, to, json } = options;
  const totals = new Totals();
  const locks = options.labs ? new LockTable() : null;
  const violations: object[] = [];
  for (let seed = from; seed <= to; seed += 1) {
    const result = fuzz(seed, options);
    totals.add(result);
    locks?.add(result);
    const [failure] = result.failures;
    if (failure === undefined) continue;
    const violation = present(failure.violation ?? undefined, "a violation");
    const replay = replayCommand(seed, options);
    violations.push({ seed, replay, ...violation });
    if (!json) print(describeFailure(result, violation, replay));
  }
  if (json) print(JSON.stringify({ seeds: [from, to], ...totals.toJSON(), ...locks?.toJSON(), violations }));
  else print([...(locks?.lines() ?? []), ...totals.lines(), `violations ${violations.length}`].join("\n"));
  return violations.length === 0 ? 0 : 1;
}

function fuzz(seed: number, { labs, program, system, seconds, trace }: FuzzOptions): ScenarioResult {
  const listener = trace ? printEvent : undefined;
  return labs
    ? run(lockScenario(seed, program), { listener })
    : fuzzCluster(seed, { system, length: inMicros(seconds), listener });
}

function describeFailure({ scenario }: ScenarioResult, violation: PropertyViolation, replay: string): string {
  const { rule, at, process: who, figures = {} } = violation;
  const { seed } = scenario.spec;
  const shrunk = shrink(scenario, rule);
  const path = join(tmpdir(), `lockstep-seed-${seed}.json`);
  writeFileSync(path, JSON.stringify(shrunk));
  return [
    `FAILED seed ${seed}: ${rule} at ${at / SECOND} s${who ? ` in ${who}` : ""}: ${JSON.stringify(figures)}`,
    `  replay: ${replay}`,
    `  scenario, shrunk from ${scenario.faults.length} faults to ${shrunk.faults.length}: ${path}`,
  ].join("\n");
}

function printEvent({ id, cause, at, process: who, incarnation, event }: TraceEvent): void {
  const { type, ...rest } = event;
  const seconds = (at / SECOND).toFixed(6).padStart(11);
  print(`${String(id).padStart(7)} ${seconds} ${who ?? "-"}/${incarnation} ${type} <${cause} ${JSON.stringify(rest)}`);
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
