/**
 * Lease RPCs that bypass the log: LeaseKeepAlive, LeaseTimeToLive and LeaseLeases. The leader answers the first two
 * (`leases.ts`).
 */
import { mixString } from "../../../../base/hash.ts";
import { predates } from "../../../../bus/engine-rules.ts";
import type { Stamp } from "../../../../bus/process.ts";
import { CODES, type EtcdError } from "../api/errors.ts";
import { id64, type LeaseId } from "../api/ids.ts";
import * as m from "../api/messages.ts";
import type { GrpcMetadata } from "../api/methods.ts";
import { create } from "../api/proto.ts";
import { RULES } from "../engine-rules.ts";
import type { CallId } from "../events.ts";
import { requestTimeout } from "./config.ts";
import { type Caller, isFailure, type IsGone, type MemberCore, nameOf } from "./core.ts";
import { checkAccess } from "./guards.ts";
import type { LeaseService } from "./leases.ts";
import type { LeaseQuestion, LeaseReply } from "./peer-messages.ts";
import type { Reads } from "./reads.ts";

/** A renewal that has arrived on a stream whose previous renewal is still unanswered. */
interface Queued {
  readonly caller: Caller;
  readonly metadata: GrpcMetadata;
  readonly question: LeaseQuestion;
}

export interface LeaseCallsCheckpoint {
  readonly queues: readonly (readonly [CallId | null, readonly Queued[]])[];
  readonly questions: readonly (readonly [number, Caller])[];
}

const NOT_PRIMARY: EtcdError = { code: CODES.Unknown, message: "not a primary lessor" };

export class LeaseCalls {
  readonly #core: MemberCore;
  readonly #leases: LeaseService;
  readonly #reads: Reads;
  /** Sends one response on a stream. */
  readonly #message: (caller: Caller, response: object) => void;
  /** Callers waiting for the leader (keep-alive streams and TimeToLive calls), keyed by `LeaseService`'s serial. */
  readonly #questions = new Map<number, Caller>();
  /** Renewals queued per stream while it waits for the leader or a read. etcd handles a stream's renewals one at a time. */
  readonly #queues = new Map<CallId | null, Queued[]>();

  constructor(
    core: MemberCore,
    leases: LeaseService,
    reads: Reads,
    message: (caller: Caller, response: object) => void,
  ) {
    this.#core = core;
    this.#leases = leases;
    this.#reads = reads;
    this.#message = message;
  }

  /**
   * A new lease ID. As in etcd it is positive, has sixteen hexadecimal digits, and increases within an incarnation: a
   * prefix for the member and its incarnation, then a counter (etcd pkg/idutil).
   */
  newLease(): LeaseId {
    const serial = this.#core.nextSerial();
    const { id, incarnation } = this.#core.host;
    const mark = 0x1000 + ((mixString(4, id) >>> 0) % 0x7000);
    return id64(mark * 0x10000 + (incarnation & 0xffff), serial >>> 0) as LeaseId;
  }

  /** Handles a renewal from a keep-alive stream, or a TimeToLive call. */
  ask(caller: Caller, metadata: GrpcMetadata, question: LeaseQuestion, stamp: Stamp): void {
    const queue = this.#queues.get(nameOf(caller));
    if (queue === undefined) this.#askInOrder([{ caller, metadata, question }], stamp);
    else queue.push({ caller, metadata, question });
  }

  onReply(serial: number, reply: LeaseReply, stamp: Stamp): void {
    const caller = this.#questions.get(serial);
    this.#questions.delete(serial);
    if (caller === undefined) return;
    const queue = this.#queues.get(nameOf(caller)) ?? [];
    this.#queues.delete(nameOf(caller));
    this.#reply(caller, reply, stamp);
    if (reply.type !== "failed") this.#askInOrder(queue, stamp);
  }

