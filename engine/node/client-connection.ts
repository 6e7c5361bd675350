/** One connection from an external client. Its calls become simulator commands, and responses are routed back. */
import { performance } from "node:perf_hooks";
import type { Bytes } from "../systems/etcd/core/api/bytes.ts";
import type { EtcdError } from "../systems/etcd/core/api/errors.ts";
import { GIVE_BACK_BYTES } from "../systems/etcd/core/api/flow.ts";
import type { AnyMethod, Metadata } from "../systems/etcd/core/api/methods.ts";
import type { Release } from "../systems/etcd/core/releases.ts";
import type { ServerMessage } from "../gateway/protocol.ts";
import { NAME_LENGTH_MAX, type OutsideInput, TOKEN_LENGTH_MAX } from "../sim/commands/outside.ts";

export interface Caller {
  /** @param taken call this once the client has consumed the message; it provides flow control for watches */
  message(bytes: Bytes, taken: () => void): void;
  end(error: EtcdError | null): void;
}

export interface Call {
  readonly send: (bytes: Bytes) => void;
  readonly halfClose: () => void;
  readonly cancel: () => void;
}

/** What a `ClientConnection` needs from the `ConnectionManager`. */
export interface Exchange {
  readonly release: Release;
  readonly say: (input: OutsideInput) => void;
  readonly hold: (bytes: number) => void;
  readonly isCrowded: () => boolean;
  readonly whenFree: (goOn: () => void) => void;
  readonly drop: () => void;
}

/**
 * gRPC libraries ping after most responses to measure the link. Answer directly if the member responded this recently.
 */
const FRESH_MS = 100;
const PINGS_MAX = 1_000;

export class Line {
  readonly #connection: number;
  readonly #exchange: Exchange;
  readonly #calls = new Map<number, { readonly caller: Caller; taken: number }>();
  readonly #pings: (() => void)[];
  #count = 0;
  #heardMs = 0;
  /** Pings since the member's last message. */
  #pinged = 0;
  #isIntroduced = false;

  /** @param onOpen called when the member accepts the connection */
  constructor(connection: number, exchange: Exchange, onOpen: (line: Line) => void) {
    this.#connection = connection;
    this.#exchange = exchange;
    this.#pings = [() => onOpen(this)];
  }

  get release(): Release {
    return this.#exchange.release;
  }

  /** Whether the simulation is behind on input. Stop reading until `onceDrained` fires. */
  get isCrowded(): boolean {
    return this.#exchange.isCrowded();
  }

  whenFree(goOn: () => void): void {
    this.#exchange.whenFree(goOn);
  }

  /** Adjusts the count of bytes buffered for this connection. Negative values release them. */
  hold(bytes: number): void {
    this.#exchange.hold(bytes);
  }

  introduce(agent: string | undefined): void {
    if (this.#isIntroduced || agent === undefined) return;
    this.#isIntroduced = true;
    this.#exchange.say({ do: "agent", connection: this.#connection, agent: agent.slice(0, NAME_LENGTH_MAX) });
  }

  ping(pong: () => void): void {
    this.#pinged += 1;
    if (this.#pinged > PINGS_MAX) return this.#exchange.drop();
    if (performance.now() - this.#heardMs < FRESH_MS) return pong();
    if (this.#pings.push(pong) === 1) this.#exchange.say({ do: "ping", connection: this.#connection });
  }

  /** @param request null for a stream */
  call(method: AnyMethod, { token, hasLeader }: Metadata, request: Bytes | null, caller: Caller): Call {
    this.#count += 1;
    const of = { connection: this.#connection, call: this.#count };
    const say = (input: OutsideInput): void => void (this.#calls.has(of.call) && this.#exchange.say(input));
    this.#calls.set(of.call, { caller, taken: 0 });
    say({ do: "call", ...of, method, token: token?.slice(0, TOKEN_LENGTH_MAX) ?? null, hasLeader, bytes: request });
    return {
      send: (bytes) => say({ do: "send", ...of, bytes }),
      halfClose: () => say({ do: "half-close", ...of }),
      cancel: () => {
        say({ do: "cancel", ...of });
        this.#calls.delete(of.call);
      },
    };
  }

  hear(heard: ServerMessage): void {
    [this.#heardMs, this.#pinged] = [performance.now(), 0];
    if (heard.is === "pong") for (const pong of this.#pings.splice(0)) pong();
    else if (heard.is === "closed") this.#exchange.drop();
    else if (heard.is === "message") {
      const { call, bytes, weight } = heard;
      this.#calls.get(call)?.caller.message(bytes, () => this.#took(call, weight));
    } else if (heard.is === "end") {
      const open = this.#calls.get(heard.call);
      this.#calls.delete(heard.call);
      open?.caller.end(heard.error);
    }
  }

  #took(call: number, weight: number): void {
    const open = this.#calls.get(call);
    if (open === undefined) return;
    open.taken += weight;
    if (open.taken < GIVE_BACK_BYTES) return;
    this.#exchange.say({ do: "window", connection: this.#connection, call, taken: open.taken });
    open.taken = 0;
  }
}
