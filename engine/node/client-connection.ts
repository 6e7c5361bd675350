/** One connection of a real program, as its twin in the world: calls go in as commands, and their answers come back. */
import { performance } from "node:perf_hooks";
import type { Bytes } from "../systems/etcd/core/api/bytes.ts";
import type { EtcdError } from "../systems/etcd/core/api/errors.ts";
import { GIVE_BACK_BYTES } from "../systems/etcd/core/api/flow.ts";
import type { AnyMethod, Metadata } from "../systems/etcd/core/api/methods.ts";
import type { Release } from "../systems/etcd/core/releases.ts";
import type { ServerMessage } from "../gateway/protocol.ts";
import { NAME_LENGTH_MAX, type OutsideInput, TOKEN_LENGTH_MAX } from "../sim/commands/outside.ts";

export interface Caller {
  /** @param taken to be called when the program has taken it: a watch sends no faster */
  message(bytes: Bytes, taken: () => void): void;
  end(error: EtcdError | null): void;
}

export interface Call {
  readonly send: (bytes: Bytes) => void;
  readonly halfClose: () => void;
  readonly cancel: () => void;
}

/** What a line needs of the switchboard. */
export interface Exchange {
  readonly release: Release;
  readonly say: (input: OutsideInput) => void;
  readonly hold: (bytes: number) => void;
  readonly isCrowded: () => boolean;
  readonly whenFree: (goOn: () => void) => void;
  readonly drop: () => void;
}

/** Libraries ping behind nearly every answer, to measure the line. A member that has just spoken need not be asked. */
const FRESH_MS = 100;
const PINGS_MAX = 1_000;

export class Line {
  readonly #connection: number;
  readonly #exchange: Exchange;
  readonly #calls = new Map<number, { readonly caller: Caller; taken: number }>();
  readonly #pings: (() => void)[];
  #count = 0;
  #heardMs = 0;
  /** Since then. */
  #pinged = 0;
  #isIntroduced = false;

  /** @param onOpen when the member serves it */
  constructor(connection: number, exchange: Exchange, onOpen: (line: Line) => void) {
    this.#connection = connection;
    this.#exchange = exchange;
    this.#pings = [() => onOpen(this)];
  }

  get release(): Release {
    return this.#exchange.release;
  }

  /** The world is behind with what was said: nothing more is to be read until `whenFree`. */
  get isCrowded(): boolean {
    return this.#exchange.isCrowded();
  }

  whenFree(goOn: () => void): void {
    this.#exchange.whenFree(goOn);
  }

  /** So many bytes more, or fewer, are kept in memory for this connection. */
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
