/**
 * A client's unary calls and streams, with retries, deadlines and auth tokens. It models gRPC's channel and clientv3's
 * interceptors (client/v3/client.go, retry_interceptor.go). Load balancing is in `connections.ts`. A call's states:
 *
 *     waiting    for a ready connection or a token; not sent yet
 *     back-off   an attempt failed and will be retried after a delay
 *     sent       if the connection is lost, a write fails with an unknown outcome, a read is retried elsewhere,
 *                and a stream ends unless it is repeatable and has received nothing
 *
 * Calls wait for a connection until their deadline (gRPC's WaitForReady, which clientv3 sets).
 */
import { assert, present } from "../../../../base/assert.ts";
import { type Rng, rngFromState, type RngState } from "../../../../base/rng.ts";
import type { Micros } from "../../../../base/units.ts";
import type { ProcessId } from "../../../../bus/command.ts";
import type { ConnectionId, Env, Out, ProcessInput, Stamp } from "../../../../bus/process.ts";
import { errorName, type EtcdError } from "../api/errors.ts";
import { watchBytes, WINDOW_UPDATE_BYTES } from "../api/flow.ts";
import type { ResponseHeader, WatchResponse } from "../api/messages.ts";
import type { ClientFrame, RequestOf, ResponseOf, ServerFrame, StreamMethod, UnaryMethod } from "../api/methods.ts";
import { ATTEMPTS_MAX, type EtcdClientConfig, RETRY_JITTER, RETRY_WAIT } from "./config.ts";
import { Connections, type ConnectionsCheckpoint } from "./connections.ts";
import type { ChannelEvent } from "./events.ts";
import {
  CANCELED,
  DEADLINE_EXCEEDED,
  isRepeatableStream,
  isSafeRetry,
  mayHaveBeenApplied,
  tokenCall,
  wantsNewToken,
} from "./policy.ts";
import { tooLarge } from "./sizes.ts";

/** Identifies a call or stream of this client. */
export type EtcdTicket = number;

export interface CallOptions {
  /** Time until the call fails with DeadlineExceeded. Null: no deadline. Default: the client's `requestTimeout`. */
  readonly timeout?: Micros | null;
  /** Sends the call only to this member, even if it is not among the endpoints. */
  readonly endpoint?: ProcessId;
  readonly requireLeader?: boolean;
}

export type ChannelOutcome =
  | {
      readonly type: "answer";
      readonly ticket: EtcdTicket;
      readonly method: UnaryMethod;
      readonly body: object;
      readonly member: ProcessId;
    }
  /** `unknown`: the request may have been applied, or may still be. */
  | {
      readonly type: "failed";
      readonly ticket: EtcdTicket;
      readonly method: UnaryMethod;
      readonly error: EtcdError;
      readonly unknown: boolean;
    }
  | { readonly type: "message"; readonly ticket: EtcdTicket; readonly body: object; readonly member: ProcessId }
  /** The stream ended; `error` is null for a normal end. */
  | { readonly type: "ended"; readonly ticket: EtcdTicket; readonly error: EtcdError | null }
  | { readonly type: "connection"; readonly member: ProcessId; readonly ready: boolean };

interface CallFields {
  readonly ticket: EtcdTicket;
  readonly endpoint: ProcessId | null;
  readonly hasLeader: boolean;
  readonly deadline: Micros | null;
  state: "waiting" | "back-off" | "sent";
  member: ProcessId | null;
  /** The call's ID on its connection. */
  wire: number;
  attempt: number;
  /** When the back-off ends. */
  until: Micros | null;
}

interface UnaryCall extends CallFields {
  readonly kind: "unary";
  readonly method: UnaryMethod;
  readonly body: object;
  /** An earlier attempt may have been applied. */
  readonly unknown: boolean;
  /** True for the channel's internal Authenticate call. */
  readonly own: boolean;
}

interface StreamCall extends CallFields {
  readonly kind: "stream";
  readonly method: StreamMethod;
  /** Messages not sent yet. While the stream is repeatable, also those already sent. */
  queue: readonly object[];
  /** Repeatable and without a response so far, so it may be reopened after an error. */
  readonly isFresh: boolean;
  /** The error that caused the reopening. It is reported if no new token can be obtained. */
  readonly cause: EtcdError | null;
  readonly halfClosed: boolean;
  /** Bytes consumed since the last window update. */
  consumedBytes: number;
}

