/** Facts about a lab's client programs, their lock, and the shared file that the lock protects. */
import { type Micros, MS, SECOND } from "../../base/units.ts";
import { linkKey, type ProcessId } from "../../sim/command.ts";
import type { VersionedRow } from "../../trace/lab-view.ts";
import type { ProcessLiveness } from "../../trace/liveness.ts";
import type { HostSample, ProgramSample } from "../lab-replay.ts";
import { type Replay, spansOf, valueAt } from "../replay.ts";
import type { Evaluators } from "./evaluators.ts";

export type ProgramFact =
  /** About one client: its own belief, its position according to the servers, or the result of its last write. */
  | { readonly is: "believes" | "holds" | "next" | "expired" | "wrote" | "refused"; readonly who: ProcessId }
  | { readonly is: "before"; readonly who: ProcessId; readonly step: string }
  | { readonly is: "lease"; readonly who: ProcessId; readonly seconds: number }
  | { readonly is: "token"; readonly who: ProcessId; readonly token: string }
  /** Two clients believe that they hold the lock; a stale write has overwritten the holder's write. */
  | { readonly is: "overlap" | "lost-update" }
  /** Nobody holds the lock; an overlap has occurred at any time so far. */
  | { readonly is: "free" | "overlapped" }
  /** Exactly these clients have believed that they hold the lock, in this order; the queue has `count` clients. */
  | { readonly is: "served"; readonly order: readonly ProcessId[] }
  | { readonly is: "in-line"; readonly count: number }
  /** The gap, in rounded seconds, between the two latest periods in which a client believed that it held the lock. */
  | { readonly is: "idled"; readonly seconds: number }
  /** The client's lease has been renewed; its write to the file is in flight. */
  | { readonly is: "renewed" | "writing"; readonly who: ProcessId }
  | { readonly is: "state"; readonly who: ProcessId; readonly state: ProgramSample["state"] }
  | { readonly is: "knows"; readonly who: ProcessId; readonly name: string; readonly value: string }
  /** The number that orders the client's queue entry; the client whose entry it watches. */
  | { readonly is: "numbered"; readonly who: ProcessId; readonly order: number }
  | { readonly is: "watches"; readonly who: ProcessId; readonly whom: ProcessId | "all" }
  /** Exactly `count` notifications so far, summed over all clients if `who` is omitted. */
  | { readonly is: "woken"; readonly who?: ProcessId; readonly count: number }
  /** The client has sent the servers at least `count` messages that begin with `word`. */
  | {
      readonly is: "called";
      readonly who: ProcessId;
      readonly word: string;
      readonly count?: number;
      readonly lost?: true;
    }
  /** The client's last two messages that begin with `word` were `seconds` apart, within 0.1 s. */
  | { readonly is: "repeats"; readonly who: ProcessId; readonly word: string; readonly seconds: number }
  /** The time left on the client's lease, in rounded seconds. */
  | { readonly is: "left"; readonly who: ProcessId; readonly seconds: number }
  /** The clients that an observer currently sees. */
  | { readonly is: "sees"; readonly who: ProcessId; readonly whom: readonly ProcessId[] }
  /** The process is partitioned from `from`, or from every server if `from` is omitted. */
  | { readonly is: "unreachable"; readonly who: ProcessId; readonly from?: ProcessId }
  /** For primary-replica systems: this server (or any, if `who` is omitted) is the running primary. */
  | { readonly is: "primary"; readonly who?: ProcessId }
  /** The number of running servers that act as a primary. */
  | { readonly is: "primaries"; readonly count: number }
  | { readonly is: "kept"; readonly who: ProcessId; readonly on: readonly ProcessId[] }
  /** A session that is used by `client` (null if idle) holds the lock on behalf of exactly the clients in `takenBy`. */
  | { readonly is: "session"; readonly client: ProcessId | null; readonly takenBy: readonly ProcessId[] }
  | { readonly is: "row"; readonly value: string; readonly version?: number }
  /** The number of servers whose log has the entry for this change to the lock queue. */
  | { readonly is: "listed"; readonly count: number; readonly who: ProcessId; readonly what: "joins" | "expires" };

