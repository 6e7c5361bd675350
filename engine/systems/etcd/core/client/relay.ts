/**
 * The simulated process that represents an external client. It forwards the client's frames to a member and emits the
 * responses as trace events, which the gateway reads. Retries, timeouts and endpoint choice are left to the real
 * client.
 */
import { MalformedBytes } from "../../../../base/bytes.ts";
import type { ProcessId } from "../../../../bus/command.ts";
import type { OutsideInput } from "../../../../bus/commands/outside.ts";
import { predates } from "../../../../bus/engine-rules.ts";
import type { ConnectionId, Env, Process, ProcessInput } from "../../../../bus/process.ts";
import { type Bytes, toArray } from "../api/bytes.ts";
import { CODES } from "../api/errors.ts";
import { type AnyMethod, type ClientFrame, isMethod, isStream, METHODS, type ServerFrame } from "../api/methods.ts";
import { namedLease } from "../api/named-lease.ts";
import { decode } from "../api/proto.ts";
import { RULES } from "../engine-rules.ts";
import { type Holdback, Holdbacks } from "./holdbacks.ts";
import { CallFaults, type CallFaultsState } from "./call-faults.ts";

export type RelayResponse = Exclude<ServerFrame, { readonly type: "pong" | "settings" | "goaway" }>;

/** `connection` is the ID assigned by the gateway. */
export type RelayEvent = { readonly connection: number } & (
  | { readonly type: "outside-opened"; readonly member: ProcessId; readonly name: string }
  | { readonly type: "outside-agent"; readonly agent: string }
  | { readonly type: "outside-pong" | "outside-goaway" | "outside-closed" }
  | { readonly type: "outside-reply-delayed" | "outside-reply-delivered" | "outside-isolated" | "outside-rejoined" }
  | { readonly type: "outside-asked"; readonly call: number; readonly method: AnyMethod; readonly body: object }
  | { readonly type: "outside-cancelled"; readonly call: number }
  | {
      readonly type: "outside-delayed" | "outside-delivered" | "outside-reply-dropped";
      readonly call: number;
      readonly method: AnyMethod;
    }
  | { readonly type: "outside-heard"; readonly method: AnyMethod; readonly frame: RelayResponse }
);

declare module "../../../../bus/events.ts" {
  interface Events {
    outside: RelayEvent;
  }
}

interface Call {
  readonly connection: number;
  readonly call: number;
  readonly method: AnyMethod;
  asked: number;
  heard: number;
  isHalfClosed: boolean;
}

interface Saved {
  readonly incarnation: number;
  readonly connections: readonly (readonly [number, readonly Call[]])[];
  readonly faults: CallFaultsState;
  readonly holdbacks: readonly Holdback[];
}

/** gRPC libraries report this code when a connection breaks during a call. */
const REPLY_LOST = { code: CODES.Unavailable, message: "the connection broke before the reply arrived" };

export class Relay implements Process {
  readonly #env: Env;
  #incarnation = 0;
  readonly #connections = new Map<number, Map<number, Call>>();
  #faults = new CallFaults();
  #holdbacks = new Holdbacks();

  constructor(env: Env) {
    this.#env = env;
  }

