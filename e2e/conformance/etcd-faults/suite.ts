/**
 * `conformance etcd-faults`: replays each recorded condition of the fault matrix in simulated time, and compares every
 * cell with the recording. A condition is a cluster state, such as a paused leader. A cell is one call to one member in
 * that state.
 */
import { present } from "../../../engine/base/assert.ts";
import type { Suite } from "../suite.ts";
import { releaseOf } from "../../../engine/node/release.ts";
import { CONDITIONS } from "./conditions.ts";
import { type KnownDifference, knownDifferences } from "./differences.ts";
import type { Outcomes } from "./observe.ts";
import { parseRecording, type MatrixRecording } from "./recording.ts";
import { observeSimulated, type SimulationOptions } from "./simulated.ts";

export const faultMatrixSuite: Suite = {
  isCase: (path) => path.endsWith(".jsonl"),
  run: async (_, text) => {
    const recording = parseRecording(text);
    const problems = compare(recording, await replay(recording));
    return problems.size === 0 ? null : describe(problems);
  },
};

export function replay({ name, etcd }: MatrixRecording, options: Partial<SimulationOptions> = {}): Promise<Outcomes> {
  const condition = present(
    CONDITIONS.find((each) => each.name === name),
    `the condition ${name}`,
  );
  return observeSimulated(condition, { release: releaseOf(etcd), ...options });
}

/** @returns the problems by cell: an outcome that etcd never gave, or a documented difference that does not occur */
export function compare(
  { name, etcd, cells }: MatrixRecording,
  simulated: Outcomes,
  known: readonly KnownDifference[] = knownDifferences(),
): ReadonlyMap<string, string> {
  const documented = known
    .filter(({ release, condition }) => release === etcd && condition === name)
    .map(({ cell }) => cell);
  const problems = new Map<string, string>();
  for (const cell of new Set([...cells.keys(), ...simulated.keys(), ...documented])) {
    const [real, own] = [cells.get(cell), simulated.get(cell)];
    if (real === undefined) problems.set(cell, "is not in the recording");
    else if (own === undefined) problems.set(cell, "is recorded, but the condition does not make this call");
    else if (!real.includes(own) && !documented.includes(cell))
      problems.set(
        cell,
        `differs\n  etcd:     ${real.map((each) => JSON.stringify(each)).join(" or ")}\n  Lockstep: ${JSON.stringify(own)}`,
      );
    else if (real.includes(own) && documented.includes(cell))
      problems.set(cell, "matches etcd: remove it from the differences in docs/reference/etcd.md");
  }
  return problems;
}

export function describe(problems: ReadonlyMap<string, string>): string {
  return Array.from(problems, ([cell, problem]) => `"${cell}" ${problem}`).join("\n");
}
