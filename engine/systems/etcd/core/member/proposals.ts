/**
 * Proposes requests to Raft and tracks their callers and timeouts (etcd's processInternalRaftRequestOnce). A proposal
 * that timed out may still be applied.
 */
import type { Micros } from "../../../../base/units.ts";
import type { ConfChange } from "../../../../raft/conf-change.ts";
import type { Reason } from "../../../../raft/events.ts";
import type { ServiceTicket } from "../../../../replica/service.ts";
import { predates } from "../../../../bus/engine-rules.ts";
import type { Stamp } from "../../../../bus/process.ts";
import { CODES, type EtcdError, etcdError } from "../api/errors.ts";
import * as m from "../api/messages.ts";
import type { GrpcMetadata, UnaryMethod } from "../api/methods.ts";
import { create, encodeGiven } from "../api/proto.ts";
import type { AuthInfo } from "../auth/auth-store.ts";
import { RULES } from "../engine-rules.ts";
import { requestTimeout } from "./config.ts";
import { type Caller, isFailure, type IsGone, type MemberCore, nameOf, NOBODY, earlierTime } from "./core.ts";
import { PROPOSED, withHeader } from "./requests.ts";
import { withoutHeader } from "./responses.ts";

/**
 * New proposals are refused while more than this many entries are committed but not applied (etcd's
 * maxGapBetweenApplyAndCommitIndex).
 */
const APPLY_GAP_MAX = 5_000;
const LOST_PROPOSAL: EtcdError = { code: CODES.Unknown, message: "raft proposal dropped" };
const NO_SPACE = etcdError("NoSpace").message;
const isFull = (response: object | EtcdError): response is EtcdError =>
  isFailure(response) && response.message === NO_SPACE;

/** `publish`: the member's attributes; `checkpoint`: remaining lease TTLs; `version`: the cluster version. */
type ProposedMethod = UnaryMethod | "publish" | "checkpoint" | "version";

/** A proposal that has not been applied yet. */
interface Pending {
  readonly caller: Caller;
  readonly startedAt: Micros;
  /** Null: no timeout; the proposal waits until its caller cancels. */
  readonly deadline: Micros | null;
  /** Returned instead of the result, when this proposal raises an alarm for a rejected request. */
  readonly instead: EtcdError | null;
  readonly method: ProposedMethod;
}

/** A proposal held until a leader is known. */
interface Held {
  readonly proposal: Uint8Array | ConfChange;
  readonly pending: Pending;
}

export interface ProposalsCheckpoint {
  readonly pending: readonly (readonly [ServiceTicket, Pending])[];
  readonly held: readonly Held[];
}

export class Proposals {
  readonly #core: MemberCore;
  readonly #pending = new Map<ServiceTicket, Pending>();
  #held: Held[] = [];

  constructor(core: MemberCore) {
    this.#core = core;
  }

  /** Proposes an RPC's request unchanged. */
  call(caller: Caller, method: UnaryMethod, metadata: GrpcMetadata, body: object, stamp: Stamp): void {
    const field = PROPOSED[method];
    if (field === undefined) {
      const message = `unknown method ${method.slice(method.indexOf("/") + 1)}`;
      return this.#core.answer(caller, { code: CODES.Unimplemented, message }, stamp);
    }
    const info = caller.type === "nobody" ? this.#rootAuthInfo() : this.#core.state.auth.infoOf(metadata.token);
    if (info !== null && isFailure(info)) return this.#core.answer(caller, info, stamp);
    this.propose(caller, method, { [field]: body }, info, stamp);
  }

