/**
 * Client connections and their gRPC streams: watches, keep-alives, election observers and backups.
 *
 * gRPC frames arrive as plain objects (`api/methods.ts`). A stream that requires a leader ends after three election
 * timeouts without one (etcd v3rpc/interceptor.go).
 *
 * A member that has just started listens, but reads nothing until `serve` is called (etcd embed/serve.go).
 */
import type { ProcessId } from "../../../../bus/command.ts";
import { predates } from "../../../../bus/engine-rules.ts";
import type { ConnectionId, Stamp } from "../../../../bus/process.ts";
import type { NodeId } from "../../../../raft/types.ts";
import { checkRange } from "../api/check.ts";
import { type EtcdError, etcdError } from "../api/errors.ts";
import type * as m from "../api/messages.ts";
import type { ClientFrame, GrpcMetadata, RequestOf, ServerFrame, StreamMethod } from "../api/methods.ts";
import { RULES } from "../engine-rules.ts";
import { type Caller, callId, isFailure, type IsGone, type MemberCore, NO_TIME } from "./core.ts";
import type { LeaseCalls } from "./lease-calls.ts";
import type { Maintenance } from "./maintenance.ts";
import { splitIntoChunks, checkStreamable } from "./range-stream.ts";
import { callLabel } from "./requests.ts";
import { withResponseHeader, notForLearner } from "./responses.ts";
import type { Routines } from "./routines.ts";
import type { TokenExpiry } from "./tokens.ts";
import type { StreamOwner, WatchService } from "./watches.ts";

interface Stream {
  readonly method: StreamMethod;
  readonly connection: ConnectionId;
  readonly call: number;
  readonly metadata: GrpcMetadata;
}

type Backlog = (readonly [ConnectionId, ClientFrame])[];

export interface StreamsCheckpoint {
  readonly backlog: Readonly<Backlog> | null;
  readonly isDraining: boolean;
  readonly connections: readonly (readonly [ConnectionId, ProcessId])[];
  readonly streams: readonly (readonly [string, Stream])[];
}

/** The services that handle stream requests. */
export interface StreamServices {
  readonly watches: WatchService;
  readonly leases: LeaseCalls;
  readonly routines: Routines;
  readonly maintenance: Maintenance;
  readonly tokens: TokenExpiry;
  /** Forgets the callers that have disconnected or cancelled. */
  readonly drop: (isGone: IsGone, stamp: Stamp) => void;
}

export class Streams {
  readonly #core: MemberCore;
  readonly #services: StreamServices;
  readonly #connections = new Map<ConnectionId, ProcessId>();
  readonly #streams = new Map<string, Stream>();
  /** Frames received before the member started serving. Null once it serves. */
  #backlog: Backlog | null;
  #isDraining = false;

  constructor(core: MemberCore, services: StreamServices) {
    this.#core = core;
    this.#services = services;
    this.#backlog = predates(RULES.servesAfterPublishing, core) ? null : [];
  }

  get isServing(): boolean {
    return this.#backlog === null;
  }