  step(input: ProcessInput): void {
    if (input.type === "boot") this.#incarnation = input.incarnation;
    else if (input.type === "asked" && input.ask.type === "outside") this.#onInput(input.ask.input);
    else if (input.type === "received") this.#onFrame(numberOf(input.connection), input.data as ServerFrame);
    else if (input.type === "closed") this.#onClose(numberOf(input.connection));
    // Only a member's first frame shows that it is serving. In engine version 8, members send none unprompted.
    else if (input.type === "connected" && predates(RULES.sendsFirstFrame, this.#env))
      this.#transmit(numberOf(input.connection), { type: "ping" });
  }

  flush(): void {}

  checkpoint(): Saved {
    return {
      incarnation: this.#incarnation,
      connections: Array.from(this.#connections, ([n, calls]) => [
        n,
        Array.from(calls.values(), (one) => ({ ...one })),
      ]),
      faults: this.#faults.state(),
      holdbacks: this.#holdbacks.all,
    };
  }

  restore(checkpoint: unknown): void {
    const { incarnation, connections, faults, holdbacks } = checkpoint as Saved;
    this.#holdbacks = new Holdbacks(holdbacks);
    this.#faults = new CallFaults(faults);
    this.#incarnation = incarnation;
    for (const [n, calls] of connections) this.#connections.set(n, new Map(calls.map((one) => [one.call, { ...one }])));
  }

  #onInput(input: OutsideInput): void {
    if (input.do === "hang-up") return this.#connections.forEach((_, connection) => this.#close(connection));
    const { connection } = input;
    // A worker's other connections may be open, although the one that the fault was aimed at has closed.
    if (input.do === "isolate" || input.do === "delay-reply") return this.#holdBack(input);
    if (input.do === "let-through") return this.#letThrough(connection);
    const calls = this.#connections.get(connection);
    if (calls === undefined) return input.do === "open" ? this.#open(input) : undefined;
    if (input.do === "close") return this.#close(connection);
    if (input.do === "ping") return this.#transmit(connection, { type: "ping" });
    if (input.do === "agent") return this.#emit({ type: "outside-agent", connection, agent: input.agent });
    if (!("call" in input)) return;
    if (input.do === "delay") return this.#faults.delay(connection, input.call);
    if (input.do === "deliver") return this.#deliver(connection, input.call);
    if (input.do === "drop-reply") return this.#faults.dropReply(connection, input.call);
    const call = calls.get(input.call);
    if (call === undefined) return input.do === "call" ? this.#begin(calls, input) : undefined;
    if (input.do === "send") this.#send(call, input.bytes);
    else if (input.do === "window") this.#transmit(connection, { type: "window", call: call.call, bytes: input.taken });
    else if (input.do === "cancel") this.#cancel(call);
    else if (input.do === "half-close") {
      call.isHalfClosed = true;
      this.#endIfDone(call);
    }
  }

