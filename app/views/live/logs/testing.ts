/** A small model of the logs that Raft can reach. A log is a string with one digit for each entry's term. */
import { flawIn } from "../../../../engine/index.ts";

export interface Bounds {
  readonly members: number;
  readonly terms: number;
  readonly entries: number;
}

export const logsOf = (state: string): number[][] => state.split(" ").map((log) => Array.from(log, Number));

const isUpToDate = (log: string, other: string): boolean =>
  (Number(log.at(-1) ?? 0) - Number(other.at(-1) ?? 0) || log.length - other.length) >= 0;

/** Members are interchangeable, so a state lists their logs in order. */
function combinations(choices: readonly (readonly string[])[]): string[] {
  let states: string[][] = [[]];
  for (const logs of choices) states = states.flatMap((state) => logs.map((log) => [...state, log]));
  return states.map((state) => state.sort().join(" "));
}

/** The states in which a term can end. Its leader may crash before it has synced entries that others have received. */
function afterTerm(state: string, term: number, { members, entries }: Bounds): string[] {
  const logs = state.split(" ");
  return [...new Set(logs)].flatMap((base) => {
    if (2 * logs.filter((log) => isUpToDate(base, log)).length <= members) return [];
    const written = base.padEnd(entries, String(term));
    const prefixes = Array.from({ length: entries + 1 }, (_, length) => written.slice(0, length));
    return combinations(logs.map((log) => [log, ...prefixes.filter((prefix) => !log.startsWith(prefix))]));
  });
}

export function reachableStates(bounds: Bounds): Set<string> {
  const states = new Set([" ".repeat(bounds.members - 1)]);
  for (let term = 1; term <= bounds.terms; term++)
    for (const state of Array.from(states)) for (const next of afterTerm(state, term, bounds)) states.add(next);
  return states;
}

/** Every state that the form accepts. */
export function matchingStates({ members, terms, entries }: Bounds): string[] {
  const logs = [""];
  for (const log of logs)
    for (let term = Number(log.at(-1) ?? 1); term <= terms && log.length < entries; term++) logs.push(log + term);
  let states = logs;
  for (let count = 1; count < members; count++)
    states = states
      .flatMap((state) => logs.filter((log) => log >= (state.split(" ").at(-1) ?? "")).map((log) => `${state} ${log}`))
      .filter((state) => flawIn(logsOf(state)) === null);
  return states;
}