  serve(stamp: Stamp): void {
    const backlog = this.#backlog;
    if (backlog === null) return;
    this.#backlog = null;
    for (const connection of this.#connections.keys()) this.#transmit(connection, { type: "settings" });
    for (const [connection, frame] of backlog)
      if (this.#connections.has(connection)) this.onFrame(connection, frame, stamp);
  }

  onAccept(connection: ConnectionId, from: ProcessId): void {
    if (this.#isDraining && !this.#isPeer(from)) return this.#core.host.close(connection);
    this.#connections.set(connection, from);
    if (this.#backlog === null && !predates(RULES.sendsFirstFrame, this.#core))
      this.#transmit(connection, { type: "settings" });
  }

  get hasClients(): boolean {
    return this.#clientConnections().length > 0;
  }

  /** Refuses new clients, and asks the others to start no more calls. Each disconnects once its calls have ended. */
  drain(): void {
    this.#isDraining = true;
    if (!this.isServing) return this.closeClients();
    for (const connection of this.#clientConnections()) this.#transmit(connection, { type: "goaway" });
  }

  closeClients(): void {
    for (const connection of this.#clientConnections()) {
      this.#core.host.close(connection);
      this.onClose(connection);
    }
  }

  /** The process that opened a connection to this member. */
  clientOf(connection: ConnectionId): ProcessId | "" {
    return this.#connections.get(connection) ?? "";
  }

  onClose(connection: ConnectionId): void {
    this.#connections.delete(connection);
    for (const [id, stream] of this.#streams) if (stream.connection === connection) this.#end(id);
    this.#dropCalls(connection, null, NO_TIME);
  }

  onFrame(connection: ConnectionId, frame: ClientFrame, stamp: Stamp): void {
    if (this.#backlog !== null) return void this.#backlog.push([connection, frame]);
    switch (frame.type) {
      case "ping":
        return this.#transmit(connection, { type: "pong" });
      case "call": {
        const { call, method, body } = frame;
        const metadata = this.#services.tokens.refresh(frame.metadata, stamp.mono);
        this.#core.emit?.({
          type: "etcd-received",
          call: callId(connection, call),
          client: this.clientOf(connection),
          method,
          label: callLabel(method, body),
        });
        return this.#core.call({ type: "client", connection, call }, method, metadata, body, stamp);
      }
      case "open":
        return this.#open(connection, frame, stamp);
      case "send": {
        const stream = this.#streams.get(callId(connection, frame.call));
        if (stream !== undefined) this.#request(stream, frame.body, stamp);
        return;
      }
      case "window":
        return this.#services.watches.onWindowUpdate(callId(connection, frame.call), frame.bytes, stamp);
      case "half-close": {
        const id = callId(connection, frame.call);
        const method = this.#streams.get(id)?.method;
        if (method !== "Watch/Watch" && method !== "Lease/LeaseKeepAlive") return;
        this.#end(id);
        return this.#transmit(connection, { type: "end", call: frame.call });
      }
      case "cancel":
        this.#end(callId(connection, frame.call));
        return this.#dropCalls(connection, frame.call, stamp);
    }
  }

  /** Sends the response to a unary call, or ends a stream with an error. */
  answer(caller: Caller & { readonly type: "client" }, response: object | EtcdError): void {
    const { connection, call } = caller;
    const { emit } = this.#core;
    if (!this.#connections.has(connection)) return;
    const id = callId(connection, call);
    if (isFailure(response)) {
      this.#end(id);
      emit?.({ type: "etcd-answered", call: id, revision: null, error: response });
      return this.#transmit(connection, { type: "error", call, error: response });
    }
    const body = withResponseHeader(this.#core, response);
    emit?.({ type: "etcd-answered", call: id, revision: body.header?.revision ?? null, error: null });
    if (this.#streams.get(id)?.method !== "KV/RangeStream")
      return this.#transmit(connection, { type: "answer", call, body });
    for (const rangeResponse of splitIntoChunks(body as m.RangeResponse))
      this.#transmit(connection, { type: "message", call, body: { rangeResponse } });
    this.#end(id);
    this.#transmit(connection, { type: "end", call });
  }

  /** Sends one response on a stream. */
  message(caller: Caller, response: object): void {
    if (caller.type !== "client" || !this.#streams.has(callId(caller.connection, caller.call))) return;
    this.#transmit(caller.connection, {
      type: "message",
      call: caller.call,
      body: withResponseHeader(this.#core, response),
    });
  }

  /** Ends a stream without an error. */
  finish(caller: Caller): void {
    if (caller.type !== "client") return;
    this.#end(callId(caller.connection, caller.call));
    this.#transmit(caller.connection, { type: "end", call: caller.call });
  }

  /** Sends a watch response. Its header keeps the given revision, even if that is 0. */
  deliver({ connection, call }: StreamOwner & { readonly type: "client" }, response: m.WatchResponse): void {
    const header = { ...this.#core.memberHeader(), revision: response.header?.revision ?? 0 };
    this.#transmit(connection, { type: "message", call, body: { ...response, header } });
  }

  /** Ends the streams that require a leader, after too long without one. */
  onLeaderlessTimeout(stamp: Stamp): void {
    if (this.#core.leader !== null) return;
    for (const [id, { method, metadata, connection, call }] of Array.from(this.#streams)) {
      if (!metadata.hasLeader || this.#awaitsStart(method)) continue;
      this.#end(id);
      this.#transmit(connection, { type: "error", call, error: etcdError("NoLeader") });
      if (!predates(RULES.dropsCallsOfEndedStream, this.#core)) this.#dropCalls(connection, call, stamp);
    }
  }

  checkpoint(): StreamsCheckpoint {
    return {
      backlog: this.#backlog && [...this.#backlog],
      isDraining: this.#isDraining,
      connections: [...this.#connections],
      streams: [...this.#streams],
    };
  }

  resume({ backlog, isDraining, connections, streams }: StreamsCheckpoint): void {
    this.#isDraining = isDraining;
    this.#backlog = backlog && [...backlog];
    for (const [connection, client] of connections) this.#connections.set(connection, client);
    for (const [id, stream] of streams) this.#streams.set(id, stream);
  }

  // ── internals ──

  /** A real member has a second port for its peers, which stays open while it stops. */
  #isPeer(from: ProcessId): boolean {
    return this.#core.state.membership.byNode(from as string as NodeId) !== null;
  }

  #clientConnections(): ConnectionId[] {
    return [...this.#connections].flatMap(([connection, from]) => (this.#isPeer(from) ? [] : connection));
  }

  #open(connection: ConnectionId, { call, method, ...frame }: ClientFrame & { type: "open" }, stamp: Stamp): void {
    const core = this.#core;
    const metadata = this.#services.tokens.refresh(frame.metadata, stamp.mono);
    const caller: Caller = { type: "client", connection, call };
    if (core.isLearner && method !== "Maintenance/Snapshot") return core.answer(caller, notForLearner(core), stamp);
    if (metadata.hasLeader && core.leader === null && !this.#awaitsStart(method))
      return core.answer(caller, etcdError("NoLeader"), stamp);
    const id = callId(connection, call);
    this.#streams.set(id, { method, connection, call, metadata });
    if (method === "Watch/Watch")
      this.#services.watches.open(id, {
        type: "client",
        connection,
        call,
        metadata,
        client: this.clientOf(connection),
      });
  }

  /** Engine version 8 serves clients before it knows a leader, and only watches wait for one. */
  #awaitsStart(method: StreamMethod): boolean {
    return method === "Watch/Watch" && this.#core.leaderSince === null;
  }

  #request({ method, connection, call, metadata }: Stream, body: object, stamp: Stamp): void {
    const caller: Caller = { type: "client", connection, call };
    const { watches, leases, routines } = this.#services;
    switch (method) {
      case "KV/RangeStream":
        return this.#range(caller, metadata, body as m.RangeRequest, stamp);
      case "Watch/Watch":
        return watches.request(callId(connection, call), body as m.WatchRequest, stamp);
      case "Lease/LeaseKeepAlive":
        return leases.ask(caller, metadata, { type: "renew", lease: (body as m.LeaseKeepAliveRequest).id }, stamp);
      case "Election/Observe":
        return routines.observe(caller, metadata, (body as RequestOf<"Election/Observe">).name, stamp);
      case "Maintenance/Snapshot":
        return this.#sendSnapshot(caller, metadata, stamp);
    }
  }

  /** Starts a RangeStream. The range is read like any other, and the response is split into chunks. */
  #range(caller: Caller, metadata: GrpcMetadata, request: m.RangeRequest, stamp: Stamp): void {
    const core = this.#core;
    const refused = checkRange(request, core.state.rules) ?? checkStreamable(request, core.state.rules);
    if (refused === null) core.call(caller, "KV/Range", metadata, request, stamp);
    else core.answer(caller, refused, stamp);
  }

  #sendSnapshot(caller: Caller & { type: "client" }, metadata: GrpcMetadata, stamp: Stamp): void {
    const parts = this.#services.maintenance.snapshot(metadata);
    if (isFailure(parts)) return this.#core.answer(caller, parts, stamp);
    for (const part of parts) this.message(caller, part);
    this.finish(caller);
  }

  #end(id: string): void {
    this.#services.watches.close(id);
    this.#streams.delete(id);
  }

  #transmit(connection: ConnectionId, frame: ServerFrame): void {
    if (this.#connections.has(connection)) this.#core.host.transmit(connection, frame);
  }

  /** Cleans up after a cancelled call, or after all calls of a closed connection if `call` is null. */
  #dropCalls(connection: ConnectionId, call: number | null, stamp: Stamp): void {
    const isGone: IsGone = (caller) =>
      caller.type === "client" && caller.connection === connection && (call === null || caller.call === call);
    this.#services.drop(isGone, stamp);
  }
}
