/** Facts about Raft servers and their logs. */
import { type Micros, MS } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import { cutsAt, spansAt } from "../../trace/account.ts";
import { majority } from "../../trace/quorum.ts";
import type { FlightKind, MemberRole, RegisterCall } from "../../trace/view.ts";
import { type LogTail, type Replay, type ServerSample, valueAt } from "../replay.ts";
import type { Evaluators } from "./evaluators.ts";
import { hostsAt } from "./program-state.ts";
import {
  activeLeader,
  cellAt,
  confAt,
  reachableFrom,
  serversAt,
  type ServerSnapshot,
  votesReceived,
} from "./server-state.ts";

export type ServerFact =
  /** No leader reaches a quorum; a quorum is connected; no link is cut; all logs are equal. */
  | { readonly is: "leaderless" | "majority" | "connected" | "same-logs" }
  /** The latest leader is down, paused or partitioned from the majority. Losing its followers does not count. */
  | { readonly is: "leader-stopped" }
  /** The number of running servers in this role. */
  | { readonly is: "roles"; readonly role: MemberRole; readonly count: number; readonly term?: number }
  /** The server's vote count; the number of servers it can reach, itself included. */
  | { readonly is: "votes" | "reaches"; readonly who: ProcessId; readonly count: number }
  /** The number of votes, its own included, that have reached the leader since its last vote request. */
  | { readonly is: "elected"; readonly votes: number }
  /** Every running election timer has a timeout within these bounds. */
  | { readonly is: "timers"; readonly fromMs: number; readonly toMs: number }
  /** A matching message has been sent, at any time so far. */
  | { readonly is: "sent"; readonly kind: FlightKind; readonly from?: ProcessId; readonly to?: ProcessId }
  /** The outcome of a client's write or read. */
  | {
      readonly is: "call";
      readonly does: RegisterCall["does"];
      readonly value?: string;
      readonly outcome: RegisterCall["outcome"];
    }
  /** The role of one server, or of any server if `who` is omitted. */
  | { readonly is: "leads" | "asks" | "follows"; readonly who?: ProcessId; readonly term?: number }
  | { readonly is: "voted"; readonly who: ProcessId; readonly for: ProcessId }
  /** The terms of all entries in the server's log. */
  | { readonly is: "log"; readonly who: ProcessId; readonly terms: readonly number[] }
  /** The number of logs, its own included, that are not more up to date than the server's (§5.4.1). */
  | { readonly is: "possible-votes"; readonly who: ProcessId; readonly count: number }
  /** The newest leader's `nextIndex` or `matchIndex` for this follower, or the server's own `commitIndex`. */
  | { readonly is: "next-index" | "match-index" | "commit-index"; readonly who: ProcessId; readonly index: number }
  | { readonly is: "refuses-vote"; readonly who: ProcessId; readonly rule: string }
  | { readonly is: "committed" | "applied"; readonly who: ProcessId; readonly entry: string }
  /** The number of copies of an entry that the leader knows of: its own, plus those acknowledged to it. */
  | { readonly is: "acknowledged"; readonly who: ProcessId; readonly entry: string; readonly count: number }
  /** The number of servers whose log has an entry with this label. */
  | {
      readonly is: "copies";
      readonly count: number;
      readonly entry: string;
      readonly term?: number;
      readonly index?: number;
    };

