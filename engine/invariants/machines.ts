/** Invariants of applied entries: state machines, configurations, client responses and reads. */
import { mixString } from "../base/hash.ts";
import { removeAt } from "../base/lists.ts";
import type { RaftEvent } from "../raft/events.ts";
import type { ConfState, LogIndex } from "../raft/types.ts";
import type { ReplicaEvent } from "../replica/events.ts";
import type { ClusterModel } from "./cluster.ts";
import { idText } from "./hash-chain.ts";
import type { MemberModel } from "./member.ts";
import { violated, type ViolatedInvariant } from "./violation.ts";

type EventOf<Type extends (RaftEvent | ReplicaEvent)["type"]> = Extract<RaftEvent | ReplicaEvent, { type: Type }>;

export function onApplied(member: MemberModel, { from, to }: EventOf<"applied">): ViolatedInvariant | null {
  if (to > member.commit || from !== member.applied)
    return violated("commit-goes-back", { commit: member.commit, applied: member.applied, from, to });
  member.applied = to;
  return null;
}

/** State Machine Safety: each command is applied once, in order, and gives the same state on every member. */
export function onCommand(
  cluster: ClusterModel,
  member: MemberModel,
  { index, summary }: EventOf<"command-applied">,
): ViolatedInvariant | null {
  const { machine, commit } = member;
  if (index > commit) return violated("commit-goes-back", { index, commit });
  if (index <= machine) return violated("state-machine-safety", { index, machine });
  member.machine = index;
  const state = mixString(0, summary ?? "");
  const { machines } = cluster;
  if (index > machines.last) {
    const before = machines.at(machines.last) ?? EMPTY_STATE;
    while (machines.last < index - 1) machines.push(before);
    machines.push(state);
    return null;
  }
  return checkSameState(cluster, index, state);
}

/** Checks a state machine restored from a snapshot or at boot. */
export function onMachineRestored(
  cluster: ClusterModel,
  member: MemberModel,
  index: LogIndex,
  summary: string | null,
): ViolatedInvariant | null {
  member.machine = index;
  const state = mixString(0, summary ?? "");
  const { machines } = cluster;
  // The first known state of a cluster that starts from a snapshot.
  if (index === machines.start && machines.last < index) machines.push(state);
  return checkSameState(cluster, index, state);
}

const EMPTY_STATE = mixString(0, "");

function checkSameState(cluster: ClusterModel, index: LogIndex, state: number): ViolatedInvariant | null {
  const { machines } = cluster;
  const known = index > machines.last ? machines.at(machines.last) : machines.at(index);
  if (index === 0 || known === undefined || known === state) return null;
  const link = cluster.committedAt(index);
  return violated("state-machine-safety", {
    index,
    entry: link === undefined ? null : idText(link),
    states: ["differ"],
  });
}

/** Checks a configuration that takes effect through an applied entry, a snapshot or a boot. */
export function onConf(cluster: ClusterModel, member: MemberModel, conf: ConfState): ViolatedInvariant | null {
  const from = member.confFrom;
  member.confFrom = null;
  member.conf = conf;
  if (from === null) return null;
  const { index, applied } = from;
  const newest = cluster.confs.at(-1);
  if (newest === undefined || (applied && index > newest.index)) {
    cluster.confs.push({ index, conf });
    return null;
  }
  const known = cluster.confAt(index);
  // A joining member starts with an empty configuration.
  if (known === null || sameConf(known, conf) || (index === 0 && conf.voters.length === 0)) return null;
  return violated("configuration-agrees", {
    index,
    voters: conf.voters,
    votersThere: known.voters,
    learners: conf.learners,
  });
}

function sameConf(a: ConfState, b: ConfState): boolean {
  const same = (x: readonly string[], y: readonly string[]): boolean =>
    x.length === y.length && x.every((id, i) => id === y[i]);
  return (
    a === b ||
    (same(a.voters, b.voters) &&
      same(a.votersOutgoing, b.votersOutgoing) &&
      same(a.learners, b.learners) &&
      same(a.learnersNext, b.learnersNext) &&
      a.autoLeave === b.autoLeave)
  );
}

export function onRequest(member: MemberModel, { client, request, key }: EventOf<"request-received">): void {
  const { requests } = member;
  const asked = member.request(client, request);
  if (asked === null) requests.push({ client, request, keys: [key] });
  else asked.keys = [...asked.keys.slice(-KEYS_KEPT), key];
  // Bound the list, because requests on a broken connection are never answered.
  if (requests.length > REQUESTS_KEPT) removeAt(requests, 0);
}

const KEYS_KEPT = 8;
const REQUESTS_KEPT = 1_000;

export function onAnswered(
  cluster: ClusterModel,
  member: MemberModel,
  event: EventOf<"request-answered">,
): ViolatedInvariant | null {
  const { client, request, index } = event;
  const asked = member.request(client, request);
  if (index > member.commit || index > cluster.commit)
    return violated("acknowledged-write", { client, request, index, commit: member.commit, committed: cluster.commit });
  const held = cluster.committedAt(index);
  if (asked === null || held === undefined) return null;
  const { keys } = asked;
  const left = keys.filter((key) => key !== held.request);
  if (left.length === keys.length)
    return violated("acknowledged-write", { client, request, index, keys, held: held.request });
  if (left.length === 0) member.forgetRequest(client, request);
  else asked.keys = left;
  return null;
}

/** Remembers the cluster's commit index when a leader receives a ReadIndex request. */
export function onReadAsked(cluster: ClusterModel, member: MemberModel, context: string): void {
  if (!member.reads.has(context)) member.reads.set(context, cluster.commit);
}

export function onReadConfirmed(
  cluster: ClusterModel,
  member: MemberModel,
  event: EventOf<"read-index-confirmed">,
): ViolatedInvariant | null {
  const { context, index } = event;
  const committed = member.reads.get(context) ?? cluster.commit;
  member.reads.delete(context);
  return index >= committed ? null : violated("linearizable-read", { context, index, committed, term: member.term });
}