  /** The read that a renewal waited for has ended. Without leadership the stream fails, so the client can go elsewhere. */
  onConfirmed(caller: Caller, problem: EtcdError | null, stamp: Stamp): void {
    const core = this.#core;
    const [first, ...rest] = this.#queues.get(nameOf(caller)) ?? [];
    this.#queues.delete(nameOf(caller));
    if (first === undefined) return;
    if (problem !== null || core.leader !== core.host.id) core.answer(caller, NOT_PRIMARY, stamp);
    else if (this.#askLeader(first, rest, stamp)) this.#askInOrder(rest, stamp);
  }

  list(caller: Caller, metadata: GrpcMetadata, stamp: Stamp): void {
    const { lessor, rules } = this.#core.state;
    const refused = rules.anonymousRefused ? this.#checkReadPermission(metadata, lessor.ids()) : null;
    if (refused !== null) return this.#core.answer(caller, refused, stamp);
    const leases = lessor.ids().map((id) => create(m.LeaseStatus, { id }));
    this.#core.answer(caller, create(m.LeaseLeasesResponse, { leases }), stamp);
  }

  drop(isGone: IsGone): void {
    for (const [serial, caller] of this.#questions) {
      if (!isGone(caller)) continue;
      this.#questions.delete(serial);
      this.#queues.delete(nameOf(caller));
      this.#leases.forget(serial);
    }
    for (const [name, [first]] of this.#queues)
      if (first !== undefined && isGone(first.caller)) this.#queues.delete(name);
  }

  checkpoint(): LeaseCallsCheckpoint {
    return { questions: [...this.#questions], queues: Array.from(this.#queues, ([id, queue]) => [id, [...queue]]) };
  }

  resume({ questions, queues }: LeaseCallsCheckpoint): void {
    for (const [serial, caller] of questions) this.#questions.set(serial, caller);
    for (const [id, queue] of queues) this.#queues.set(id, [...queue]);
  }

  /** Answers one caller's requests in order, stopping at the first that fails or must wait. */
  #askInOrder(queue: Queued[], stamp: Stamp): void {
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
      const { caller, question } = next;
      // A follower's request is renewed without this check, so only the leader's own clients wait for its disk.
      if (question.type === "renew" && this.#leases.isInDoubt) {
        this.#queues.set(nameOf(caller), [next, ...queue]);
        return this.#reads.add({ caller, deadline: stamp.awake + requestTimeout(this.#core.config) }, stamp);
      }
      if (!this.#askLeader(next, queue, stamp)) return;
    }
  }

  /** @returns whether the request has succeeded at once. If it waits, so does the `rest` of its stream */
  #askLeader({ caller, metadata, question }: Queued, rest: Queued[], stamp: Stamp): boolean {
    const core = this.#core;
    const isStream = question.type === "renew" && !predates(RULES.usesForwarder, core);
    const refused = this.#checkPermission(metadata, question);
    // etcd checks a renewal's permissions only once it knows a leader.
    if (refused !== null && !(isStream && core.leader === null)) {
      core.answer(caller, refused, stamp);
      return false;
    }
    const reply = this.#leases.ask(question, stamp, refused);
    if (typeof reply !== "number") {
      this.#reply(caller, reply, stamp);
      return true;
    }
    this.#questions.set(reply, caller);
    if (isStream) this.#queues.set(nameOf(caller), rest);
    return false;
  }

  /** Renewing a lease needs write permission for its keys, and listing them needs read permission. */
  #checkPermission(metadata: GrpcMetadata, question: LeaseQuestion): EtcdError | null {
    const { auth, rules } = this.#core.state;
    if (question.type === "time-to-live")
      return question.request.keys && rules.leaseKeysGuarded
        ? this.#checkReadPermission(metadata, [question.request.id])
        : null;
    const refused = checkAccess(this.#core, "Lease/LeaseKeepAlive", metadata, {});
    if (refused !== null || !rules.anonymousRefused) return refused;
    const info = auth.infoOf(metadata.token);
    return info !== null && isFailure(info) ? info : auth.checkLease(info, question.lease, "WRITE");
  }

  #checkReadPermission({ token }: GrpcMetadata, leases: readonly LeaseId[]): EtcdError | null {
    const { auth } = this.#core.state;
    const info = auth.infoOf(token);
    if (info !== null && isFailure(info)) return info;
    for (const lease of leases) {
      const problem = auth.checkLease(info, lease, "READ");
      if (problem !== null) return problem;
    }
    return null;
  }

  /** An error ends a keep-alive stream; an unknown lease does not. */
  #reply(caller: Caller, reply: LeaseReply, stamp: Stamp): void {
    switch (reply.type) {
      case "renewed":
        return this.#message(caller, create(m.LeaseKeepAliveResponse, { id: reply.lease, ttl: reply.ttl }));
      case "time-to-live":
        return this.#core.answer(caller, reply.response, stamp);
      case "failed":
        return this.#core.answer(caller, reply.error, stamp);
    }
  }
}
