/**
 * Models client-go's transport: one HTTP/2 connection to whichever API server accepts it. A request timeout does not
 * close the connection, so a client stays with an unresponsive server until the health check fails.
 */
import { present } from "../../base/assert.ts";
import { type Micros, SECOND } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { ConnectionId, Env, ProcessInput, Stamp } from "../../bus/process.ts";
import { running } from "../../bus/timers.ts";
import { type Driver, type DriverOutcome, keepStamp, NO_OUTCOMES } from "../contract/driver.ts";
import type { ApiFrame, ApiRequest } from "./core/api.ts";

/** The health check: a ping after 30 s without a frame, and 15 s for the reply. */
const SILENCE_MAX: Micros = 45 * SECOND;

interface Call {
  readonly stream: number;
  readonly request: ApiRequest;
  /** On the monotonic clock, like a Go context's deadline. */
  readonly deadline: Micros | null;
}

interface State {
  incarnation: number;
  /** The number of connection attempts. Each goes to the next server. */
  dials: number;
  refusals: number;
  connection: ConnectionId | null;
  /** Null until the connection is open. */
  heardAt: Micros | null;
  streams: number;
  calls: readonly Call[];
}

export class KubernetesDriver implements Driver {
  readonly #servers: readonly ProcessId[];
  readonly #env: Env;
  readonly #stamp: Stamp = { mono: 0, wall: 0, awake: 0 };
  #state: State = { incarnation: 0, dials: 0, refusals: 0, connection: null, heardAt: null, streams: 0, calls: [] };

  constructor(servers: readonly ProcessId[], env: Env) {
    this.#servers = servers;
    this.#env = env;
  }

  call(request: object, timeout: Micros | null): number {
    const state = this.#state;
    state.streams += 1;
    const deadline = timeout === null ? null : this.#stamp.mono + timeout;
    const call = { stream: state.streams, request: request as ApiRequest, deadline };
    state.calls = [...state.calls, call];
    if (state.connection === null) this.#dial();
    else this.#sendRequest(call);
    return call.stream;
  }

  watch(): number {
    throw new Error("Leases are not watched");
  }

  unwatch(): void {}

  forget(stream: number): void {
    this.#state.calls = this.#state.calls.filter((call) => call.stream !== stream);
  }

  cancel(stream: number): void {
    this.forget(stream);
    this.#transmit({ type: "http-reset", stream });
  }

  on(input: ProcessInput, stamp: Stamp): readonly DriverOutcome[] {
    keepStamp(this.#stamp, stamp);
    if (input.type === "boot") this.#state.incarnation = input.incarnation;
    const late = this.#timeOut();
    return "connection" in input && input.connection === this.#state.connection
      ? [...late, ...this.#onInput(input)]
      : late;
  }

  take(): readonly DriverOutcome[] {
    return NO_OUTCOMES;
  }

  timers(): Micros[] {
    const { awake, mono } = this.#stamp;
    return running(this.#state.calls.map(({ deadline }) => deadline)).map((at) => at + awake - mono);
  }

  checkpoint(): State {
    return { ...this.#state };
  }

  restore(checkpoint: unknown): void {
    this.#state = { ...(checkpoint as State) };
  }

  #onInput(input: ProcessInput): readonly DriverOutcome[] {
    const state = this.#state;
    if (input.type === "closed") return this.#closed();
    state.heardAt = this.#stamp.mono;
    state.refusals = 0;
    if (input.type === "connected") for (const call of state.calls) this.#sendRequest(call);
    const frame = input.type === "received" ? (input.data as ApiFrame) : null;
    if (frame?.type !== "http-response" || !state.calls.some(({ stream }) => stream === frame.stream))
      return NO_OUTCOMES;
    this.forget(frame.stream);
    return [{ type: "answer", ticket: frame.stream, body: frame.response }];
  }

  /** As behind a load balancer, a client is refused only when all servers refuse. */
  #closed(): readonly DriverOutcome[] {
    const state = this.#state;
    if (state.heardAt !== null) return this.#dropConnection("connection reset by peer");
    state.refusals += 1;
    if (state.refusals >= this.#servers.length) return this.#dropConnection("connection refused");
    this.#dial();
    return NO_OUTCOMES;
  }

  #timeOut(): readonly DriverOutcome[] {
    const { calls, connection, heardAt } = this.#state;
    const { mono } = this.#stamp;
    const late = calls.filter(({ deadline }) => deadline !== null && deadline <= mono);
    if (late.length === 0 || connection === null) return NO_OUTCOMES;
    for (const { stream } of late) this.cancel(stream);
    const failures = this.#failures(late, "context deadline exceeded");
    if (heardAt !== null && mono < heardAt + SILENCE_MAX) return failures;
    this.#env.out.close(connection);
    return [...failures, ...this.#dropConnection("http2: client connection lost")];
  }

  #dropConnection(error: string): readonly DriverOutcome[] {
    const failures = this.#failures(this.#state.calls, error);
    this.#state = { ...this.#state, connection: null, heardAt: null, refusals: 0, calls: [] };
    return failures;
  }

  #failures(calls: readonly Call[], error: string): readonly DriverOutcome[] {
    return calls.map(({ stream }) => ({ type: "error", ticket: stream, error, unknown: this.#state.heardAt !== null }));
  }

  #dial(): void {
    const state = this.#state;
    const server = present(this.#servers[state.dials % this.#servers.length], "an API server");
    state.dials += 1;
    state.connection = `${this.#env.id}/${state.incarnation}/${state.dials}`;
    this.#env.out.open(state.connection, server);
  }

  #sendRequest({ stream, request }: Call): void {
    this.#transmit({ type: "http-request", stream, request });
  }

  #transmit(frame: ApiFrame): void {
    const { connection, heardAt } = this.#state;
    if (connection !== null && heardAt !== null) this.#env.out.transmit(connection, frame);
  }
}
