/**
 * etcd's strict reconfiguration checks. They run before a membership change is proposed, so that no change leaves the
 * cluster without a running quorum.
 */
import type { ConfChange } from "../../../../raft/conf-change.ts";
import type { Stamp } from "../../../../bus/process.ts";
import { CODES, type EtcdError, etcdError } from "../api/errors.ts";
import type { MemberId } from "../api/ids.ts";
import { type ClusterMember, encodeChange, type MemberChange } from "../cluster/membership.ts";
import type { MemberCore } from "./core.ts";
import type { Reachability } from "./peer-check.ts";

/** A learner can be promoted once it has replicated this percentage of the leader's log. */
const READY_PERCENT = 90;

/** etcd returns the client-side form of this error, so gRPC gives it the code Unknown. */
const NOT_ENOUGH_STARTED: EtcdError = { code: CODES.Unknown, message: etcdError("MemberNotEnoughStarted").message };

type MemberTest = (member: ClusterMember) => boolean;

/** A member has started once it has published its name. */
const hasStarted = ({ name }: ClusterMember): boolean => name !== "";
const quorumOf = (members: number): number => Math.floor(members / 2) + 1;

/** The Raft ConfChange for a membership change. */
export function confChangeOf(change: MemberChange): ConfChange {
  const { kind, member } = change;
  const operation = ({ add: "add-voter", promote: "add-voter", remove: "remove", update: "update" } as const)[kind];
  const step = {
    operation: kind === "add" && member.isLearner ? ("add-learner" as const) : operation,
    id: member.node,
  };
  return { transition: "auto", steps: [step], context: encodeChange(change) };
}

/** Returns an error if adding a member is unsafe. `isSettled` tests whether a peer has been connected long enough. */
export function checkCanAdd(core: MemberCore, isLearner: boolean, isSettled: MemberTest): EtcdError | null {
  const voters = core.state.membership.voters();
  const running = voters.filter(hasStarted).length;
  const members = voters.length + 1;
  // A single member may always be joined by a second one.
  if (!isLearner && !(running === 1 && members === 2) && running < quorumOf(members)) return NOT_ENOUGH_STARTED;
  const isHealthy = core.state.rules.addNeedsQuorum
    ? voters.length === 1 || voters.filter(isSettled).length >= quorumOf(members)
    : // One that has not started is connected to nobody.
      voters.every((member) => (isLearner || hasStarted(member)) && isSettled(member));
  return isHealthy ? null : etcdError("Unhealthy");
}

export function checkCanRemove(
  core: MemberCore,
  id: MemberId,
  isConnected: MemberTest,
  isSettled: MemberTest,
): EtcdError | null {
  const member = core.state.membership.get(id);
  if (member?.isLearner === true) return null;
  const voters = core.state.membership.voters();
  const left = voters.filter((other) => other.id !== id);
  if (left.length === 0 || left.filter(hasStarted).length < quorumOf(left.length)) return NOT_ENOUGH_STARTED;
  // Removing an unreachable or unknown member does not reduce the active quorum.
  if (member === null || (member.node !== core.host.id && !isConnected(member))) return null;
  const active = voters.filter(isSettled).length;
  return active - 1 < 1 + Math.floor((voters.length - 1) / 2) ? etcdError("Unhealthy") : null;
}

/** Returns an error if the learner cannot be promoted. Runs on the leader. */
export function checkCanPromote(core: MemberCore, id: MemberId): EtcdError | null {
  const { host, state } = core;
  const member = state.membership.get(id);
  const progress = host.progress();
  const matchOf = (node: string): number | null => progress.find((each) => each.id === node)?.progress.match ?? null;
  const match = member === null ? null : matchOf(member.node);
  if (match !== null && match * 100 < (matchOf(host.id) ?? 0) * READY_PERCENT) return etcdError("LearnerNotReady");
  // The learner counts as a started voter.
  const voters = state.membership.voters();
  if (voters.filter(hasStarted).length + 1 < quorumOf(voters.length + 1)) return NOT_ENOUGH_STARTED;
  return null;
}

/**
 * Whether a peer counts as connected. If dialing was inconclusive, Raft traffic decides. Only the leader receives
 * messages from every member: a follower assumes that all are up, and a member without a leader for an election timeout
 * assumes that all are down.
 */
export function isActive(core: MemberCore, member: ClusterMember, found: Reachability, { awake }: Stamp): boolean {
  const { host, leader, leaderlessSince, config } = core;
  const { node } = member;
  if (node === host.id) return true;
  const result = found.get(node);
  if (result === "refused") return false;
  if (result === "accepted" && core.state.rules.pausedPeerConnected) return true;
  if (leader === null) return leaderlessSince === null || awake - leaderlessSince <= config.electionTimeout;
  if (leader !== host.id) return true;
  const known = host.progress().find(({ id }) => id === node);
  // A member that never started cannot be active.
  return known === undefined || (known.progress.active && hasStarted(member));
}