  propose(
    caller: Caller,
    method: ProposedMethod,
    given: Partial<m.InternalRaftRequest>,
    info: AuthInfo | null,
    stamp: Stamp,
    instead: EtcdError | null = null,
  ): void {
    const core = this.#core;
    const { commit, applied } = core.host;
    // etcd retries a refused publication at once, so the member must not drop it here.
    const mayRefuse = method !== "publish" || predates(RULES.publishesAtEveryStart, core);
    if (mayRefuse && commit - applied.index > APPLY_GAP_MAX)
      return core.answer(caller, etcdError("TooManyRequests"), stamp);
    const request = withHeader(given, core.host, core.nextSerial(), info);
    const full = method !== "publish" && !core.state.hasRoom(request);
    if (full) return this.#raiseNoSpace(caller, etcdError("NoSpace"), stamp);
    const command = encodeGiven(m.InternalRaftRequest, request);
    if (command.length > core.config.maxRequestBytes) return core.answer(caller, etcdError("RequestTooLarge"), stamp);
    const pending = this.#pendingFor(caller, method, stamp, instead);
    if (core.leader === null) this.#held.push({ proposal: command.slice(), pending });
    else this.#toLog(command, pending);
  }

  /** etcd sets no timeout for a membership change (configure): it waits until the caller cancels. */
  proposeConfChange(caller: Caller, method: UnaryMethod, change: ConfChange, { awake }: Stamp): void {
    const pending: Pending = { caller, method, startedAt: awake, deadline: null, instead: null };
    if (this.#core.leader === null) this.#held.push({ proposal: change, pending });
    else this.#toLog(change, pending);
  }

  isUnderWay(method: ProposedMethod): boolean {
    for (const pending of this.#pending.values()) if (pending.method === method) return true;
    return false;
  }

  /** Answers the caller once an entry that this member proposed has been applied. */
  onApplied(ticket: ServiceTicket, response: object | EtcdError, stamp: Stamp): void {
    const core = this.#core;
    const pending = this.#pending.get(ticket);
    if (pending === undefined) return;
    this.#pending.delete(ticket);
    const { caller, instead } = pending;
    if (instead !== null) return core.answer(caller, instead, stamp);
    if (pending.method === "Maintenance/Alarm" && !core.state.rules.alarmHeader)
      return core.answer(caller, withoutHeader(response), stamp);
    if (isFull(response) && !core.state.hasAlarm("NOSPACE")) return this.#raiseNoSpace(caller, response, stamp);
    core.answer(caller, response, stamp);
  }

  /** Every member raises NOSPACE for its own backend, whichever member proposed the entry. */
  onForeignApplied(response: object | EtcdError, stamp: Stamp): void {
    if (isFull(response)) this.#raiseNoSpace(NOBODY, response, stamp);
  }

  /** Raft dropped the proposal. A membership change is not retried: the client gets the error. */
  onDropped(ticket: ServiceTicket, why: Reason, stamp: Stamp): void {
    const pending = this.#pending.get(ticket);
    if (pending === undefined) return;
    this.#pending.delete(ticket);
    if (pending.method === "publish") return;
    this.#core.answer(pending.caller, why.rule === "no-leader" ? etcdError("NoLeader") : LOST_PROPOSAL, stamp);
  }

  /** Proposes the requests that were waiting for a leader. */
  onLeaderKnown(): void {
    const held = this.#held;
    this.#held = [];
    for (const { proposal, pending } of held) this.#toLog(proposal, pending);
  }

  /** Forgets callers that are gone. Entries already proposed are still applied. */
  drop(isGone: IsGone): void {
    for (const [ticket, pending] of this.#pending)
      if (isGone(pending.caller)) this.#pending.set(ticket, { ...pending, caller: NOBODY });
    this.#held = this.#held.filter(({ pending }) => !isGone(pending.caller));
  }

  /** Fails the proposals that have timed out. */
  expire(stamp: Stamp): void {
    const now = stamp.awake;
    const isLate = ({ deadline }: Pending): boolean => deadline !== null && deadline <= now;
    const late: Pending[] = [];
    for (const [ticket, pending] of this.#pending) {
      if (!isLate(pending)) continue;
      this.#pending.delete(ticket);
      late.push(pending);
    }
    const unproposed = this.#held.filter(({ pending }) => isLate(pending));
    this.#held = this.#held.filter(({ pending }) => !isLate(pending));
    for (const { caller, method, startedAt } of late)
      this.#core.answer(caller, this.#withReleaseErrorCode(method, this.#timeoutError(startedAt)), stamp);
    for (const { pending } of unproposed) this.#core.answer(pending.caller, this.#noLeaderTimeoutError(), stamp);
  }

  nextDeadline(): Micros | null {
    let next: Micros | null = null;
    for (const { deadline } of this.#pending.values()) next = earlierTime(next, deadline);
    for (const { pending } of this.#held) next = earlierTime(next, pending.deadline);
    return next;
  }

  checkpoint(): ProposalsCheckpoint {
    return { pending: [...this.#pending], held: [...this.#held] };
  }

  resume({ pending, held }: ProposalsCheckpoint): void {
    for (const [ticket, each] of pending) this.#pending.set(ticket, each);
    this.#held = [...held];
  }

  // ── internals ──

  #pendingFor(caller: Caller, method: ProposedMethod, { awake }: Stamp, instead: EtcdError | null): Pending {
    const { timers, config } = this.#core;
    const deadline = awake + requestTimeout(config);
    timers.requests ??= deadline;
    return { caller, method, startedAt: awake, deadline, instead };
  }

  #toLog(proposal: Uint8Array | ConfChange, pending: Pending): void {
    const { host, emit, leader } = this.#core;
    const isCommand = proposal instanceof Uint8Array;
    const ticket = isCommand ? host.propose(proposal) : host.proposeConfChange(proposal);
    this.#pending.set(ticket, pending);
    if (!isCommand) return;
    const call = nameOf(pending.caller);
    if (call !== null && emit !== null)
      emit({ type: "etcd-proposed", call, key: host.keyOf(ticket), forwarded: leader !== host.id });
  }

  /** Commits the alarm before returning the error to the caller. */
  #raiseNoSpace(caller: Caller, error: EtcdError, stamp: Stamp): void {
    const { state, ownId } = this.#core;
    if (state.hasAlarm("NOSPACE")) return this.#core.answer(caller, error, stamp);
    const alarm = create(m.AlarmRequest, { action: "ACTIVATE", memberId: ownId, alarm: "NOSPACE" });
    this.propose(caller, "Maintenance/Alarm", { alarm }, this.#rootAuthInfo(), stamp, error);
  }

  /** The member's own proposals run as root. */
  #rootAuthInfo(): AuthInfo | null {
    const { auth } = this.#core.state;
    return auth.enabled ? { username: "root", revision: auth.revision } : null;
  }

  #withReleaseErrorCode(method: ProposedMethod, error: EtcdError): EtcdError {
    const isRaw = method === "Maintenance/Alarm" && !this.#core.state.rules.alarmErrorsCoded;
    return isRaw && !predates(RULES.hasRawAlarmErrors, this.#core) ? { ...error, code: CODES.Unknown } : error;
  }

  /** There was no leader for the whole timeout, so the context's error is returned. */
  #noLeaderTimeoutError(): EtcdError {
    const code = this.#core.state.rules.deadlineCoded ? CODES.DeadlineExceeded : CODES.Unknown;
    return { code, message: "context deadline exceeded" };
  }

  /** etcd's parseProposeCtxErr. Only the member that won the election blames the previous leader. */
  #timeoutError(startedAt: Micros): EtcdError {
    const { host, leader, leaderSince, electedAt, config } = this.#core;
    const since = predates(RULES.blamesOnlyAsWinner, this.#core) ? leaderSince : electedAt;
    if (since !== null && startedAt < since && startedAt > since - 2 * config.electionTimeout)
      return etcdError("TimeoutDueToLeaderFail");
    if (leader === host.id) {
      const voters = host.progress().filter(({ progress }) => !progress.learner);
      const active = voters.filter(({ id, progress }) => id === host.id || progress.active).length;
      if (active * 2 <= voters.length) return etcdError("TimeoutDueToConnectionLost");
    }
    return etcdError("Timeout");
  }
}
