/**
 * Computes the next configuration from a membership change (thesis §4; etcd confchange.Changer).
 *
 * A change is applied to a draft, so it takes effect atomically. Members that stay keep their progress, so a promoted
 * or demoted member need not be probed again.
 *
 * In a joint configuration (thesis §4.3) the new voters are the incoming half and the old ones the outgoing half. An
 * outgoing voter cannot also be a learner, so it is staged in `learnersNext` until the joint configuration ends.
 */
import { byLengthThenCodeUnits } from "../base/compare.ts";
import type { ConfStep } from "./conf-change.ts";
import { newProgress, type Progress } from "./progress.ts";
import type { ConfState, NodeId } from "./types.ts";

/** A configuration and its members' progress. The two are replaced together, not mutated. */
export interface RaftMembership {
  readonly conf: ConfState;
  readonly progress: ReadonlyMap<NodeId, Progress>;
}

export const NO_CONF: ConfState = { voters: [], votersOutgoing: [], learners: [], learnersNext: [], autoLeave: false };
export const NO_MEMBERS: RaftMembership = { conf: NO_CONF, progress: new Map() };

/** The change is invalid for this configuration. `rule` names the failed condition. */
export class ConfChangeRefused extends Error {
  override readonly name = "ConfChangeRefused";
  readonly rule: ConfChangeRule;
  constructor(rule: ConfChangeRule) {
    super(`membership can't change: ${rule}`);
    this.rule = rule;
  }
}

export type ConfChangeRule =
  | "simple-in-joint"
  | "more-than-one-voter"
  | "already-joint"
  | "zero-voter-joint"
  | "not-joint"
  | "removed-all-voters"
  | "voter-and-learner";

export function isJoint(conf: ConfState): boolean {
  return conf.votersOutgoing.length > 0;
}

export function isVoter(conf: ConfState, id: NodeId): boolean {
  return conf.voters.includes(id) || conf.votersOutgoing.includes(id);
}

/** The voters of both halves, each once, in order. */
export function allVoters(conf: ConfState): readonly NodeId[] {
  if (!isJoint(conf)) return conf.voters;
  return sorted(new Set([...conf.voters, ...conf.votersOutgoing]));
}

/** Creates the progress for a new member. */
export type ProgressFactory = (id: NodeId) => Progress;

/**
 * Applies a change without a joint configuration, which is safe if at most one voter changes (thesis §4.1).
 *
 * @param most the number of voters that may change; more than one is unsafe
 */
export function applySimpleChange(
  members: RaftMembership,
  steps: readonly ConfStep[],
  join: ProgressFactory,
  most = 1,
): RaftMembership {
  if (isJoint(members.conf)) throw new ConfChangeRefused("simple-in-joint");
  const draft = draftOf(members);
  applySteps(draft, steps, join);
  const before = new Set(members.conf.voters);
  const differing = [...before].filter((id) => !draft.incoming.has(id)).length;
  const added = [...draft.incoming].filter((id) => !before.has(id)).length;
  if (differing + added > most) throw new ConfChangeRefused("more-than-one-voter");
  return finalize(draft);
}

/** Enters a joint configuration, in which the old and the new majority must both agree (thesis §4.3). */
export function enterJoint(
  members: RaftMembership,
  steps: readonly ConfStep[],
  autoLeave: boolean,
  join: ProgressFactory,
): RaftMembership {
  if (isJoint(members.conf)) throw new ConfChangeRefused("already-joint");
  if (members.conf.voters.length === 0) throw new ConfChangeRefused("zero-voter-joint");
  const draft = draftOf(members);
  draft.outgoing = new Set(draft.incoming);
  applySteps(draft, steps, join);
  draft.autoLeave = autoLeave;
  return finalize(draft);
}

/** Leaves the joint configuration and drops members that were only in the outgoing half. */
export function leaveJoint(members: RaftMembership): RaftMembership {
  if (!isJoint(members.conf)) throw new ConfChangeRefused("not-joint");
  const draft = draftOf(members);
  for (const id of draft.learnersNext) draft.learners.add(id);
  draft.learnersNext.clear();
  for (const id of draft.outgoing) if (!draft.incoming.has(id) && !draft.learners.has(id)) draft.progress.delete(id);
  draft.outgoing.clear();
  draft.autoLeave = false;
  return finalize(draft);
}

function stepsFor(ids: readonly NodeId[], operation: ConfStep["operation"]): readonly ConfStep[] {
  return ids.map((id) => ({ operation, id }));
}

