/** The state of the servers at an instant. The first page draws it without loading the facts' evaluators. */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import { cutsAt, leaderAt, spansAt } from "../../trace/account.ts";
import { type ClusterState, type MemberState, reachedBy } from "../../trace/quorum.ts";
import type { ConfView, LogCell } from "../../trace/view.ts";
import { type LogTail, type Replay, type ServerSample, valueAt } from "../replay.ts";
import { hostsAt } from "./program-state.ts";

export function cellAt({ first, cells }: LogTail, index: number): LogCell | undefined {
  return cells[index - first];
}

export type ServerSnapshot = ServerSample & { readonly id: ProcessId; readonly place: number };

/** `place` is the index in `replay.servers`, which also has the servers that are absent at this time. */
export function serversAt(replay: Replay, at: Micros): ServerSnapshot[] {
  return replay.servers
    .map(({ id, samples }, place) => ({ ...valueAt(samples, at), id, place }))
    .filter(({ isAbsent }) => !isAbsent);
}

export function confAt(replay: Replay, at: Micros): ConfView {
  return (
    valueAt(replay.cluster, at).conf ?? {
      voters: serversAt(replay, at).map(({ id }) => id),
      votersOutgoing: [],
      learners: [],
      learnersNext: [],
    }
  );
}

export function clusterAt(replay: Replay, at: Micros): ClusterState {
  const [conf, hosts] = [confAt(replay, at), hostsAt(replay, at)];
  const roleOf = (id: ProcessId) => hosts.find((host) => host.id === id)?.role;
  return {
    members: serversAt(replay, at).map((server) => ({ ...server, conf, host: roleOf(server.id) })),
    cuts: cutsAt(replay.account, at),
    conf,
    leader: leaderAt(replay.account, at)?.process ?? null,
  };
}

/** The running voters that this server can exchange messages with, itself included. */
export function reachableFrom(server: ServerSnapshot, replay: Replay, at: Micros): MemberState[] {
  const cluster = clusterAt(replay, at);
  return reachedBy(server, cluster).filter(({ id }) => cluster.conf.voters.includes(id));
}

/** The leader that reaches a quorum in its term, or null. Any other server in the leader role is stale. */
export function activeLeader(replay: Replay, at: Micros): ServerSnapshot | null {
  const [leader] = spansAt(replay.account, at, "leader");
  return serversAt(replay, at).find(({ id }) => id === leader?.process) ?? null;
}

/** The number of votes, its own included, that have reached a server since its last vote request. */
export function votesReceived(id: ProcessId, replay: Replay, at: Micros): number {
  const askedAt = replay.messages.findLast(
    (message) => message.kind === "vote-request" && message.from === id && message.at <= at,
  )?.at;
  const termOf = (server: ProcessId, when: Micros): number | undefined =>
    serversAt(replay, when).find((one) => one.id === server)?.term;
  const granted = replay.messages.filter(
    (message) =>
      message.kind === "vote-granted" &&
      message.to === id &&
      !message.lost &&
      message.at > (askedAt ?? at) &&
      message.at + message.duration <= at &&
      // A late pre-vote has the same kind, but its sender is still in the previous term.
      termOf(message.from, message.at) === termOf(id, at),
  );
  return new Set(granted.map(({ from }) => from)).size + 1;
}
