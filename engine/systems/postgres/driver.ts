/**
 * The PostgreSQL client for lab programs, with one connection. A response that contains an error is reported as that
 * error.
 */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { Env, ProcessInput, Stamp } from "../../bus/process.ts";
import type { Driver, DriverOutcome } from "../contract/driver.ts";
import { type ClientState, type PgQueryOutcome, type PgQueryRequest, PostgresClient } from "./core/client.ts";
import { errorIn } from "./core/protocol.ts";

export type PostgresRequest = PgQueryRequest | { readonly close: true };

export class PostgresDriver implements Driver {
  readonly #client: PostgresClient;
  /** The offset between the monotonic and awake clocks. Each input sets it before `timers` is called. */
  #paused: Micros = 0;

  constructor(servers: readonly ProcessId[], env: Env) {
    this.#client = new PostgresClient(servers, env);
  }

  call(request: object, timeout: Micros | null): number {
    return "close" in request ? this.#client.close() : this.#client.query(request as PgQueryRequest, timeout);
  }

  watch(): number {
    throw new Error("PostgreSQL has no such watch");
  }

  unwatch(): void {}

  /** Nothing to do: the lab client ignores a response that no thread waits for. */
  forget(): void {}

  cancel(ticket: number): void {
    this.#client.cancel(ticket);
  }

  on(input: ProcessInput, stamp: Stamp): readonly DriverOutcome[] {
    this.#paused = stamp.mono - stamp.awake;
    this.#client.on(input, stamp);
    return this.take();
  }

  take(): readonly DriverOutcome[] {
    return this.#client.take().map(outcomeOf);
  }

  timers(): Micros[] {
    return this.#client.timers().map((at) => at - this.#paused);
  }

  checkpoint(): unknown {
    return { ...this.#client.state };
  }

  restore(checkpoint: unknown): void {
    this.#client.state = { ...(checkpoint as ClientState) };
  }
}

function outcomeOf(result: PgQueryOutcome): DriverOutcome {
  const ticket = result.n;
  if ("failure" in result) return { type: "error", ticket, error: result.failure, unknown: result.wasSent };
  const error = errorIn(result.answer)?.message;
  return error === undefined
    ? { type: "answer", ticket, body: result.answer }
    : { type: "error", ticket, error, unknown: false };
}