/** Rebuilds the membership from a snapshot's configuration, with fresh progress (etcd confchange.Restore). */
export function membersOf(conf: ConfState, join: ProgressFactory): RaftMembership {
  let members = NO_MEMBERS;
  const oneByOne = (steps: readonly ConfStep[]): void => {
    for (const step of steps) members = applySimpleChange(members, [step], join);
  };
  if (!isJoint(conf)) {
    oneByOne(stepsFor(conf.voters, "add-voter"));
    oneByOne(stepsFor(conf.learners, "add-learner"));
    return members;
  }
  oneByOne(stepsFor(conf.votersOutgoing, "add-voter"));
  const steps = [
    ...stepsFor(conf.votersOutgoing, "remove"),
    ...stepsFor(conf.voters, "add-voter"),
    ...stepsFor(conf.learners, "add-learner"),
    ...stepsFor(conf.learnersNext, "add-learner"),
  ];
  return enterJoint(members, steps, conf.autoLeave, join);
}

/** Whether a sequence of valid changes could produce this configuration. */
export function isCoherent(conf: ConfState): boolean {
  try {
    const made = membersOf(conf, (id) => newProgress(id, 1, NO_WINDOW)).conf;
    return LISTS.every((list) => sameIds(made[list], conf[list])) && made.autoLeave === conf.autoLeave;
  } catch (error) {
    if (error instanceof ConfChangeRefused) return false;
    throw error;
  }
}

const LISTS = ["voters", "votersOutgoing", "learners", "learnersNext"] as const;
const NO_WINDOW = { maxInflightMessages: 1, maxInflightBytes: 1 };

function sameIds(one: readonly NodeId[], other: readonly NodeId[]): boolean {
  return one.length === other.length && one.every((id) => other.includes(id));
}

interface Draft {
  incoming: Set<NodeId>;
  outgoing: Set<NodeId>;
  learners: Set<NodeId>;
  learnersNext: Set<NodeId>;
  autoLeave: boolean;
  progress: Map<NodeId, Progress>;
}

function draftOf({ conf, progress }: RaftMembership): Draft {
  return {
    incoming: new Set(conf.voters),
    outgoing: new Set(conf.votersOutgoing),
    learners: new Set(conf.learners),
    learnersNext: new Set(conf.learnersNext),
    autoLeave: conf.autoLeave,
    progress: new Map(progress),
  };
}

/** Applies the steps in order to the incoming half. */
function applySteps(draft: Draft, steps: readonly ConfStep[], join: ProgressFactory): void {
  for (const { operation, id } of steps) {
    if (id === "0" || id === "") continue; // etcd's way to say that the application refused the step
    if (operation === "add-voter") addVoter(draft, id, join);
    else if (operation === "add-learner") addLearner(draft, id, join);
    else if (operation === "remove") remove(draft, id);
  }
  if (draft.incoming.size === 0) throw new ConfChangeRefused("removed-all-voters");
}

function addVoter(draft: Draft, id: NodeId, join: ProgressFactory): void {
  if (!draft.progress.has(id)) draft.progress.set(id, join(id));
  draft.learners.delete(id);
  draft.learnersNext.delete(id);
  draft.incoming.add(id);
}

function addLearner(draft: Draft, id: NodeId, join: ProgressFactory): void {
  const known = draft.progress.get(id);
  if (draft.learners.has(id)) return;
  remove(draft, id);
  draft.progress.set(id, known ?? join(id));
  if (draft.outgoing.has(id)) draft.learnersNext.add(id);
  else draft.learners.add(id);
}

function remove(draft: Draft, id: NodeId): void {
  draft.incoming.delete(id);
  draft.learners.delete(id);
  draft.learnersNext.delete(id);
  if (!draft.outgoing.has(id)) draft.progress.delete(id);
}

function finalize(draft: Draft): RaftMembership {
  for (const id of draft.learners)
    if (draft.incoming.has(id) || draft.outgoing.has(id)) throw new ConfChangeRefused("voter-and-learner");
  const conf: ConfState = {
    voters: sorted(draft.incoming),
    votersOutgoing: sorted(draft.outgoing),
    learners: sorted(draft.learners),
    learnersNext: sorted(draft.learnersNext),
    autoLeave: draft.autoLeave,
  };
  return { conf, progress: draft.progress };
}

function sorted(ids: ReadonlySet<NodeId>): readonly NodeId[] {
  return [...ids].sort(byLengthThenCodeUnits);
}
