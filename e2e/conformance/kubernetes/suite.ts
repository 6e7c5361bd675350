/**
 * The `kubernetes` conformance suite. The simulated API server must give the recorded responses, and the simulated
 * electors must take the recorded actions at the same microsecond.
 */
import { isDeepStrictEqual } from "node:util";
import type { Suite } from "../suite.ts";
import { linesOf } from "../trace-lines.ts";
import type { ElectorLine, KubeLine } from "./recording.ts";
import { type ElectorAction, simulateElector } from "./simulated-elector.ts";
import { simulatedResponses } from "./simulated-server.ts";

export const kubernetesSuite: Suite = {
  isCase: (path) => path.endsWith(".jsonl"),
  run: (_, text) => Promise.resolve(differenceIn(linesOf(text) as KubeLine[])),
};

export function differenceIn(lines: readonly KubeLine[]): string | null {
  const electors = lines.filter((line) => line.op === "elector");
  return (
    [compareServer(lines), ...electors.map((elector) => compareElector(elector, lines))].find(
      (mismatch) => mismatch !== null,
    ) ?? null
  );
}

function compareServer(lines: readonly KubeLine[]): string | null {
  const served = lines
    .filter((line) => "request" in line)
    .filter(({ op, response }) => op === "call" || response !== undefined);
  const requests = served.map(({ request }) => request);
  return firstDifference(
    served.map(({ response }) => response),
    simulatedResponses(requests),
    (i) => JSON.stringify(requests[i]),
  );
}

function compareElector(elector: ElectorLine, lines: readonly KubeLine[]): string | null {
  const electorLines = lines.filter((line) => "by" in line).filter(({ by }) => by === elector.id);
  const real = electorLines.map((line) => ({ at: line.at, what: line.op === "says" ? line.what : line.request }));
  const endsAt = lines.find((line) => line.op === "case")?.endsAt ?? 0;
  const simulated = simulateElector(
    elector,
    electorLines.filter((line) => line.op === "request"),
    endsAt,
  );
  return firstDifference(sortActions(real), sortActions(simulated), () => `elector ${elector.id}`);
}

/** Actions of two goroutines at the same instant have no defined order. */
function sortActions(actions: readonly ElectorAction[]): readonly ElectorAction[] {
  const name = ({ what }: ElectorAction): string => (typeof what === "string" ? what : what.method);
  return actions.toSorted((a, b) => a.at - b.at || name(a).localeCompare(name(b)));
}

function firstDifference(
  real: readonly unknown[],
  simulated: readonly unknown[],
  where: (i: number) => string,
): string | null {
  for (let i = 0; i < Math.max(real.length, simulated.length); i += 1)
    if (!isDeepStrictEqual(real[i], simulated[i]))
      return `${where(i)}\n  expected ${JSON.stringify(real[i])}\n  got      ${JSON.stringify(simulated[i])}`;
  return null;
}
