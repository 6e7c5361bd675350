/**
 * The Cluster service: adding, removing, updating and promoting members, and publishing a member's attributes. The
 * checks before proposing are in `cluster.ts`; every member validates a change again when applying it.
 */
import { type Micros, SECOND } from "../../../../base/units.ts";
import type { ConfChange } from "../../../../raft/conf-change.ts";
import type { NodeId } from "../../../../raft/types.ts";
import { predates } from "../../../../bus/engine-rules.ts";
import type { ConnectionId, Stamp } from "../../../../bus/process.ts";
import { type EtcdError, etcdError } from "../api/errors.ts";
import type { MemberId } from "../api/ids.ts";
import * as m from "../api/messages.ts";
import type { GrpcMetadata, RequestOf, UnaryMethod } from "../api/methods.ts";
import { create } from "../api/proto.ts";
import { type ClusterMember, decodeChange, type MemberChange } from "../cluster/membership.ts";
import { RULES } from "../engine-rules.ts";
import type { MemberChanged } from "../events.ts";
import { confChangeOf, isActive, checkCanAdd, checkCanPromote, checkCanRemove } from "./cluster.ts";
import { badUrls, forwardRetryInterval, joiningId, memberOf, nodeAt, requestTimeout } from "./config.ts";
import { type Caller, type IsGone, type MemberCore, NOBODY, earlierTime } from "./core.ts";
import type { Forwarder } from "./forwarder.ts";
import { PeerCheck, type PeerCheckCheckpoint, type Reachability } from "./peer-check.ts";
import type { MembersMessage } from "./peer-messages.ts";
import type { Proposals } from "./proposals.ts";
import { requireAdmin } from "./responses.ts";

/** A learner promotion that awaits the leader's decision. */
interface Promotion {
  readonly caller: Caller;
  /** Engine version 8 only. In later versions the forwarder handles the timeout. */
  readonly deadline: Micros | null;
  readonly id: MemberId;
  readonly metadata: GrpcMetadata;
  /** False while there is no leader to ask. */
  readonly isAsked: boolean;
}

/** A MemberAdd or MemberRemove call that waits for the peer reachability check. */
type Unchecked = { readonly caller: Caller } & (
  | { readonly method: "Cluster/MemberAdd"; readonly request: RequestOf<"Cluster/MemberAdd"> }
  | { readonly method: "Cluster/MemberRemove"; readonly request: RequestOf<"Cluster/MemberRemove"> }
);

/** etcd's HealthInterval: how long peers must have been connected before a member may be added or removed. */
const SETTLED_AFTER: Micros = 5 * SECOND;

export interface MembersCheckpoint {
  readonly isPublished: boolean;
  readonly unchecked: readonly Unchecked[];
  readonly peerCheck: PeerCheckCheckpoint;
  readonly promotions: readonly (readonly [number, Promotion])[];
  readonly connectedAt: Micros | null;
  readonly startedAt: readonly (readonly [MemberId, Micros])[];
}

type MembersMethod = "Cluster/MemberAdd" | "Cluster/MemberRemove" | "Cluster/MemberUpdate" | "Cluster/MemberPromote";

export class ClusterService {
  readonly #core: MemberCore;
  readonly #proposals: Proposals;
  readonly #forwarder: Forwarder;
  readonly #peerCheck: PeerCheck;
  #unchecked: Unchecked[] = [];
  /** Whether the attributes that this member proposed since it started have been applied. */
  #isPublished = false;
  readonly #promotions = new Map<number, Promotion>();
  /** The monotonic time at which this incarnation first knew a leader. Peers count as connected from then on. */
  #connectedAt: Micros | null = null;
  /** The monotonic time at which each member published its attributes or was last found unreachable. */
  readonly #startedAt = new Map<MemberId, Micros>();