  #open({ connection, to, name }: OutsideInput & { do: "open" }): void {
    this.#connections.set(connection, new Map());
    this.#emit({ type: "outside-opened", connection, member: to, name });
    this.#env.out.open(this.#idOf(connection), to);
  }

  #begin(calls: Map<number, Call>, input: OutsideInput & { do: "call" }): void {
    const { connection, call, method, token, hasLeader, bytes } = input;
    if (!isMethod(method)) return;
    const begun = { connection, call, method, asked: 0, heard: 0, isHalfClosed: false };
    const metadata = { token, hasLeader };
    calls.set(call, begun);
    if (isStream(method)) return this.#transmit(connection, { type: "open", call, method, metadata });
    const body = this.#read(begun, bytes ?? "");
    if (body !== null) this.#transmit(connection, { type: "call", call, method, metadata, body });
  }

  #send(call: Call, bytes: Bytes): void {
    const takesMany = call.method === "Watch/Watch" || call.method === "Lease/LeaseKeepAlive";
    const body = takesMany || call.asked === 0 ? this.#read(call, bytes) : null;
    if (body !== null) this.#transmit(call.connection, { type: "send", call: call.call, body });
  }

  /** Decodes a request. If the bytes are malformed, fails the call and returns null. */
  #read(of: Call, bytes: Bytes): object | null {
    const { connection, call, method } = of;
    try {
      const body = decode(METHODS[method].request, toArray(bytes)) as object;
      of.asked += 1;
      this.#emit({ type: "outside-asked", connection, call, method, body });
      if (this.#faults.onRequest(connection, call, method))
        this.#emit({ type: "outside-delayed", connection, call, method });
      return body;
    } catch (error) {
      if (!(error instanceof MalformedBytes)) throw error;
      const message = "grpc: error unmarshalling request: proto: cannot parse invalid wire-format data";
      this.#onFrame(connection, { type: "error", call, error: { code: CODES.Internal, message } });
      if (isStream(method)) this.#transmit(connection, { type: "cancel", call });
      return null;
    }
  }

  #deliver(connection: number, call: number): void {
    const { method = null, frames = [] } = this.#faults.takeDelayed(connection, call) ?? {};
    if (method !== null) this.#emit({ type: "outside-delivered", connection, call, method });
    for (const frame of frames) this.#putOnWire(connection, frame);
  }

  #holdBack(input: OutsideInput & { do: "isolate" | "delay-reply" }): void {
    const { connection } = input;
    if (input.do === "isolate") {
      this.#holdbacks.begin({
        connection,
        call: null,
        connections: [connection, ...input.others],
        leases: input.leases,
      });
      return this.#emit({ type: "outside-isolated", connection });
    }
    this.#holdbacks.begin({ connection, call: input.call, connections: [], leases: input.leases });
    this.#emit({ type: "outside-reply-delayed", connection });
  }

  #letThrough(connection: number): void {
    const ended = this.#holdbacks.end(connection);
    if (ended === undefined) return;
    this.#emit({ type: ended.call === null ? "outside-rejoined" : "outside-reply-delivered", connection });
    for (const [on, frame] of ended.requests) if (this.#connections.has(on)) this.#putOnWire(on, frame);
    for (const [on, frame] of ended.replies) if (this.#connections.has(on)) this.#onFrame(on, frame);
  }

  /** The call fails for the client. A stream ends on the member too, as it would if its connection had broken. */
  #dropReply({ connection, call, method }: Call): void {
    this.#emit({ type: "outside-reply-dropped", connection, call, method });
    this.#onFrame(connection, { type: "error", call, error: REPLY_LOST });
    if (isStream(method)) this.#transmit(connection, { type: "cancel", call });
  }

  #cancel({ connection, call }: Call): void {
    this.#connections.get(connection)?.delete(call);
    this.#emit({ type: "outside-cancelled", connection, call });
    this.#transmit(connection, { type: "cancel", call });
  }

  /** etcd answers every renewal before it sees the end of a keep-alive stream. A watch outlives its requests. */
  #endIfDone({ connection, call, method, asked, heard, isHalfClosed }: Call): void {
    if (method === "Lease/LeaseKeepAlive" && isHalfClosed && heard === asked)
      this.#transmit(connection, { type: "half-close", call });
  }

  #onFrame(connection: number, frame: ServerFrame): void {
    if (this.#holdbacks.holdsReply(connection, frame)) return;
    if (frame.type === "pong" || frame.type === "settings") return this.#emit({ type: "outside-pong", connection });
    if (frame.type === "goaway") return this.#emit({ type: "outside-goaway", connection });
    const calls = this.#connections.get(connection);
    const call = calls?.get(frame.call);
    if (call === undefined) return;
    if (this.#faults.takeDrop(connection, frame.call)) return this.#dropReply(call);
    this.#emit({ type: "outside-heard", connection, method: call.method, frame });
    call.heard += 1;
    if (frame.type === "message") this.#endIfDone(call);
    else calls?.delete(frame.call);
  }

  #close(connection: number): void {
    this.#env.out.close(this.#idOf(connection));
    this.#onClose(connection);
  }

  #onClose(connection: number): void {
    this.#faults.onClose(connection);
    if (this.#connections.delete(connection)) this.#emit({ type: "outside-closed", connection });
  }

  #transmit(connection: number, frame: ClientFrame): void {
    if (!this.#faults.holds(connection, frame)) this.#putOnWire(connection, frame);
  }

  #putOnWire(connection: number, frame: ClientFrame): void {
    const method =
      this.#holdbacks.all.length > 0 && "body" in frame && this.#connections.get(connection)?.get(frame.call)?.method;
    const lease = method && "body" in frame ? namedLease(method, frame.body) : null;
    if (!this.#holdbacks.holdsRequest(connection, frame, lease)) this.#env.out.transmit(this.#idOf(connection), frame);
  }

  #emit(event: RelayEvent): void {
    this.#env.out.emit?.(event);
  }

  #idOf(connection: number): ConnectionId {
    return `${this.#env.id}/${this.#incarnation}/${connection}`;
  }
}

function numberOf(connection: ConnectionId): number {
  return Number(connection.slice(connection.lastIndexOf("/") + 1));
}
