/**
 * The Redis client for lab programs, with one connection per server in use. A call that names no server goes to the
 * presumed primary. If that server is unreachable or replies READONLY, the client moves on to the next.
 */
import { type Micros, MS } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { Env, ProcessInput, Stamp } from "../../bus/process.ts";
import { running } from "../../bus/timers.ts";
import type { Driver, DriverOutcome } from "../contract/driver.ts";
import { type ConnEvent, RedisConn, type RedisConnCheckpoint } from "./core/client.ts";
import type { RedisReply } from "./core/reply.ts";

export interface RedisRequest {
  readonly args: readonly string[];
  /** The server's index. Default: the primary. */
  readonly server?: number;
}

/** The body of a successful call. */
export interface RedisAnswer {
  readonly reply: RedisReply;
}

interface PendingCall {
  readonly number: number;
  readonly server: number;
  readonly ticket: number;
}

interface DriverCheckpoint {
  readonly incarnation: number;
  readonly now: Micros;
  readonly primary: number;
  readonly count: number;
  readonly asked: readonly PendingCall[];
  readonly conns: readonly (readonly [number, RedisConnCheckpoint])[];
}

const NOTHING: readonly DriverOutcome[] = [];
const TIMEOUT: Micros = 500 * MS;
const RECONNECT: Micros = 50 * MS;

export class RedisDriver implements Driver {
  readonly #servers: readonly ProcessId[];
  readonly #env: Env;
  readonly #conns = new Map<number, RedisConn>();
  #incarnation = 0;
  #now: Micros = 0;
  #primary = 0;
  #count = 0;
  #asked: readonly PendingCall[] = [];

  constructor(servers: readonly ProcessId[], env: Env) {
    this.#servers = servers;
    this.#env = env;
  }

  call(asked: object, timeout: Micros | null): number {
    const { args, server = this.#primary } = asked as RedisRequest;
    const ticket = this.#conn(server).call(args, this.#now, timeout ?? TIMEOUT);
    this.#count += 1;
    this.#asked = [...this.#asked, { number: this.#count, server, ticket }];
    return this.#count;
  }

  watch(): number {
    throw new Error("Redis has no such watch");
  }

  unwatch(): void {}

  forget(number: number): void {
    this.#asked = this.#asked.filter((one) => one.number !== number);
  }

  /** A command that was sent cannot be aborted. */
  cancel(number: number): void {
    this.forget(number);
  }

  on(input: ProcessInput, stamp: Stamp): readonly DriverOutcome[] {
    this.#now = stamp.awake;
    if (input.type === "boot") this.#incarnation = input.incarnation;
    const outcomes: DriverOutcome[] = [];
    for (const [server, conn] of this.#conns)
      for (const event of conn.on(input, stamp.awake)) this.#onEvent(server, event, outcomes);
    return outcomes;
  }

  take(): readonly DriverOutcome[] {
    return NOTHING;
  }

  timers(): Micros[] {
    return running(Array.from(this.#conns.values(), (conn) => conn.nextDue()));
  }

  checkpoint(): unknown {
    const saved: DriverCheckpoint = {
      incarnation: this.#incarnation,
      now: this.#now,
      primary: this.#primary,
      count: this.#count,
      asked: this.#asked,
      conns: [...this.#conns].map(([server, conn]) => [server, conn.checkpoint()]),
    };
    return saved;
  }

  restore(checkpoint: unknown): void {
    const { incarnation, now, primary, count, asked, conns } = checkpoint as DriverCheckpoint;
    this.#incarnation = incarnation;
    this.#now = now;
    this.#primary = primary;
    this.#count = count;
    this.#asked = asked;
    for (const [server, saved] of conns) this.#conn(server).restore(saved);
  }

  #conn(server: number): RedisConn {
    const known = this.#conns.get(server);
    if (known !== undefined) return known;
    const id = this.#servers[server];
    if (id === undefined) throw new Error(`there is no server ${server + 1}`);
    const name = `${this.#env.id}/${this.#incarnation}/${id}`;
    const conn = new RedisConn({ name, timeout: TIMEOUT, reconnectAfter: RECONNECT }, id, this.#env.out);
    this.#conns.set(server, conn);
    return conn;
  }

  #onEvent(server: number, event: ConnEvent, outcomes: DriverOutcome[]): void {
    if (event.type === "disconnected") return this.#skipServer(server);
    if (event.type !== "reply" && event.type !== "lost") return;
    const asked = this.#asked.find((one) => one.server === server && one.ticket === event.ticket);
    if (event.type === "lost") this.#skipServer(server);
    if (asked === undefined) return;
    this.forget(asked.number);
    const ticket = asked.number;
    if (event.type === "lost") {
      outcomes.push({ type: "error", ticket, error: event.why, unknown: event.sent });
      return;
    }
    const { reply } = event;
    if (reply.type !== "error") {
      outcomes.push({ type: "answer", ticket, body: { reply } satisfies RedisAnswer });
      return;
    }
    const error = "value" in reply ? reply.value : "error";
    if (error.startsWith("READONLY")) this.#skipServer(server);
    outcomes.push({ type: "error", ticket, error, unknown: false });
  }

  #skipServer(server: number): void {
    if (server === this.#primary) this.#primary = (server + 1) % this.#servers.length;
  }
}

/** The reply as a string or number, or null for nil. */
export function valueOf(body: object): string | number | null {
  const { reply } = body as RedisAnswer;
  return "value" in reply ? reply.value : null;
}