  constructor(core: MemberCore, proposals: Proposals, forwarder: Forwarder) {
    this.#core = core;
    this.#proposals = proposals;
    this.#forwarder = forwarder;
    this.#peerCheck = new PeerCheck(core, (found, stamp) => {
      for (const change of this.#unchecked.splice(0)) this.#addOrRemove(change, found, stamp);
    });
  }

  /**
   * etcd serves clients only after its own publication has gone through the log, which takes a quorum. The names of a
   * new cluster's members are part of its initial state here, so at their first start a leader is enough.
   */
  get isReady(): boolean {
    const { host, state, leader } = this.#core;
    if (this.#isPublished) return true;
    return host.incarnation === 1 && leader !== null && (state.membership.byNode(host.id)?.name ?? "") !== "";
  }

  list(): readonly m.Member[] {
    return this.#core.state.membership.list().map(withoutNode);
  }

  call(caller: Caller, method: MembersMethod, metadata: GrpcMetadata, body: object, stamp: Stamp): void {
    const core = this.#core;
    const refused = requireAdmin(core, metadata);
    if (refused !== null) return core.answer(caller, refused, stamp);
    switch (method) {
      case "Cluster/MemberAdd": {
        const request = body as RequestOf<typeof method>;
        if (badUrls(request.peerUrls)) return core.answer(caller, etcdError("MemberBadURLs"), stamp);
        return this.#checkPeers({ caller, method, request }, stamp);
      }
      case "Cluster/MemberRemove":
        return this.#checkPeers({ caller, method, request: body as RequestOf<typeof method> }, stamp);
      case "Cluster/MemberUpdate": {
        const { id, peerUrls } = body as RequestOf<typeof method>;
        const member = this.#subjectOf(id);
        if (member === null) return core.answer(caller, etcdError("MemberNotFound"), stamp);
        // etcd accepts an invalid URL and then crashes. It is rejected here.
        if (badUrls(peerUrls) && core.state.membership.get(id) !== null)
          return core.answer(caller, etcdError("MemberBadURLs"), stamp);
        // Older releases marked an updated learner as a voter, although Raft still treated it as a learner.
        const isLearner = core.state.rules.updateKeepsLearner && member.isLearner;
        const updated = { ...member, peerUrls, isLearner };
        return this.#propose(caller, method, { kind: "update", member: updated }, stamp);
      }
      case "Cluster/MemberPromote":
        return this.#promote(caller, (body as RequestOf<typeof method>).id, metadata, stamp);
    }
  }

  onMessage(from: NodeId, message: MembersMessage, stamp: Stamp): void {
    const core = this.#core;
    if (message.type === "promote-ask") {
      const caller: Caller = { type: "peer", node: from, serial: message.serial };
      if (core.leader === core.host.id) this.#promote(caller, message.id, message.metadata, stamp);
      else core.answer(caller, etcdError("NotLeader"), stamp);
      return;
    }
    const asked = this.#promotions.get(message.serial);
    this.#promotions.delete(message.serial);
    if (asked !== undefined) core.answer(asked.caller, message.response, stamp);
  }

  onConnect(connection: ConnectionId, stamp: Stamp): void {
    this.#peerCheck.onConnect(connection, stamp);
  }

  onClose(connection: ConnectionId, stamp: Stamp): void {
    this.#peerCheck.onClose(connection, stamp);
  }

  /** Whether a committed change is invalid for the membership at the time it is applied. */
  vetoes(change: ConfChange): boolean {
    return change.context.length > 0 && this.#check(decodeChange(change.context)) !== null;
  }

  /**
   * Applies a membership change that has taken effect in Raft.
   *
   * @param index the log index of the change
   * @returns the response for its caller; null if the change did not come from etcd's API
   */
  onApplied(change: ConfChange, index: number): object | EtcdError | null {
    const { membership } = this.#core.state;
    if (change.context.length > 0) {
      const taken = decodeChange(change.context);
      const problem = membership.apply(taken);
      if (problem !== null) return problem;
      if (taken.kind === "remove") this.#core.state.forgetMember(taken.member.id);
      this.#emitChange(index, memberChangedEvent(taken), taken.member);
      return this.#changeResponse(taken);
    }
    for (const { operation, id } of change.steps) {
      const known = membership.byNode(id);
      if (operation === "remove") {
        membership.dropNode(id);
        if (known !== null) this.#emitChange(index, "removed", known);
      } else if (operation !== "update" && known === null) {
        const member = { ...memberOf(id), isLearner: operation === "add-learner" };
        membership.put(member);
        this.#emitChange(index, memberChangedEvent({ kind: "add", member }), member);
      } else if (operation === "add-voter" && known !== null) {
        membership.put({ ...known, isLearner: false });
        if (known.isLearner) this.#emitChange(index, "promoted", known);
      }
    }
    return null;
  }

  /** Resumes the promotions that were waiting for a leader. */
  onLeaderKnown(stamp: Stamp): void {
    this.#connectedAt ??= stamp.mono;
    const { leader, host } = this.#core;
    for (const [serial, promotion] of Array.from(this.#promotions)) {
      const { caller, id, metadata, isAsked } = promotion;
      if (isAsked || leader === null) continue;
      if (leader === host.id) {
        this.#promotions.delete(serial);
        this.#promote(caller, id, metadata, stamp);
      } else {
        this.#promotions.set(serial, { ...promotion, isAsked: true });
        this.#askLeader(leader, serial, id, metadata);
      }
    }
  }

  /** Called when a member's published attributes are applied. */
  onPublished(id: MemberId, isOwnProposal: boolean, { mono }: Stamp): void {
    this.#isPublished ||= isOwnProposal && id === this.#core.ownId;
    this.#startedAt.set(id, mono);
  }

  /** Proposes this member's name and client URLs after it joins or restarts. */
  publish(stamp: Stamp): void {
    const { host, state, config, leader, timers } = this.#core;
    const own = state.membership.byNode(host.id);
    if (own === null || leader === null) return;
    const isOld = predates(RULES.publishesAtEveryStart, this.#core);
    if ((own.name !== "" && (isOld || this.isReady)) || this.#proposals.isUnderWay("publish")) return;
    if (host.applied.index === 0 && !isOld) {
      // With an empty disk the member knows only the initial cluster, where its ID may differ. `expire` retries.
      timers.requests = earlierTime(timers.requests, stamp.awake + forwardRetryInterval(config));
      return;
    }
    const { name, clientUrls } = own.name === "" ? (config.names[host.id] ?? memberOf(host.id)) : own;
    const clusterMemberAttrSet = { memberId: own.id, name, clientUrls };
    this.#proposals.propose(NOBODY, "publish", { clusterMemberAttrSet }, null, stamp);
  }

  drop(isGone: IsGone): void {
    this.#unchecked = this.#unchecked.filter(({ caller }) => !isGone(caller));
    for (const [serial, { caller }] of this.#promotions) {
      if (!isGone(caller)) continue;
      this.#promotions.delete(serial);
      this.#forwarder.cancel(serial);
    }
  }

  expire(stamp: Stamp): void {
    this.#peerCheck.expire(stamp);
    for (const [serial, { caller, deadline, isAsked }] of Array.from(this.#promotions)) {
      if (deadline === null || deadline > stamp.awake) continue;
      this.#promotions.delete(serial);
      this.#core.answer(caller, etcdError(isAsked ? "Timeout" : "NoLeader"), stamp);
    }
  }

  nextDeadline(): Micros | null {
    let next = this.#peerCheck.nextDeadline();
    for (const { deadline } of this.#promotions.values()) next = earlierTime(next, deadline);
    return next;
  }

  checkpoint(): MembersCheckpoint {
    return {
      isPublished: this.#isPublished,
      unchecked: [...this.#unchecked],
      peerCheck: this.#peerCheck.checkpoint(),
      promotions: [...this.#promotions],
      connectedAt: this.#connectedAt,
      startedAt: [...this.#startedAt],
    };
  }

  resume({ isPublished, unchecked, peerCheck, promotions, connectedAt, startedAt }: MembersCheckpoint): void {
    this.#isPublished = isPublished;
    this.#unchecked = [...unchecked];
    this.#peerCheck.resume(peerCheck);
    for (const [serial, promotion] of promotions) this.#promotions.set(serial, promotion);
    this.#connectedAt = connectedAt;
    for (const [id, at] of startedAt) this.#startedAt.set(id, at);
  }

  // ── internals ──

  #checkPeers(change: Unchecked, stamp: Stamp): void {
    if (predates(RULES.checksPeers, this.#core)) return this.#addOrRemove(change, new Map(), stamp);
    this.#unchecked.push(change);
    this.#peerCheck.begin(stamp);
  }

  #addOrRemove({ caller, method, request }: Unchecked, found: Reachability, stamp: Stamp): void {
    const core = this.#core;
    const isConnected = (member: ClusterMember): boolean => isActive(core, member, found, stamp);
    const isSettled = (member: ClusterMember): boolean => this.#isSettled(member, isConnected(member), stamp);
    if (method === "Cluster/MemberAdd") {
      const { peerUrls, isLearner } = request;
      const problem = checkCanAdd(core, isLearner, isSettled);
      if (problem !== null) return core.answer(caller, problem, stamp);
      const id = joiningId(peerUrls, Math.floor(stamp.wall / 1_000_000));
      const node = nodeAt(peerUrls[0] as string, id, core.config);
      const member = { ...create(m.Member, { id, peerUrls, isLearner }), node };
      return this.#propose(caller, method, { kind: "add", member }, stamp);
    }
    const problem = checkCanRemove(core, request.id, isConnected, isSettled);
    if (problem !== null) return core.answer(caller, problem, stamp);
    const member = this.#subjectOf(request.id);
    if (member === null) return core.answer(caller, core.state.membership.checkRemove(request.id) as EtcdError, stamp);
    this.#propose(caller, method, { kind: "remove", member }, stamp);
  }

  /**
   * The member that a change refers to. etcd proposes a change even for an unknown member, and rejects it on apply. In
   * engine version 8 an unknown member yields null.
   */
  #subjectOf(id: MemberId): ClusterMember | null {
    const core = this.#core;
    const known = core.state.membership.get(id);
    return known !== null || predates(RULES.rejectsChangeOnApply, core)
      ? known
      : { ...create(m.Member, { id }), node: nodeAt("", id, core.config) };
  }

  /** A peer found unreachable must stay connected for `SETTLED_AFTER` again. Outages between checks go unnoticed. */
  #isSettled({ id }: ClusterMember, isConnected: boolean, { mono }: Stamp): boolean {
    if (!isConnected) this.#startedAt.set(id, mono);
    const since = Math.max(this.#connectedAt ?? mono, this.#startedAt.get(id) ?? 0);
    return id === this.#core.ownId || mono - since > SETTLED_AFTER;
  }

  #promote(caller: Caller, id: MemberId, metadata: GrpcMetadata, stamp: Stamp): void {
    const core = this.#core;
    const { host, leader, state } = core;
    if (leader !== host.id) {
      const serial = core.nextSerial();
      if (!predates(RULES.usesForwarder, core)) {
        this.#promotions.set(serial, { caller, deadline: null, id, metadata, isAsked: true });
        return this.#forwarder.forward({ type: "promote-ask", serial, id, metadata }, stamp);
      }
      const deadline = stamp.awake + requestTimeout(core.config);
      this.#promotions.set(serial, { caller, deadline, id, metadata, isAsked: leader !== null });
      core.timers.requests = earlierTime(core.timers.requests, deadline);
      if (leader !== null) this.#askLeader(leader, serial, id, metadata);
      return;
    }
    const member = state.rules.promoteChecksMember ? state.membership.get(id) : this.#subjectOf(id);
    const invalid =
      member === null || predates(RULES.rejectsChangeOnApply, core) ? state.membership.checkPromote(id) : null;
    const problem = requireAdmin(core, metadata) ?? checkCanPromote(core, id) ?? invalid;
    if (problem !== null || member === null) return core.answer(caller, problem ?? etcdError("MemberNotFound"), stamp);
    this.#propose(caller, "Cluster/MemberPromote", { kind: "promote", member }, stamp);
  }

  #askLeader(leader: NodeId, serial: number, id: MemberId, metadata: GrpcMetadata): void {
    this.#core.host.send(leader, { type: "promote-ask", serial, id, metadata } satisfies MembersMessage);
  }

  #propose(caller: Caller, method: UnaryMethod, change: MemberChange, stamp: Stamp): void {
    this.#proposals.proposeConfChange(caller, method, confChangeOf(change), stamp);
  }

  #check({ kind, member }: MemberChange): EtcdError | null {
    const { membership } = this.#core.state;
    switch (kind) {
      case "add":
        return membership.checkAdd(member.id, member.peerUrls, member.isLearner);
      case "remove":
        return membership.checkRemove(member.id);
      case "promote":
        return membership.checkPromote(member.id);
      case "update":
        return membership.checkUpdate(member.id, member.peerUrls);
    }
  }

  #emitChange(index: number, change: MemberChanged, { id, node }: ClusterMember): void {
    this.#core.emit?.({ type: "etcd-member-changed", index, change, id, member: node });
  }

  #changeResponse({ kind, member }: MemberChange): object {
    const answer = { header: this.#core.memberHeader(), members: this.list() };
    return kind === "add" ? { ...answer, member: withoutNode(member) } : answer;
  }
}

function memberChangedEvent({ kind, member }: MemberChange): MemberChanged {
  switch (kind) {
    case "add":
      return member.isLearner ? "learner-added" : "added";
    case "promote":
      return "promoted";
    case "remove":
      return "removed";
    case "update":
      return "updated";
  }
}

/** Drops the simulator's node ID, which is not part of etcd's Member message. */
function withoutNode({ id, name, peerUrls, clientUrls, isLearner }: m.Member): m.Member {
  return { id, name, peerUrls, clientUrls, isLearner };
}