export const PROGRAM_EVALUATORS: Evaluators<ProgramFact> = {
  believes: ({ who }, replay, at) => programAt(replay, who, at)?.believes === true,
  holds: ({ who }, replay, at) => programAt(replay, who, at)?.place === 0,
  next: ({ who }, replay, at) => programAt(replay, who, at)?.place === 1,
  expired: ({ who }, replay, at) => expiredAt(replay, who, at) !== null,
  wrote: ({ who }, { writes }, at) => writes.findLast((write) => write.at <= at && write.taken)?.client === who,
  refused: ({ who }, { writes }, at) =>
    writes.findLast((write) => write.at <= at && write.client === who)?.taken === false,
  before: ({ who, step }, replay, at) => programAt(replay, who, at)?.step === step,
  lease: ({ who, seconds }, replay, at) =>
    Math.abs((programAt(replay, who, at)?.lease?.span ?? 0) - seconds * SECOND) < MS,
  token: ({ who, token }, replay, at) => programAt(replay, who, at)?.token === token,
  overlap: (_, replay, at) => overlaps(replay, at),
  overlapped: (_, replay, at) =>
    replay.programs.some(({ samples }) =>
      samples.some(([from, { believes }]) => believes && from <= at && overlaps(replay, from)),
    ),
  free: (_, replay, at) => programsAt(replay, at).every(({ place }) => place !== 0),
  served: ({ order }, { programs }, at) =>
    programs
      .map(({ id, samples }) => ({ id, from: samples.find(([, { believes }]) => believes)?.[0] ?? at + 1 }))
      .filter(({ from }) => from <= at)
      .sort((a, b) => a.from - b.from)
      .map(({ id }) => id)
      .join() === order.join(),
  idled({ seconds }, { programs }, at) {
    const [before, last] = programs
      .flatMap(({ samples }) => spansOf(samples, at, ({ believes }) => believes))
      .filter(({ from }) => from <= at)
      .sort((a, b) => a.from - b.from)
      .slice(-2);
    return before !== undefined && last !== undefined && Math.round((last.from - before.to) / SECOND) === seconds;
  },
  "in-line": ({ count }, replay, at) => programsAt(replay, at).filter(({ place }) => place !== null).length === count,
  renewed: ({ who }, replay, at) => renewedAt(replay, who, at) !== null,
  writing: ({ who }, { messages }, at) =>
    messages.some((message) => message.from === who && message.at <= at && at < message.at + message.duration),
  state: ({ who, state }, replay, at) => programAt(replay, who, at)?.state === state,
  knows: ({ who, name, value }, replay, at) => variablesAt(replay, who, at)[name] === value,
  numbered: ({ who, order }, replay, at) => programAt(replay, who, at)?.order === order,
  watches: ({ who, whom }, replay, at) => programAt(replay, who, at)?.watches === whom,
  woken: ({ who, count }, replay, at) => wakeUpsAt(replay, at, who) === count,
  called: ({ who, word, count = 1, lost }, replay, at) =>
    (programReplayOf(replay, who)?.wire ?? []).filter(
      (one) => one.at <= at && one.requestName === word && one.lost === lost,
    ).length >= count,
  repeats({ who, word, seconds }, replay, at) {
    const [one, next] = (programReplayOf(replay, who)?.wire ?? [])
      .filter((sent) => sent.at <= at && sent.requestName === word)
      .slice(-2);
    return one !== undefined && next !== undefined && Math.abs(next.at - one.at - seconds * SECOND) < 100 * MS;
  },
  left: ({ who, seconds }, replay, at) => secondsLeft(programAt(replay, who, at)?.lease ?? null, at) === seconds,
  sees: ({ who, whom }, replay, at) => observedBy(replay, who, at).whom.join() === whom.join(),
  unreachable: ({ who, from }, { servers, cuts }, at) =>
    (from === undefined ? servers.map(({ id }) => id) : [from]).every(
      (to) => to === who || valueAt(cuts, at).includes(linkKey({ from: who, to })),
    ),
  primary: ({ who }, replay, at) =>
    who === undefined ? primaryAt(replay, at) !== null : primaryAt(replay, at) === who,
  primaries: ({ count }, replay, at) => primariesAt(replay, at).length === count,
  kept: ({ who, on }, replay, at) =>
    hostsAt(replay, at)
      .flatMap(({ id, keeps }) => (keeps === who ? id : []))
      .join() === on.join(),
  session: ({ client, takenBy }, replay, at) =>
    hostsAt(replay, at)[0]?.sessions?.some((one) => one.client === client && one.takenBy.join() === takenBy.join()) ===
    true,
  row: ({ value, version }, replay, at) =>
    rowAt(replay, at)?.value === value && (version === undefined || rowAt(replay, at)?.version === version),
  "lost-update": (_, { writes }, at) => writes.some((write) => write.at <= at && write.lostUpdate),
  listed({ who, what, count }, { queueChanges, servers }, at) {
    const entry = queueChanges.find((one) => one.who === who && one.what === what);
    return (
      entry !== undefined &&
      servers.filter(({ log }) => valueAt(log, at).cells[entry.index - valueAt(log, at).first]?.term === entry.term)
        .length >= count
    );
  },
};