type Call = UnaryCall | StreamCall;

interface State {
  tickets: number;
  wires: number;
  calls: Map<EtcdTicket, Call>;
  /** `none`: no user is configured, or auth is disabled. */
  auth: "none" | "wanted" | "asking" | "known";
  token: string | null;
  /** The number of the current attempt to get a token; see `tokenCall`. */
  tokenTurn: number;
}

/** Copies each call, because the hot path mutates calls in place. */
function copyOf(state: State): State {
  return { ...state, calls: new Map(Array.from(state.calls, ([ticket, call]) => [ticket, { ...call }])) };
}

interface Checkpoint {
  readonly state: State;
  readonly connections: ConnectionsCheckpoint;
  readonly rng: RngState;
  readonly now: Micros;
}

export class Channel {
  readonly config: EtcdClientConfig;
  readonly #out: Out;
  readonly #connections: Connections;
  readonly #emit: ((event: ChannelEvent) => void) | null;
  #rng: Rng;
  #now: Micros = 0;
  #outcomes: ChannelOutcome[] = [];
  #state: State;

  constructor(config: EtcdClientConfig, env: Env, rng: Rng) {
    assert(config.endpoints.length > 0, "a client has endpoints");
    this.config = config;
    this.#out = env.out;
    this.#emit = env.out.emit;
    this.#rng = rng;
    this.#state = {
      tickets: 0,
      wires: 0,
      calls: new Map(),
      auth: config.user === null ? "none" : "wanted",
      token: config.token ?? null,
      tokenTurn: 0,
    };
    this.#connections = new Connections(config, env, {
      now: () => this.#now,
      rng: () => this.#rng,
      isUsed: (member) => this.#isUsed(member),
      onReadyChange: (member, ready) => void this.#outcomes.push({ type: "connection", member, ready }),
      onConnectionLost: (member, error) => this.#onConnectionLost(member, error),
    });
  }

  /** Monotonic time of the current input. As with Go's timers, deadlines keep running while the process is paused. */
  get now(): Micros {
    return this.#now;
  }

  get rng(): Rng {
    return this.#rng;
  }

  call(method: UnaryMethod, body: object, options: CallOptions = {}): EtcdTicket {
    return this.#unary(method, body, options, false);
  }

  /** Opens a stream. Its messages are queued until it has a connection. */
  open(method: StreamMethod, options: CallOptions = {}): EtcdTicket {
    const common = this.#newCallFields(options, null);
    // The token may have expired, and a stream is not retried (etcd issue 11954).
    if (this.#state.auth === "known") this.#state.auth = "wanted";
    this.#state.calls.set(common.ticket, {
      ...common,
      kind: "stream",
      method,
      queue: [],
      isFresh: isRepeatableStream(method),
      cause: null,
      halfClosed: false,
      consumedBytes: 0,
    });
    this.#pump();
    return common.ticket;
  }

  send(ticket: EtcdTicket, body: object): void {
    const call = this.#state.calls.get(ticket);
    if (call?.kind !== "stream" || call.halfClosed) return;
    if (call.state === "sent") this.#transmit(call, { type: "send", call: call.wire, body });
    if (call.state !== "sent" || call.isFresh) this.#state.calls.set(ticket, { ...call, queue: [...call.queue, body] });
  }

  halfClose(ticket: EtcdTicket): void {
    const call = this.#state.calls.get(ticket);
    if (call?.kind !== "stream" || call.halfClosed) return;
    if (call.state === "sent") this.#transmit(call, { type: "half-close", call: call.wire });
    this.#state.calls.set(ticket, { ...call, halfClosed: true });
  }

  /** Cancels a call or stream. It still produces an outcome. */
  cancel(ticket: EtcdTicket): void {
    const call = this.#state.calls.get(ticket);
    if (call !== undefined) this.#giveUp(call, CANCELED);
  }

  /** Like `cancel`, but produces no outcome. */
  discard(ticket: EtcdTicket): void {
    const call = this.#state.calls.get(ticket);
    if (call === undefined) return;
    if (call.state === "sent") this.#transmit(call, { type: "cancel", call: call.wire });
    this.#state.calls.delete(ticket);
  }

  on(input: ProcessInput, { mono }: Stamp): void {
    this.#now = mono;
    switch (input.type) {
      case "boot":
        this.#connections.boot(input.incarnation);
        break;
      case "connected":
        this.#connections.onConnect(input.connection);
        break;
      case "received":
        this.#onFrame(input.connection, input.data as ServerFrame);
        break;
      case "closed":
        this.#connections.onClose(input.connection, input.reset);
        break;
      case "message":
      case "wake":
      case "synced":
      case "accepted":
      case "asked":
        break;
    }
    this.#tick();
    this.#pump();
  }

  take(): readonly ChannelOutcome[] {
    this.#connections.closeDrained();
    const taken = this.#outcomes;
    if (taken.length > 0) this.#outcomes = [];
    return taken;
  }

  /** The monotonic times by which `on` must be called again. */
  timers(): (Micros | null)[] {
    const timers: (Micros | null)[] = [this.#connections.nextAt()];
    for (const { deadline, until } of this.#state.calls.values()) timers.push(deadline, until);
    return timers;
  }

  checkpoint(): unknown {
    const connections = this.#connections.checkpoint();
    const saved: Checkpoint = { state: copyOf(this.#state), connections, rng: this.#rng.state(), now: this.#now };
    return saved;
  }

  restore(checkpoint: unknown): void {
    const saved = checkpoint as Checkpoint;
    this.#state = copyOf(saved.state);
    this.#connections.restore(saved.connections);
    this.#rng = rngFromState(saved.rng);
    this.#now = saved.now;
  }

  // ── calls ──

  #unary(method: UnaryMethod, body: object, options: CallOptions, own: boolean): EtcdTicket {
    const { ticket, endpoint, hasLeader, deadline } = this.#newCallFields(options, this.config.requestTimeout);
    // Fields are listed one by one, because spreading and then extending an object is slow on this hot path.
    this.#state.calls.set(ticket, {
      kind: "unary",
      method,
      body,
      unknown: false,
      own,
      ticket,
      endpoint,
      hasLeader,
      deadline,
      state: "waiting",
      member: null,
      wire: 0,
      attempt: 0,
      until: null,
    });
    this.#emit?.({ type: "call-asked", call: ticket, method, body });
    this.#pump();
    return ticket;
  }

  #newCallFields({ timeout, endpoint, requireLeader }: CallOptions, usual: Micros | null): CallFields {
    this.#state.tickets += 1;
    const span = timeout === undefined ? usual : timeout;
    return {
      ticket: this.#state.tickets,
      endpoint: endpoint ?? null,
      hasLeader: requireLeader ?? this.config.requireLeader,
      deadline: span === null ? null : this.#now + span,
      state: "waiting",
      member: null,
      wire: 0,
      attempt: 0,
      until: null,
    };
  }

  /** Sends the waiting calls that have a connection, and dials for the others. */
  #pump(): void {
    for (const call of this.#state.calls.values()) {
      if (call.state !== "waiting") continue;
      if (!this.#hasToken(call)) continue;
      const member = this.#connections.pick(call.endpoint);
      if (member !== null) this.#sendTo(call, member);
    }
  }

  #hasToken(call: Call): boolean {
    const state = this.#state;
    if (state.auth === "none" || state.auth === "known" || (call.kind === "unary" && call.own)) return true;
    if (state.auth === "wanted" && this.config.user !== null) {
      state.auth = "asking";
      this.#askForToken(0, this.config.dialTimeout);
    }
    return false;
  }

  /** Returns false when no endpoint is left to try. */
  #askForToken(turn: number, timeout: Micros): boolean {
    const options = tokenCall(this.config, turn, timeout);
    if (options === null) return false;
    this.#state.tokenTurn = turn;
    const body: RequestOf<"Auth/Authenticate"> = { ...present(this.config.user, "a user, as a token is wanted") };
    this.#unary("Auth/Authenticate", body, options, true);
    return true;
  }

  #sendTo(call: Call, member: ProcessId): void {
    const first = call.kind === "unary" ? call.body : call.queue[0];
    const excess = first === undefined ? null : tooLarge(this.config, "send", call.method, first);
    if (excess !== null) return this.#giveUp(call, excess);
    const state = this.#state;
    state.wires += 1;
    call.state = "sent";
    call.member = member;
    call.wire = state.wires;
    call.attempt += 1;
    call.until = null;
    const metadata = { token: call.kind === "unary" && call.own ? null : state.token, hasLeader: call.hasLeader };
    const { ticket, wire, attempt } = call;
    if (call.kind === "unary") {
      const { method, body } = call;
      this.#transmit(call, { type: "call", call: wire, method, metadata, body });
    } else {
      const { queue } = call;
      if (!call.isFresh) call.queue = [];
      this.#transmit(call, { type: "open", call: wire, method: call.method, metadata });
      for (const body of queue) this.#transmit(call, { type: "send", call: wire, body });
      if (call.halfClosed) this.#transmit(call, { type: "half-close", call: wire });
    }
    this.#emit?.({ type: "call-sent", call: ticket, method: call.method, member, attempt, wire });
  }

  #transmit({ member }: Call, frame: ClientFrame): void {
    const id = this.#connections.to(present(member, "the member of a call that was sent"));
    if (id !== null) this.#out.transmit(id, frame);
  }

  #onResponse(call: UnaryCall, body: object, member: ProcessId): void {
    const { ticket, method, own } = call;
    this.#state.calls.delete(ticket);
    const revision = (body as { readonly header?: ResponseHeader | null }).header?.revision ?? 0;
    this.#emit?.({ type: "call-answered", call: ticket, method, member, revision });
    if (own) return this.#onToken((body as ResponseOf<"Auth/Authenticate">).token);
    this.#outcomes.push({ type: "answer", ticket, method, body, member });
  }

  #onToken(token: string | null): void {
    this.#state.auth = token === null ? "none" : "known";
    this.#state.token = token;
    if (token !== null) this.#emit?.({ type: "token-renewed", user: this.config.user?.name ?? "" });
  }

  /** Retries after a failed attempt, or fails the call. */
  #onAttemptFailed(call: UnaryCall, error: EtcdError): void {
    const { method, attempt, own, endpoint } = call;
    const unknown = call.unknown || (call.state === "sent" && mayHaveBeenApplied(method, error));
    const renew = !own && this.#mayRenew(error);
    // When endpoints are asked for a token in turn, each gets one attempt.
    const endpoints = own && endpoint !== null ? 1 : this.config.endpoints.length;
    if ((renew || isSafeRetry(method, error, endpoints)) && attempt < ATTEMPTS_MAX)
      return this.#scheduleRetry({ ...call, unknown }, error, renew);
    this.#fail(call, error, unknown);
  }

  /** Reopens a failed stream and resends its messages if that is safe; otherwise ends it. */
  #onStreamFailed(call: StreamCall, error: EtcdError): void {
    const renew = call.isFresh && this.#mayRenew(error);
    if (renew || (call.isFresh && isSafeRetry(call.method, error, this.config.endpoints.length)))
      return this.#scheduleRetry({ ...call, cause: error }, error, renew);
    this.#endStream(call, error);
  }

  #mayRenew(error: EtcdError): boolean {
    return this.config.user !== null && wantsNewToken(error);
  }

  #scheduleRetry(call: Call, error: EtcdError, renew: boolean): void {
    const { ticket, method, attempt } = call;
    if (renew && this.#state.auth !== "asking") this.#state.auth = "wanted";
    const quorum = Math.floor(this.config.endpoints.length / 2) + 1;
    const wait = !renew && attempt % quorum === 0;
    const retryIn = wait ? this.#rng.between(RETRY_WAIT - RETRY_JITTER, RETRY_WAIT + RETRY_JITTER) : 0;
    const until = wait ? this.#now + retryIn : null;
    this.#state.calls.set(ticket, { ...call, state: wait ? "back-off" : "waiting", member: null, until });
    this.#emit?.({ type: "call-retried", call: ticket, method, attempt, error, retryIn });
  }

  #fail(call: UnaryCall, error: EtcdError, unknown: boolean): void {
    const { ticket, method, own } = call;
    this.#state.calls.delete(ticket);
    this.#emit?.({ type: "call-failed", call: ticket, method, error, unknown });
    if (own) return this.#onAuthenticateFailed(call, error);
    this.#outcomes.push({ type: "failed", ticket, method, error, unknown });
  }

  /**
   * Authenticate failed. Continues without a token if auth is disabled, tries the next endpoint, or fails the waiting
   * calls.
   */
  #onAuthenticateFailed({ deadline }: UnaryCall, error: EtcdError): void {
    const state = this.#state;
    if (errorName(error) === "AuthNotEnabled") return this.#onToken(null);
    if (this.#askForToken(state.tokenTurn + 1, deadline === null ? 0 : deadline - this.#now)) return;
    state.auth = "wanted";
    for (const call of state.calls.values()) {
      if (call.state === "sent") continue;
      if (call.kind === "unary") this.#fail(call, error, call.unknown);
      else this.#endStream(call, call.cause ?? error);
    }
  }

  #endStream({ ticket, method }: StreamCall, error: EtcdError | null): void {
    this.#state.calls.delete(ticket);
    this.#emit?.({ type: "stream-ended", call: ticket, method, error });
    this.#outcomes.push({ type: "ended", ticket, error });
  }

  /** Ends a call from the client side: by its deadline or by cancellation. */
  #giveUp(call: Call, error: EtcdError): void {
    if (call.state === "sent") this.#transmit(call, { type: "cancel", call: call.wire });
    if (call.kind === "stream") return this.#endStream(call, error);
    this.#fail(call, error, call.unknown || (call.state === "sent" && mayHaveBeenApplied(call.method, error)));
  }

  // ── incoming frames ──

  #onFrame(id: ConnectionId, frame: ServerFrame): void {
    if (frame.type === "settings") return this.#connections.onReady(id);
    if (frame.type === "goaway") return this.#connections.onGoAway(id);
    const member = this.#connections.recordActivity(id);
    if (member === null || frame.type === "pong") return;
    const call = this.#byWire(frame.call);
    if (call === null) return; // The call was cancelled.
    const excess = "body" in frame ? tooLarge(this.config, "receive", call.method, frame.body) : null;
    if (excess !== null) return this.#giveUp(call, excess);
    if (call.kind === "unary") {
      if (frame.type === "answer") return this.#onResponse(call, frame.body, member);
      if (frame.type === "error") return this.#onAttemptFailed(call, frame.error);
      return;
    }
    if (frame.type === "message") {
      if (call.isFresh) this.#state.calls.set(call.ticket, { ...call, isFresh: false, queue: [] });
      if (call.method === "Watch/Watch") this.#onConsumed(call, frame.body as WatchResponse);
      this.#outcomes.push({ type: "message", ticket: call.ticket, body: frame.body, member });
    } else if (frame.type === "error") this.#onStreamFailed(call, frame.error);
    else if (frame.type === "end") this.#endStream(call, null);
  }

  /** Sends a window update once enough bytes have been consumed. */
  #onConsumed(call: StreamCall, response: WatchResponse): void {
    const bytes = call.consumedBytes + watchBytes(response);
    const isDue = bytes >= WINDOW_UPDATE_BYTES;
    if (isDue) this.#transmit(call, { type: "window", call: call.wire, bytes });
    call.consumedBytes = isDue ? 0 : bytes;
  }

  /** Handles the calls that were in flight on a lost connection. */
  #onConnectionLost(member: ProcessId, error: EtcdError): void {
    for (const call of this.#state.calls.values()) {
      if (call.state !== "sent" || call.member !== member) continue;
      if (call.kind === "unary") this.#onAttemptFailed(call, error);
      else this.#onStreamFailed(call, error);
    }
  }

  #isUsed(member: ProcessId): boolean {
    for (const call of this.#state.calls.values()) if (call.state === "sent" && call.member === member) return true;
    return false;
  }

  #byWire(wire: number): Call | null {
    for (const call of this.#state.calls.values()) if (call.wire === wire && call.state === "sent") return call;
    return null;
  }

  // ── time ──

  #tick(): void {
    const now = this.#now;
    for (const call of this.#state.calls.values()) {
      if (call.deadline !== null && call.deadline <= now) this.#giveUp(call, DEADLINE_EXCEEDED);
      else if (call.until !== null && call.until <= now)
        this.#state.calls.set(call.ticket, { ...call, state: "waiting", until: null });
    }
    this.#connections.tick();
  }
}
