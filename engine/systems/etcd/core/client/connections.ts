/**
 * A client's connections to the members, and the balancer that picks one for each call (gRPC's round_robin and
 * pick_first). Connections are opened on demand and reopened with back-off.
 */
import type { Rng } from "../../../../base/rng.ts";
import type { Micros } from "../../../../base/units.ts";
import type { ProcessId } from "../../../../bus/command.ts";
import { predates } from "../../../../bus/engine-rules.ts";
import type { ConnectionId, Env, Out } from "../../../../bus/process.ts";
import type { EtcdError } from "../api/errors.ts";
import type { ClientFrame } from "../api/methods.ts";
import { RULES } from "../engine-rules.ts";
import type { EtcdClientConfig } from "./config.ts";
import type { ChannelEvent, ConnectionLoss } from "./events.ts";
import { CONNECTION_LOST, PING_UNANSWERED } from "./policy.ts";

interface Connection {
  readonly member: ProcessId;
  /** `idle`: not requested yet. `back-off`: waiting to reconnect after a failure. `draining`: takes no new calls. */
  readonly state: "idle" | "opening" | "ready" | "draining" | "back-off";
  readonly id: ConnectionId | null;
  /** When the dial times out, or the back-off ends. */
  readonly until: Micros | null;
  /** Failed connection attempts since the connection was last ready. */
  readonly failures: number;
  /** When the last frame arrived from the member. */
  lastReceivedAt: Micros;
  /** When the unanswered ping was sent, if there is one. */
  pingedAt: Micros | null;
}

interface State {
  incarnation: number;
  /** The total number of connections opened. */
  opened: number;
  /** The balancer's position in the endpoint list. */
  turn: number;
  members: Map<ProcessId, Connection>;
}

export type ConnectionsCheckpoint = Readonly<State>;

/** The channel that uses these connections. */
interface Owner {
  now(): Micros;
  rng(): Rng;
  /** Whether any calls are in flight to the member. */
  isUsed(member: ProcessId): boolean;
  onReadyChange(member: ProcessId, ready: boolean): void;
  /** Calls sent to this member will get no response. */
  onConnectionLost(member: ProcessId, error: EtcdError): void;
}

export class Connections {
  readonly #config: EtcdClientConfig;
  readonly #env: Env;
  readonly #out: Out;
  readonly #emit: ((event: ChannelEvent) => void) | null;
  readonly #owner: Owner;
  #state: State = { incarnation: 0, opened: 0, turn: 0, members: new Map() };

  constructor(config: EtcdClientConfig, env: Env, owner: Owner) {
    this.#config = config;
    this.#env = env;
    this.#out = env.out;
    this.#emit = env.out.emit;
    this.#owner = owner;
  }

  boot(incarnation: number): void {
    this.#state.incarnation = incarnation;
  }

  checkpoint(): ConnectionsCheckpoint {
    return copyOf(this.#state);
  }

  restore(saved: ConnectionsCheckpoint): void {
    this.#state = copyOf(saved);
  }

  // ── picking a member ──

  /** Picks a connected member for a call. If there is none, starts connecting and returns null. */
  pick(endpoint: ProcessId | null): ProcessId | null {
    if (endpoint !== null) {
      const connection = this.#connection(endpoint);
      if (connection.state === "idle") this.#open(connection);
      return connection.state === "ready" ? endpoint : null;
    }
    return this.#config.balance === "round-robin" ? this.#pickRoundRobin() : this.#pickFirst();
  }

  /** The current connection to a member, or null. */
  to(member: ProcessId): ConnectionId | null {
    return this.#state.members.get(member)?.id ?? null;
  }

  #pickRoundRobin(): ProcessId | null {
    const { endpoints } = this.#config;
    const state = this.#state;
    for (const member of endpoints) {
      const connection = this.#connection(member);
      if (connection.state === "idle") this.#open(connection);
    }
    for (let i = 0; i < endpoints.length; i += 1) {
      const connection = this.#at(state.turn + i);
      if (connection.state !== "ready") continue;
      state.turn = (state.turn + i + 1) % endpoints.length;
      return connection.member;
    }
    return null;
  }

