/** Facts about what Raft must prevent. They name no server and no value, so every way to get there counts. */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { LogCell } from "../../trace/view.ts";
import { type Replay, valueAt } from "../replay.ts";
import type { Evaluators } from "./evaluators.ts";
import { cellAt, serversAt } from "./server-state.ts";
import { callsAt, isStale, logOf } from "./servers.ts";

export type SafetyFact =
  /** A write has been committed, so far. With `late`, that happened in a later term than the write's own. */
  | { readonly is: "write-committed"; readonly late?: boolean | undefined }
  /** A leader lacks a write that was committed in an earlier term. */
  | { readonly is: "leader-lacks-write" }
  /** So far: another entry has been committed at a committed write's index; two servers have led one term. */
  | { readonly is: "write-lost" | "two-leaders" }
  /** A read has returned a stale value, so far. */
  | { readonly is: "stale-read" };

export const SAFETY_EVALUATORS: Evaluators<SafetyFact> = {
  "write-committed": ({ late }, replay, at) =>
    commitsAt(replay, at).some((one) => one.kind === "write" && (!late || one.inTerm > one.term)),
  "leader-lacks-write": (_, replay, at) => lackingLeaderAt(replay, at) !== undefined,
  "write-lost": (_, replay, at) => lostWriteAt(replay, at) !== undefined,
  "two-leaders": (_, replay, at) => twoLeadersAt(replay, at) !== undefined,
  "stale-read": (_, replay, at) => callsAt(replay, at).some((call) => isStale(call, replay)),
};

/** An entry, and the first server that took it for committed. */
export interface Commit extends LogCell {
  readonly index: number;
  readonly at: Micros;
  readonly by: ProcessId;
  readonly inTerm: number;
}

const commitsByReplay = new WeakMap<Replay, readonly Commit[]>();

export function commitsAt(replay: Replay, until: Micros): Commit[] {
  const commits = commitsByReplay.get(replay) ?? allCommits(replay);
  commitsByReplay.set(replay, commits);
  return commits.filter(({ at }) => at <= until);
}

function allCommits({ servers }: Replay): Commit[] {
  const latestFirst = servers
    .flatMap(({ id: by, samples, log }) =>
      samples.flatMap(([at, { commit, term: inTerm }]) => {
        const { first, cells } = valueAt(log, at);
        return cells.flatMap((cell, i) => (first + i > commit ? [] : { ...cell, index: first + i, at, by, inTerm }));
      }),
    )
    .sort((a, b) => b.at - a.at);
  return [...new Map(latestFirst.map((one) => [`${one.index} ${one.term}`, one])).values()].sort((a, b) => a.at - b.at);
}

export function lackingLeaderAt(replay: Replay, at: Micros) {
  return serversAt(replay, at).flatMap((leader) => {
    const log = logOf(leader, replay, at);
    const write = commitsAt(replay, at).find(
      ({ kind, index, term, inTerm }) =>
        kind === "write" && inTerm < leader.term && index >= log.first && cellAt(log, index)?.term !== term,
    );
    return leader.role === "leader" && write ? { leader, write } : [];
  })[0];
}

export function lostWriteAt(replay: Replay, at: Micros) {
  const commits = commitsAt(replay, at);
  return commits.flatMap((write) => {
    const other = commits.find(({ index, term }) => index === write.index && term !== write.term);
    return write.kind === "write" && other ? { write, other } : [];
  })[0];
}

export function twoLeadersAt({ servers }: Replay, until: Micros) {
  const led = servers.flatMap(({ id, samples }) =>
    samples.flatMap(([at, { role, term }]) => (at <= until && role === "leader" ? { id, term } : [])),
  );
  return led.flatMap((one) => {
    const other = led.find(({ id, term }) => term === one.term && id !== one.id);
    return other ? { term: one.term, ids: [one.id, other.id] } : [];
  })[0];
}
