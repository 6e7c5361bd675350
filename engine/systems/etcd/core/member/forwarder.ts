/**
 * Requests that only the leader can answer: lease renewals, time-to-live and promotions. They bypass Raft. A follower
 * posts them to the leader's peer port (etcd v3_server.go, leasehttp), and the connection decides how they fail:
 *
 * - A crashed leader resets the connection, so the request is retried and reaches the next leader.
 * - A paused or partitioned leader is silent. The request waits there until it times out, even after another member has
 *   been elected, and the lease may expire meanwhile.
 */
import type { Micros } from "../../../../base/units.ts";
import type { NodeId } from "../../../../raft/types.ts";
import type { ConnectionId, Stamp } from "../../../../bus/process.ts";
import { errorName, type EtcdError, etcdError } from "../api/errors.ts";
import { dialTimeout, forwardRetryInterval, requestTimeout } from "./config.ts";
import { isFailure, type MemberCore, earlierTime } from "./core.ts";
import type { EtcdPeerMessage } from "./peer-messages.ts";

type PeerRequest = Extract<EtcdPeerMessage, { readonly type: "lease-ask" | "promote-ask" }>;
type PeerReply = Exclude<EtcdPeerMessage, PeerRequest>;

interface Outgoing {
  readonly request: PeerRequest;
  readonly deadline: Micros;
  /** Returned in place of sending the request, once a leader is known. */
  readonly refusal: EtcdError | null;
  readonly state: "no-leader" | "backing-off" | "dialing" | "sent";
  /** Null unless the request is dialing or has been sent to another member. */
  readonly connection: ConnectionId | null;
  /** The time of the next attempt. Null while waiting for a reply. */
  readonly retryAt: Micros | null;
}

export type ForwarderCheckpoint = ReturnType<Forwarder["checkpoint"]>;

export class Forwarder {
  readonly #core: MemberCore;
  readonly #deliver: (from: NodeId, message: EtcdPeerMessage, stamp: Stamp) => void;
  /** Requests in progress, keyed by serial. */
  #outgoing = new Map<number, Outgoing>();
  /** Connections that this member opened. Each carries one request at a time, and is kept for the next. */
  #pool = new Map<ConnectionId, { readonly to: NodeId; readonly serial: number | null }>();
  /** On the leader: the connection for each reply, keyed by `requestKey`. */
  #incoming = new Map<string, ConnectionId>();

  /** @param deliver receives the requests of other members, and the replies to this member's own */
  constructor(core: MemberCore, deliver: (from: NodeId, message: EtcdPeerMessage, stamp: Stamp) => void) {
    this.#core = core;
    this.#deliver = deliver;
  }

