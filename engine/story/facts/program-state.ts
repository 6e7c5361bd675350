/** The state of a lab's programs at an instant. The first page draws it without loading the facts' evaluators. */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import { cutsAt, leaderAt, spansAt } from "../../trace/account.ts";
import type { ProcessLiveness } from "../../trace/liveness.ts";
import { isIsolated } from "../../trace/quorum.ts";
import { BELIEFS, covers } from "../../trace/spans.ts";
import type { HostSample, ProgramSample, RowSample } from "../lab-replay.ts";
import { type Replay, valueAt } from "../replay.ts";

export const programReplayOf = ({ programs }: Replay, who: ProcessId) => programs.find(({ id }) => id === who);

/** Whether the lab's clients need mutual exclusion to protect a shared file. */
export const hasFile = ({ account: { subject } }: Pick<Replay, "account">): boolean =>
  subject === "lock" || subject === "lead";

export type ProgramSnapshot = ProgramSample & { readonly id: ProcessId };

export function programsAt(replay: Replay, at: Micros): ProgramSnapshot[] {
  return replay.programs.map(({ id, samples }) => ({ ...valueAt(samples, at), id }));
}

/** The lock's holder, the clients that a registry lists, or those whose version of the row is current. */
export function holdersAt({ account }: Pick<Replay, "account">, at: Micros): ProcessId[] {
  if (account.subject === "version") return spansAt(account, at, "holder").map(({ process }) => process);
  return account.holds.flatMap((hold) => (covers(hold, at) && hold.client) || []);
}

/** The clients that have believed that they hold the lock, in the order in which they first did. */
export function servedBy({ account }: Pick<Replay, "account">, at: Micros): ProcessId[] {
  return [
    ...new Set(
      account.spans.flatMap(({ kind, from, process }) => (from <= at && BELIEFS.includes(kind) ? process : [])),
    ),
  ];
}

export function variablesAt(replay: Replay, who: ProcessId, at: Micros): Readonly<Record<string, string>> {
  const program = programReplayOf(replay, who);
  return program === undefined ? {} : valueAt(program.variables, at);
}

export function rowAt({ lab }: Replay, at: Micros): RowSample | null {
  return lab === undefined ? null : valueAt(lab.row, at);
}

export function hostsAt({ lab, servers }: Replay, at: Micros): (HostSample & { readonly liveness: ProcessLiveness })[] {
  const hosts = lab === undefined ? [] : valueAt(lab.hosts, at);
  return servers.flatMap(({ id, samples }) =>
    hosts.filter((host) => host.id === id).map((host) => ({ ...host, liveness: valueAt(samples, at).liveness })),
  );
}

export function primaryAt({ account }: Replay, at: Micros): ProcessId | null {
  const span = leaderAt(account, at);
  return span?.kind === "primary" ? span.process : null;
}

/** Whether the shared file refused the client's latest write. */
export function isWriteRefused({ account }: Replay, who: ProcessId, at: Micros): boolean {
  return account.writes.findLast((write) => write.at <= at && write.client === who)?.fate === "refused";
}

/** Whether the process is partitioned from `from`, or from every server if `from` is omitted. */
export function isUnreachable({ account }: Replay, who: ProcessId, at: Micros, from?: ProcessId): boolean {
  return isIsolated(who, from ? [from] : account.servers, cutsAt(account, at));
}
