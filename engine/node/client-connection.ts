/** One connection from an external client. Its calls become simulator commands, and responses are routed back. */
import { performance } from "node:perf_hooks";
import type { GatewayOutput } from "../gateway/protocol.ts";
import { NAME_LENGTH_MAX, type OutsideInput, TOKEN_LENGTH_MAX } from "../bus/commands/outside.ts";
import type { Bytes } from "../systems/etcd/core/api/bytes.ts";
import type { EtcdError } from "../systems/etcd/core/api/errors.ts";
import { WINDOW_UPDATE_BYTES } from "../systems/etcd/core/api/flow.ts";
import type { AnyMethod, GrpcMetadata } from "../systems/etcd/core/api/methods.ts";
import type { EtcdRelease } from "../systems/etcd/core/releases.ts";

export interface ResponseSink {
  /** @param taken call this once the client has consumed the message; it provides flow control for watches */
  message(bytes: Bytes, taken: () => void): void;
  end(error: EtcdError | null): void;
}

export interface RpcCall {
  readonly send: (bytes: Bytes) => void;
  readonly halfClose: () => void;
  readonly cancel: () => void;
}

/** What a `ClientConnection` needs from the `ConnectionManager`. */
export interface ConnectionHost {
  readonly release: EtcdRelease;
  readonly messageBytesMax: number;
  readonly submit: (input: OutsideInput) => void;
  readonly trackBuffered: (bytes: number) => void;
  readonly isBackpressured: () => boolean;
  readonly onceDrained: (resume: () => void) => void;
  readonly drop: () => void;
}

/**
 * A ping is answered without asking the member if the member responded within this time. gRPC libraries ping after most
 * responses to measure the link.
 */
const FRESH_MS = 100;
const PINGS_MAX = 1_000;

export class ClientConnection {
  /** The member is stopping. A protocol that cannot say so closes its connection if that is idle. */
  onGoAway = (): void => {
    if (this.#calls.size === 0) this.#host.drop();
  };
  readonly #connection: number;
  readonly #host: ConnectionHost;
  readonly #calls = new Map<number, { readonly sink: ResponseSink; taken: number }>();
  readonly #pings: (() => void)[];
  #count = 0;
  #lastOutputMs = 0;
  /** Pings since the member's last message. */
  #pinged = 0;
  #hasUserAgent = false;

  /** @param onOpen called when the member accepts the connection */
  constructor(connection: number, host: ConnectionHost, onOpen: (connection: ClientConnection) => void) {
    this.#connection = connection;
    this.#host = host;
    this.#pings = [() => onOpen(this)];
  }

  get release(): EtcdRelease {
    return this.#host.release;
  }

  get messageBytesMax(): number {
    return this.#host.messageBytesMax;
  }

  /** Whether the simulation is behind on input. Stop reading until `onceDrained` fires. */
  get isBackpressured(): boolean {
    return this.#host.isBackpressured();
  }

  onceDrained(resume: () => void): void {
    this.#host.onceDrained(resume);
  }

  /** Adjusts the count of bytes buffered for this connection. Negative values release them. */
  trackBuffered(bytes: number): void {
    this.#host.trackBuffered(bytes);
  }

  setUserAgent(agent: string | undefined): void {
    if (this.#hasUserAgent || agent === undefined) return;
    this.#hasUserAgent = true;
    this.#host.submit({ do: "agent", connection: this.#connection, agent: agent.slice(0, NAME_LENGTH_MAX) });
  }

  ping(pong: () => void): void {
    this.#pinged += 1;
    if (this.#pinged > PINGS_MAX) return this.#host.drop();
    if (performance.now() - this.#lastOutputMs < FRESH_MS) return pong();
    if (this.#pings.push(pong) === 1) this.#host.submit({ do: "ping", connection: this.#connection });
  }

  /** @param request null for a stream */
  call(method: AnyMethod, { token, hasLeader }: GrpcMetadata, request: Bytes | null, sink: ResponseSink): RpcCall {
    this.#count += 1;
    const of = { connection: this.#connection, call: this.#count };
    const submit = (input: OutsideInput): void => {
      if (this.#calls.has(of.call)) this.#host.submit(input);
    };
    this.#calls.set(of.call, { sink, taken: 0 });
    submit({ do: "call", ...of, method, token: token?.slice(0, TOKEN_LENGTH_MAX) ?? null, hasLeader, bytes: request });
    return {
      send: (bytes) => submit({ do: "send", ...of, bytes }),
      halfClose: () => submit({ do: "half-close", ...of }),
      cancel: () => {
        submit({ do: "cancel", ...of });
        this.#calls.delete(of.call);
      },
    };
  }

  receive(output: GatewayOutput): void {
    [this.#lastOutputMs, this.#pinged] = [performance.now(), 0];
    if (output.is === "pong") for (const pong of this.#pings.splice(0)) pong();
    else if (output.is === "goaway") this.onGoAway();
    else if (output.is === "closed") this.#host.drop();
    else if (output.is === "message") {
      const { call, bytes, weight } = output;
      this.#calls.get(call)?.sink.message(bytes, () => this.#acknowledge(call, weight));
    } else if (output.is === "end") {
      const open = this.#calls.get(output.call);
      this.#calls.delete(output.call);
      open?.sink.end(output.error);
    }
  }

  #acknowledge(call: number, weight: number): void {
    const open = this.#calls.get(call);
    if (open === undefined) return;
    open.taken += weight;
    if (open.taken < WINDOW_UPDATE_BYTES) return;
    this.#host.submit({ do: "window", connection: this.#connection, call, taken: open.taken });
    open.taken = 0;
  }
}