export const SERVER_EVALUATORS: Evaluators<ServerFact> = {
  leaderless: (_, replay, at) => activeLeader(replay, at) === null,
  majority: (_, replay, at) =>
    // Servers that do not run Raft have no voter configuration.
    hostsAt(replay, at).length > 0
      ? serversAt(replay, at).some((server) => reachableFrom(server, replay, at).length >= majorityOf(replay, at))
      : valueAt(replay.cluster, at).hasQuorum,
  "leader-stopped"(_, { account }, at) {
    const last = account.spans.findLast(({ kind, from }) => kind === "leader" && from <= at);
    return spansAt(account, at, "paused", "down", "isolated", "partitioned").some(
      ({ process }) => process === last?.process,
    );
  },
  connected: (_, { account }, at) => cutsAt(account, at).size === 0,
  "same-logs": (_, { servers }, at) => new Set(servers.map(({ log }) => JSON.stringify(valueAt(log, at)))).size === 1,
  roles: (fact, replay, at) =>
    matchingServers(fact, replay, at).filter(({ role, liveness }) => role === fact.role && liveness === "running")
      .length === fact.count,
  votes: (fact, replay, at) => matchingServers(fact, replay, at).some(({ votes }) => votes === fact.count),
  elected({ votes }, replay, at) {
    const id = activeLeader(replay, at)?.id;
    return id !== undefined && votesReceived(id, replay, at) === votes;
  },
  reaches: (fact, replay, at) =>
    matchingServers(fact, replay, at).some((server) => reachableFrom(server, replay, at).length === fact.count),
  timers({ fromMs, toMs }, { servers }, at) {
    const spans = servers.flatMap(({ timer }) => valueAt(timer, at) ?? []).map((span) => Math.round(span / MS));
    return spans.length > 0 && spans.every((span) => fromMs <= span && span <= toMs);
  },
  sent: (fact, { messages }, at) =>
    messages.some(
      ({ kind, from, to, at: left }) =>
        left <= at && kind === fact.kind && from === (fact.from ?? from) && to === (fact.to ?? to),
    ),
  call: (fact, replay, at) =>
    callsAt(replay, at).some(
      ({ does, value, outcome }) => does === fact.does && value === (fact.value ?? value) && outcome === fact.outcome,
    ),
  follows: (fact, replay, at) =>
    matchingServers(fact, replay, at).some(({ role, liveness }) => role === "follower" && liveness === "running"),
  leads: (fact, replay, at) => matchingServers(fact, replay, at).some(({ role }) => role === "leader"),
  asks: (fact, replay, at) => matchingServers(fact, replay, at).some(isCampaigning),
  voted: (fact, replay, at) => matchingServers(fact, replay, at).some(({ votedFor }) => votedFor === fact.for),
  log: (fact, replay, at) =>
    matchingServers(fact, replay, at).some((server) => termsOf(logOf(server, replay, at)).join() === fact.terms.join()),
  "possible-votes": (fact, replay, at) =>
    matchingServers(fact, replay, at).some((server) => possibleVotes(server, replay, at) === fact.count),
  "next-index": ({ who, index }, replay, at) => progressAt(who, replay, at)?.next === index,
  "match-index": ({ who, index }, replay, at) => progressAt(who, replay, at)?.match === index,
  "commit-index": (fact, replay, at) => matchingServers(fact, replay, at).some(({ commit }) => commit === fact.index),
  "refuses-vote": ({ who, rule }, { refusals }, at) =>
    refusals.some((one) => one.at <= at && one.by === who && one.rule === rule),
  committed: (fact, replay, at) =>
    matchingServers(fact, replay, at).some((server) =>
      committedBy(server, replay, at).cells.some(({ label }) => label === fact.entry),
    ),
  applied: (fact, replay, at) => matchingServers(fact, replay, at).some(({ value }) => value === fact.entry),
  acknowledged({ who, entry, count }, { servers, messages }, at) {
    const acks = messages.filter(
      (message) =>
        message.kind === "append-ok" && message.to === who && !message.lost && message.at + message.duration <= at,
    );
    const known = servers.filter(({ id, log }) => {
      const reportedAt = id === who ? at : acks.findLast(({ from }) => from === id)?.at;
      return reportedAt !== undefined && valueAt(log, reportedAt).cells.some(({ label }) => label === entry);
    });
    return known.length === count;
  },
  copies({ count, entry, ...where }, { servers }, at) {
    const hasCopy = ({ first, cells }: LogTail): boolean =>
      cells.some(
        ({ label, term }, i) =>
          label === entry && term === (where.term ?? term) && first + i === (where.index ?? first + i),
      );
    return servers.filter(({ log }) => hasCopy(valueAt(log, at))).length === count;
  },
};