/** The times at which a `ProgramFact` can change. */
export function programInstants({ programs, writes, messages, lab }: Replay): Micros[] {
  if (lab === undefined) return [];
  const tracks = [lab.hosts, lab.row, ...programs.flatMap(({ samples, variables }) => [samples, variables])];
  const sent = [...programs.flatMap(({ wire }) => wire), ...messages.filter(({ kind }) => kind === "request")];
  return [
    ...tracks.flat().map(([at]) => at),
    ...[...writes, ...sent].map(({ at }) => at),
    ...programs.flatMap(({ notifiedAt }) => notifiedAt),
  ];
}

const programReplayOf = ({ programs }: Replay, who: ProcessId) => programs.find(({ id }) => id === who);

/** Whether the lab's clients need mutual exclusion to protect a shared file. */
export const hasFile = ({ lab }: Replay): boolean => lab?.goal === "lock" || lab?.goal === "lead";

function overlaps(replay: Replay, at: Micros): boolean {
  return hasFile(replay) && replay.programs.filter(({ samples }) => valueAt(samples, at).believes).length > 1;
}

export type ProgramSnapshot = ProgramSample & { readonly id: ProcessId };

export function programsAt(replay: Replay, at: Micros): ProgramSnapshot[] {
  return replay.programs.map(({ id, samples }) => ({ ...valueAt(samples, at), id }));
}

export function programAt(replay: Replay, who: ProcessId, at: Micros): ProgramSample | undefined {
  const program = programReplayOf(replay, who);
  return program && valueAt(program.samples, at);
}

export function holderAt(replay: Replay, at: Micros): ProcessId | null {
  return replay.programs.find(({ samples }) => valueAt(samples, at).place === 0)?.id ?? null;
}

/** Rounded. The stage and the claims both use this function, so that they agree on the number. */
export function secondsLeft(lease: ProgramSample["lease"], at: Micros): number {
  return Math.round(((lease?.endsAt ?? at) - at) / SECOND);
}

/** When the servers removed the client from the queue because its lease expired, or null if they have not. */
export function expiredAt({ queueChanges }: Replay, who: ProcessId, at: Micros): Micros | null {
  const last = queueChanges.findLast((entry) => entry.who === who && entry.at <= at);
  return last?.what === "expires" ? last.at : null;
}

/** When the lease was last renewed, or null. A new leader's extension starts in the future and is not a renewal. */
export function renewedAt(replay: Replay, who: ProcessId, at: Micros): Micros | null {
  const lease = programAt(replay, who, at)?.lease ?? null;
  if (lease === null) return null;
  const countedAt = lease.endsAt - lease.span;
  const joinedAt = replay.queueChanges.findLast((entry) => entry.who === who && entry.at <= at)?.at ?? at;
  return countedAt > joinedAt && countedAt <= at ? countedAt : null;
}

export function hasBelieved(replay: Replay, who: ProcessId, at: Micros): boolean {
  return programReplayOf(replay, who)?.samples.some(([from, { believes }]) => from <= at && believes) === true;
}

export function variablesAt(replay: Replay, who: ProcessId, at: Micros): Readonly<Record<string, string>> {
  const program = programReplayOf(replay, who);
  return program === undefined ? {} : valueAt(program.variables, at);
}

/** The value that an observer sees, and the clients named in that value. */
export function observedBy(replay: Replay, who: ProcessId, at: Micros): { text: string; whom: ProcessId[] } {
  const text = variablesAt(replay, who, at)[programReplayOf(replay, who)?.observedVariable ?? ""] ?? "";
  return { text, whom: replay.programs.map(({ id }) => id).filter((id) => text.split(/\W/).includes(id)) };
}

export function wakeUpsAt({ programs }: Replay, at: Micros, who?: ProcessId): number {
  return programs
    .filter(({ id }) => id === (who ?? id))
    .reduce((sum, { notifiedAt }) => sum + notifiedAt.findLastIndex((one) => one <= at) + 1, 0);
}

export function rowAt({ lab }: Replay, at: Micros): VersionedRow | null {
  return lab === undefined ? null : valueAt(lab.row, at);
}

export function hostsAt({ lab, servers }: Replay, at: Micros): (HostSample & { readonly liveness: ProcessLiveness })[] {
  const hosts = lab === undefined ? [] : valueAt(lab.hosts, at);
  return servers.flatMap(({ id, samples }) =>
    hosts.filter((host) => host.id === id).map((host) => ({ ...host, liveness: valueAt(samples, at).liveness })),
  );
}

/** A former primary that restarts acts as a primary until it is demoted. */
export function primariesAt(replay: Replay, at: Micros): ProcessId[] {
  return hostsAt(replay, at).flatMap(({ id, role, liveness }) =>
    role === "primary" && liveness === "running" ? id : [],
  );
}

export function primaryAt(replay: Replay, at: Micros): ProcessId | null {
  return primariesAt(replay, at).at(-1) ?? null;
}
