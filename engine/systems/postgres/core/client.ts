/**
 * A PostgreSQL client connection that behaves like libpq: one query at a time, to the first host that accepts writes.
 * It never reconnects by itself, because a new session would not hold the old one's locks. A query timeout closes the
 * connection.
 */
import { type Micros, SECOND } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { ConnectionId, Env, ProcessInput, Stamp } from "../../../bus/process.ts";
import { running } from "../../../bus/timers.ts";
import { errorIn, type Login, type PgClientMessage, type PgResponse, type PgServerMessage } from "./protocol.ts";

export interface PgQueryRequest {
  readonly sql: string;
  /** Credentials for connecting if there is no connection. Without them the query fails in that case. */
  readonly login?: Login;
  /** The index of the host to connect to, even if it is a replica. */
  readonly server?: number;
}

export type PgQueryOutcome = { readonly n: number } & (
  | { readonly answer: PgResponse }
  | { readonly failure: string; readonly wasSent: boolean }
);

interface Call extends PgQueryRequest {
  readonly n: number;
  readonly until: Micros | null;
}

export interface ClientState {
  incarnation: number;
  now: Micros;
  /** The counter from which calls and connections get their numbers. */
  count: number;
  host: number;
  /** The number of hosts that have been tried without success for the first queued call. */
  tried: number;
  connection: ConnectionId | null;
  phase: "connecting" | "idle" | "busy";
  connectBy: Micros;
  /** Why there is no connection. */
  disconnectReason: string;
  calls: readonly Call[];
  came: readonly PgQueryOutcome[];
}

const CONNECT_TIMEOUT: Micros = 2 * SECOND;
const CLOSED = "server closed the connection unexpectedly";
const NO_CONNECTION = "no connection to the server";

export class PostgresClient {
  state: ClientState = {
    incarnation: 0,
    now: 0,
    count: 0,
    host: 0,
    tried: 0,
    connection: null,
    phase: "idle",
    connectBy: 0,
    disconnectReason: NO_CONNECTION,
    calls: [],
    came: [],
  };
  readonly #hosts: readonly ProcessId[];
  readonly #env: Env;

  constructor(hosts: readonly ProcessId[], env: Env) {
    this.#hosts = hosts;
    this.#env = env;
  }

  query(asked: PgQueryRequest, timeout: Micros | null): number {
    const { state } = this;
    if (this.#hosts[asked.server ?? 0] === undefined) throw new Error(`there is no server ${Number(asked.server) + 1}`);
    const n = ++state.count;
    state.calls = [...state.calls, { ...asked, n, until: timeout === null ? null : state.now + timeout }];
    this.#sendNextCall();
    return n;
  }

  /** A query that was already sent still gets a response: an error if the cancel request arrived in time. */
  cancel(n: number): void {
    const { calls, phase } = this.state;
    if (calls[0]?.n === n && phase === "busy") return this.#send({ type: "pg-cancel" });
    if (calls[0]?.n === n && phase === "connecting") this.#hangUp(NO_CONNECTION);
    this.#finish({ n, failure: "canceled", wasSent: false });
    this.#sendNextCall();
  }

  /** Closes the connection and fails all pending calls. Returns a call number, whose outcome is available at once. */
  close(): number {
    const n = ++this.state.count;
    this.#hangUp(NO_CONNECTION);
    for (const call of this.state.calls) this.#finish({ n: call.n, failure: NO_CONNECTION, wasSent: true });
    this.#finish({ n, answer: { said: [], status: null } });
    return n;
  }

  on(input: ProcessInput, { mono }: Stamp): void {
    const { state } = this;
    state.now = mono;
    if (input.type === "boot") state.incarnation = input.incarnation;
    if (input.type === "wake") this.#timeOut();
    if ("connection" in input && input.connection === state.connection) {
      const login = state.calls[0]?.login;
      if (input.type === "connected" && login !== undefined)
        this.#send({ type: "pg-startup", ...login, name: login.name || `${this.#env.id}/psql` });
      if (input.type === "received") this.#onMessage(input.data as PgServerMessage);
      if (input.type === "closed") this.#onConnectionLost(state.phase === "connecting" ? "Connection refused" : CLOSED);
    }
    this.#sendNextCall();
  }

  take(): readonly PgQueryOutcome[] {
    const { came } = this.state;
    this.state.came = [];
    return came;
  }

  /** Returns the pending deadlines, on the monotonic clock. */
  timers(): Micros[] {
    const { calls, phase, connectBy } = this.state;
    return running([calls[0]?.until ?? null, phase === "connecting" ? connectBy : null]);
  }

  #onMessage(message: PgServerMessage): void {
    const { state } = this;
    if (message.type === "pg-ready") {
      if (message.standby && state.calls[0]?.server === undefined) this.#onConnectionLost("session is read-only");
      else state.phase = "idle";
    } else if (message.status === null) {
      const last = errorIn(message);
      this.#onConnectionLost(last === undefined ? CLOSED : `FATAL:  ${last.message}`);
    } else {
      state.phase = "idle";
      this.#finish({ n: message.n, answer: { said: message.said, status: message.status } });
    }
  }

  #timeOut(): void {
    const { state } = this;
    if ((state.calls[0]?.until ?? Number.POSITIVE_INFINITY) <= state.now) state.tried = this.#hosts.length;
    if (this.timers().some((at) => at <= state.now)) this.#onConnectionLost("timeout expired");
  }

  #onConnectionLost(failure: string): void {
    const { state } = this;
    const {
      phase,
      calls: [call],
    } = state;
    this.#hangUp(failure);
    if (phase === "connecting") {
      state.host = (state.host + 1) % this.#hosts.length;
      if (++state.tried < this.#hosts.length && call?.server === undefined) return;
    }
    if (call !== undefined) this.#finish({ n: call.n, failure, wasSent: phase === "busy" });
  }

  #hangUp(disconnectReason: string): void {
    if (this.state.connection !== null) this.#env.out.close(this.state.connection);
    Object.assign(this.state, { connection: null, phase: "idle", disconnectReason });
  }

  #finish(came: PgQueryOutcome): void {
    const { state } = this;
    state.calls = state.calls.filter(({ n }) => n !== came.n);
    state.came = [...state.came, came];
    state.tried = 0;
  }

  #sendNextCall(): void {
    const { state } = this;
    for (let [call] = state.calls; call !== undefined && state.phase === "idle"; [call] = state.calls) {
      if (state.connection !== null) {
        state.phase = "busy";
        this.#send({ type: "pg-query", n: call.n, sql: call.sql });
      } else if (call.login === undefined) this.#finish({ n: call.n, failure: state.disconnectReason, wasSent: false });
      else {
        state.phase = "connecting";
        state.connectBy = state.now + CONNECT_TIMEOUT;
        state.connection = `${this.#env.id}/${state.incarnation}/${++state.count}`;
        this.#env.out.open(state.connection, this.#hosts[call.server ?? state.host] as ProcessId);
      }
    }
  }

  #send(message: PgClientMessage): void {
    if (this.state.connection !== null) this.#env.out.transmit(this.state.connection, message);
  }
}