function matchingServers(
  fact: { readonly who?: ProcessId; readonly term?: number },
  replay: Replay,
  at: Micros,
): ServerSnapshot[] {
  return serversAt(replay, at).filter(({ id, term }) => id === (fact.who ?? id) && term === (fact.term ?? term));
}

export function logOf({ place }: ServerSnapshot, { servers }: Replay, at: Micros): LogTail {
  return valueAt((servers[place] as Replay["servers"][number]).log, at);
}

const termsOf = ({ cells }: LogTail): number[] => cells.map(({ term }) => term);

export const lastIndexOf = ({ first, cells }: LogTail): number => first + cells.length - 1;

function possibleVotes(candidate: ServerSnapshot, replay: Replay, at: Micros): number {
  const lastTermOf = (log: LogTail): number => termsOf(log).at(-1) ?? 0;
  const own = logOf(candidate, replay, at);
  return serversAt(replay, at)
    .map((voter) => logOf(voter, replay, at))
    .filter((log) => (lastTermOf(own) - lastTermOf(log) || lastIndexOf(own) - lastIndexOf(log)) >= 0).length;
}

export const isDetailed = (replay: Replay): boolean => replay.isDetailed === true;

/** What the leader of the highest term knows of a follower's log. */
export function progressAt(
  id: ProcessId,
  replay: Replay,
  at: Micros,
): NonNullable<ServerSample["progress"]>[string] | undefined {
  const [leader] = serversAt(replay, at)
    .filter(({ role }) => role === "leader")
    .sort((a, b) => b.term - a.term);
  return leader?.id === id ? undefined : leader?.progress?.[id];
}

function committedBy(server: ServerSnapshot, replay: Replay, at: Micros): LogTail {
  const { first, cells } = logOf(server, replay, at);
  return { first, cells: cells.filter((_, i) => first + i <= server.commit) };
}

export function isCampaigning({ role, liveness }: ServerSample): boolean {
  return liveness === "running" && (role === "candidate" || role === "pre-candidate");
}

export function majorityOf(replay: Replay, at: Micros): number {
  return majority(confAt(replay, at).voters.length);
}

/** The listed requests that had started by time `at`, with the outcome that they had at that time. */
export function callsAt({ account, unlistedWrites = [] }: Replay, at: Micros): RegisterCall[] {
  return account.requests
    .filter(({ askedAt, does, value }) => askedAt <= at && !(does === "write" && unlistedWrites.includes(value ?? "")))
    .map((call) => (at < (call.answeredAt ?? at) ? { ...call, outcome: "pending" } : call));
}

/** Whether a read returned a value that a write had replaced before the read began. Concurrent writes have no order. */
export function isStale({ does, value, outcome, askedAt }: RegisterCall, replay: Replay): boolean {
  if (does !== "read" || outcome !== "done") return false;
  const writes = replay.account.requests.filter((call) => call.does === "write");
  const isDoneBy = (write: RegisterCall, at: Micros): boolean =>
    write.outcome === "done" && (write.answeredAt ?? at) <= at;
  const settled = writes.findLast((write) => isDoneBy(write, askedAt));
  return settled !== undefined && writes.every((write) => write.value !== value || isDoneBy(write, settled.askedAt));
}

/** Whether two servers have committed different entries at the same log index. */
export function commitsDiffer(replay: Replay, at: Micros): boolean {
  const logs = serversAt(replay, at).map((server) => committedBy(server, replay, at));
  return logs.some((a) => logs.some((b) => a.cells.some(({ term }, i) => term < (cellAt(b, a.first + i)?.term ?? 0))));
}