  /** Sends a request to the leader and delivers exactly one reply. The serial comes from `MemberCore.nextSerial`. */
  forward(request: PeerRequest, stamp: Stamp, refusal: EtcdError | null = null): void {
    const deadline = stamp.awake + requestTimeout(this.#core.config);
    this.#attempt({ request, deadline, refusal, state: "backing-off", connection: null, retryAt: null }, stamp);
  }

  /** HTTP/1 cancels a request by closing its connection. */
  cancel(serial: number): void {
    const connection = this.#outgoing.get(serial)?.connection ?? null;
    this.#outgoing.delete(serial);
    if (connection !== null && this.#pool.delete(connection)) this.#core.host.close(connection);
  }

  reply(to: NodeId, reply: PeerReply, stamp: Stamp): void {
    const { host } = this.#core;
    if (to === host.id) return this.#onReply(reply, stamp);
    const key = requestKey(to, reply.serial);
    const connection = this.#incoming.get(key);
    this.#incoming.delete(key);
    if (connection !== undefined) host.transmit(connection, reply);
  }

  /** @param from the peer that opened the connection; meaningful only for incoming connections */
  onData(connection: ConnectionId, from: NodeId, message: EtcdPeerMessage, stamp: Stamp): void {
    if (message.type === "lease-ask" || message.type === "promote-ask") {
      this.#incoming.set(requestKey(from, message.serial), connection);
      return this.#deliver(from, message, stamp);
    }
    const pooled = this.#pool.get(connection);
    if (pooled === undefined) return;
    this.#pool.set(connection, { to: pooled.to, serial: null });
    this.#onReply(message, stamp);
  }

  onConnect(connection: ConnectionId): void {
    const outgoing = this.#outgoingOn(connection);
    if (outgoing?.state === "dialing") this.#send(outgoing, connection);
  }

  onClose(connection: ConnectionId, stamp: Stamp): void {
    const outgoing = this.#outgoingOn(connection);
    this.#pool.delete(connection);
    for (const [key, each] of this.#incoming) if (each === connection) this.#incoming.delete(key);
    if (outgoing !== undefined) this.#backOff(outgoing, stamp);
  }

  onTimer(stamp: Stamp): void {
    for (const serial of Array.from(this.#outgoing.keys())) {
      const outgoing = this.#outgoing.get(serial);
      if (outgoing === undefined) continue;
      const { deadline, retryAt, state } = outgoing;
      if (deadline <= stamp.awake)
        this.#fail(outgoing, etcdError(state === "no-leader" ? "NoLeader" : "Timeout"), stamp);
      else if (retryAt === null || retryAt > stamp.awake) this.#trackOutgoing(outgoing);
      else {
        this.cancel(serial);
        this.#attempt(outgoing, stamp);
      }
    }
  }

  checkpoint() {
    return { outgoing: [...this.#outgoing], pool: [...this.#pool], incoming: [...this.#incoming] };
  }

  resume({ outgoing, pool, incoming }: ForwarderCheckpoint): void {
    [this.#outgoing, this.#pool, this.#incoming] = [new Map(outgoing), new Map(pool), new Map(incoming)];
  }

  #attempt(outgoing: Outgoing, stamp: Stamp): void {
    const { host, leader, config } = this.#core;
    const { request, refusal } = outgoing;
    // etcd's waitLeader polls; it is not notified of an election.
    if (leader === null)
      return this.#trackOutgoing({
        ...outgoing,
        state: "no-leader",
        connection: null,
        retryAt: stamp.awake + config.electionTimeout,
      });
    if (refusal !== null) return this.#fail(outgoing, refusal, stamp);
    if (leader === host.id) {
      this.#trackOutgoing({ ...outgoing, state: "sent", connection: null, retryAt: null });
      return this.#deliver(leader, request, stamp);
    }
    const [idle] = [...this.#pool].find(([, { to, serial }]) => to === leader && serial === null) ?? [];
    const connection = idle ?? this.#core.dial(leader);
    this.#pool.set(connection, { to: leader, serial: request.serial });
    if (idle !== undefined) return this.#send(outgoing, idle);
    this.#trackOutgoing({ ...outgoing, state: "dialing", connection, retryAt: stamp.awake + dialTimeout(config) });
  }

  #send(outgoing: Outgoing, connection: ConnectionId): void {
    this.#trackOutgoing({ ...outgoing, state: "sent", connection, retryAt: null });
    this.#core.host.transmit(connection, outgoing.request);
  }

  #onReply(reply: PeerReply, stamp: Stamp): void {
    const outgoing = this.#outgoing.get(reply.serial);
    if (outgoing === undefined) return;
    if (isNotLeader(reply)) return this.#backOff(outgoing, stamp);
    this.#outgoing.delete(reply.serial);
    this.#deliver(this.#core.host.id, reply, stamp);
  }

  #backOff(outgoing: Outgoing, { awake }: Stamp): void {
    const retryAt = awake + forwardRetryInterval(this.#core.config);
    this.#trackOutgoing({ ...outgoing, state: "backing-off", connection: null, retryAt });
  }

  #fail({ request: { type, serial } }: Outgoing, error: EtcdError, stamp: Stamp): void {
    this.cancel(serial);
    const reply: PeerReply =
      type === "lease-ask"
        ? { type: "lease-reply", serial, reply: { type: "failed", error } }
        : { type: "promote-reply", serial, response: error };
    this.#deliver(this.#core.host.id, reply, stamp);
  }

  #trackOutgoing(outgoing: Outgoing): void {
    const { timers } = this.#core;
    this.#outgoing.set(outgoing.request.serial, outgoing);
    timers.forwards = earlierTime(timers.forwards, earlierTime(outgoing.deadline, outgoing.retryAt));
  }

  #outgoingOn(connection: ConnectionId): Outgoing | undefined {
    const serial = this.#pool.get(connection)?.serial ?? null;
    return serial === null ? undefined : this.#outgoing.get(serial);
  }
}

function requestKey(from: NodeId, serial: number): string {
  return `${from}/${serial}`;
}

function isNotLeader(reply: PeerReply): boolean {
  if (reply.type === "lease-reply") return reply.reply === null;
  return isFailure(reply.response) && errorName(reply.response) === "NotLeader";
}
