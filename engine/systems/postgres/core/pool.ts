/**
 * A model of PgBouncer on the server's machine, which lends a few server sessions to clients. It tracks transactions,
 * but not locks or settings: those stay with the session and pass to its next client.
 */
import { type Micros, SECOND } from "../../../base/units.ts";
import type { Stamp } from "../../../bus/process.ts";
import type { Database } from "./database.ts";
import type { Pid } from "./locks.ts";
import type { PgSettings } from "./settings.ts";

export interface PoolConfig {
  /** `no-reset`: session mode with an empty `server_reset_query`, as the pools inside applications behave. */
  readonly mode: "session" | "no-reset" | "transaction";
  readonly size: number;
}

export interface PooledSession {
  readonly pid: Pid;
  readonly openedAt: Micros;
  /** Null while the session is lent to a client or is being reset. */
  readonly freeSince: Micros | null;
}

export const QUERY_WAIT_TIMEOUT: Micros = 120 * SECOND;
const SERVER_IDLE_TIMEOUT: Micros = 600 * SECOND;
const SERVER_LIFETIME: Micros = 3_600 * SECOND;

const closeTimeOf = ({ openedAt, freeSince }: PooledSession): Micros =>
  freeSince === null ? Number.POSITIVE_INFINITY : Math.min(freeSince + SERVER_IDLE_TIMEOUT, openedAt + SERVER_LIFETIME);

export class Pool {
  /** LIFO: the most recently returned session is last, and is lent first. */
  state: readonly PooledSession[] = [];
  readonly config: PoolConfig;
  readonly #database: Database;
  readonly #settings: PgSettings;
  readonly #now: Stamp;

  constructor(config: PoolConfig, database: Database, settings: PgSettings, now: Stamp) {
    this.config = config;
    this.#database = database;
    this.#settings = settings;
    this.#now = now;
  }

  /** Lends a session to a client. Returns null if the pool is exhausted. */
  lend(name: string): Pid | null {
    const free = this.state.findLast(({ freeSince }) => freeSince !== null);
    if (free === undefined && this.state.length >= this.config.size) return null;
    const lent = free ?? { pid: this.#database.connect(this.#settings), openedAt: this.#now.mono };
    this.#put({ ...lent, freeSince: null });
    const session = this.#database.session(lent.pid);
    session.settings = { ...session.settings, application_name: name };
    return lent.pid;
  }

  takeBack(pid: Pid): void {
    const own = this.state.find((one) => one.pid === pid);
    if (own !== undefined) this.#put({ ...own, freeSince: this.#now.mono });
  }

  /** A session with a running query or an open transaction cannot be reused. */
  onClientDisconnect(pid: Pid): void {
    const { query, transaction } = this.#database.session(pid);
    if (query !== null || transaction !== null) this.#close(pid);
    else if (this.config.mode === "session") this.#database.ask(pid, "DISCARD ALL");
    else this.takeBack(pid);
  }

  forget(pid: Pid): void {
    this.state = this.state.filter((one) => one.pid !== pid);
  }

  closeOld(): void {
    for (const one of this.state) if (closeTimeOf(one) <= this.#now.mono) this.#close(one.pid);
  }

  timers(): Micros[] {
    return this.state.map(closeTimeOf);
  }

  #close(pid: Pid): void {
    this.forget(pid);
    this.#database.abandon(pid);
  }

  #put(one: PooledSession): void {
    this.forget(one.pid);
    this.state = [...this.state, one];
  }
}