  #pickFirst(): ProcessId | null {
    const { endpoints } = this.#config;
    const state = this.#state;
    let first: Connection | null = null;
    for (let i = 0; i < endpoints.length; i += 1) {
      const connection = this.#at(state.turn + i);
      if (connection.state === "ready") return connection.member;
      if (connection.state === "opening") return null;
      if (connection.state === "idle") first ??= connection;
    }
    if (first !== null) this.#open(first);
    return null;
  }

  #at(turn: number): Connection {
    const { endpoints } = this.#config;
    return this.#connection(endpoints[turn % endpoints.length] as ProcessId);
  }

  #connection(member: ProcessId): Connection {
    return this.#state.members.get(member) ?? idle(member);
  }

  #open(connection: Connection): void {
    const state = this.#state;
    const { member } = connection;
    const until = this.#owner.now() + this.#config.dialTimeout;
    state.opened += 1;
    const id = `${this.#env.id}/${state.incarnation}/${state.opened}`;
    state.members.set(member, { ...connection, state: "opening", id, until });
    this.#out.open(id, member);
    this.#emit?.({ type: "connection-opening", member });
  }

  // ── connection events ──

  /** The member's kernel accepted the connection. gRPC sends no call before the server's first frame (`onReady`). */
  onConnect(id: ConnectionId): void {
    if (predates(RULES.sendsFirstFrame, this.#env)) this.onReady(id);
  }

  onReady(id: ConnectionId): void {
    const connection = this.#byId(id);
    if (connection?.state !== "opening") return;
    const { member } = connection;
    this.#state.members.set(member, { ...idle(member), state: "ready", id, lastReceivedAt: this.#owner.now() });
    if (this.#config.balance === "pick-first") this.#state.turn = Math.max(0, this.#config.endpoints.indexOf(member));
    this.#emit?.({ type: "connection-ready", member });
    this.#owner.onReadyChange(member, true);
  }

  onGoAway(id: ConnectionId): void {
    const connection = this.#byId(id);
    if (connection?.state !== "ready") return;
    this.#state.members.set(connection.member, { ...connection, state: "draining" });
    this.#owner.onReadyChange(connection.member, false);
  }

  /** Closes each draining connection whose last call has ended, which lets its member stop. */
  closeDrained(): void {
    for (const connection of this.#state.members.values())
      if (connection.state === "draining" && !this.#owner.isUsed(connection.member))
        this.#drop(connection, "closed", CONNECTION_LOST);
  }

  /** Records activity on a connection. Returns its member, or null if the connection has been dropped. */
  recordActivity(id: ConnectionId): ProcessId | null {
    const connection = this.#byId(id);
    if (connection === null) return null;
    connection.lastReceivedAt = this.#owner.now();
    connection.pingedAt = null;
    return connection.member;
  }

  onClose(id: ConnectionId, reset: boolean): void {
    const connection = this.#byId(id);
    if (connection === null) return;
    this.#onConnectionLost(
      connection,
      connection.state === "opening" ? "refused" : reset ? "reset" : "closed",
      CONNECTION_LOST,
    );
  }

  #byId(id: ConnectionId): Connection | null {
    for (const connection of this.#state.members.values()) if (connection.id === id) return connection;
    return null;
  }

  #onConnectionLost(connection: Connection, why: ConnectionLoss, error: EtcdError): void {
    const { member } = connection;
    const wasReady = connection.state === "ready";
    const failures = wasReady ? 0 : connection.failures + 1;
    // A connection that was ready is reopened at once; a failed attempt is retried after a back-off.
    const retryIn = wasReady ? 0 : backOff(failures, this.#config, this.#owner.rng());
    const until = wasReady ? null : this.#owner.now() + retryIn;
    const state = wasReady ? "idle" : "back-off";
    this.#state.members.set(member, { ...idle(member), state, failures, until });
    if (this.#config.balance === "pick-first" && this.#at(this.#state.turn).member === member)
      this.#state.turn = (this.#state.turn + 1) % this.#config.endpoints.length;
    this.#emit?.({ type: "connection-lost", member, why, retryIn });
    if (wasReady) this.#owner.onReadyChange(member, false);
    this.#owner.onConnectionLost(member, error);
  }

  // ── time ──

  /** The next time that `tick` must run; Infinity if no timer is set. */
  nextAt(): Micros {
    let at = Number.POSITIVE_INFINITY;
    for (const connection of this.#state.members.values())
      at = Math.min(at, connection.until ?? at, this.#pingDue(connection) ?? at);
    return at;
  }

  tick(): void {
    for (const connection of this.#state.members.values()) this.#tick(connection);
  }

  #tick(connection: Connection): void {
    const { member, state, until, id } = connection;
    const now = this.#owner.now();
    if (until !== null && until <= now) {
      if (state === "opening") return this.#drop(connection, "dial-timeout", CONNECTION_LOST);
      this.#state.members.set(member, { ...connection, state: "idle", until: null });
      return;
    }
    const due = this.#pingDue(connection);
    if (due === null || due > now || id === null) return;
    if (connection.pingedAt !== null) return this.#drop(connection, "ping-unanswered", PING_UNANSWERED);
    this.#out.transmit(id, { type: "ping" } satisfies ClientFrame);
    this.#state.members.set(member, { ...connection, pingedAt: now });
  }

  #drop(connection: Connection, why: ConnectionLoss, error: EtcdError): void {
    if (connection.id !== null) this.#out.close(connection.id);
    this.#onConnectionLost(connection, why, error);
  }

  /**
   * When the next ping is due or the current one times out; null if pings are off. Only a connection with active calls
   * is pinged (gRPC, without PermitWithoutStream).
   */
  #pingDue({ state, member, lastReceivedAt, pingedAt }: Connection): Micros | null {
    const { keepAlive } = this.#config;
    if (keepAlive === null || state !== "ready" || !this.#owner.isUsed(member)) return null;
    return pingedAt === null ? lastReceivedAt + keepAlive.time : pingedAt + keepAlive.timeout;
  }
}

function idle(member: ProcessId): Connection {
  return { member, state: "idle", id: null, until: null, failures: 0, lastReceivedAt: 0, pingedAt: null };
}

/** gRPC's connection back-off: 1.6 times longer after each failure, with ±20% jitter. */
function backOff(failures: number, { backOffMin, backOffMax }: EtcdClientConfig, rng: Rng): Micros {
  let span = backOffMin;
  for (let i = 1; i < failures && span < backOffMax; i += 1) span = Math.floor((span * 8) / 5);
  span = Math.min(span, backOffMax);
  const jitter = Math.floor(span / 5);
  return rng.between(span - jitter, span + jitter);
}

/** Copies each connection, because the hot path mutates connections in place. */
function copyOf(state: Readonly<State>): State {
  return { ...state, members: new Map(Array.from(state.members, ([member, one]) => [member, { ...one }])) };
}
