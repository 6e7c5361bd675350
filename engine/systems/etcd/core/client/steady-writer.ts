/**
 * A client that starts ten puts a second, whether or not the earlier ones have ended, so that an outage shows as a
 * number of failed writes. It uses clientv3's defaults, and therefore calls the members in turn.
 */
import { type Micros, MS, SECOND } from "../../../../base/units.ts";
import type { Env, Process, ProcessInput, Stamp } from "../../../../bus/process.ts";
import { nearest } from "../../../../bus/timers.ts";
import { type ClientOutcome, EtcdClient } from "./client.ts";
import type { EtcdClientConfig } from "./config.ts";

const KEY = "/steady-writer";
const INTERVAL: Micros = 100 * MS;
/** etcdctl's default, which is shorter than the servers' own request timeout. */
const DEADLINE: Micros = 5 * SECOND;

interface State {
  /** Null until the cluster has answered a read. A cluster that is still starting would otherwise cost writes. */
  dueAt: Micros | null;
  puts: number;
}

export class SteadyWriter implements Process {
  readonly #env: Env;
  readonly #client: EtcdClient;
  #state: State = { dueAt: null, puts: 0 };

  constructor(config: EtcdClientConfig, env: Env) {
    this.#env = env;
    this.#client = new EtcdClient(config, env);
  }

  step(input: ProcessInput, stamp: Stamp): void {
    this.#take(this.#client.on(input, stamp));
    if (input.type === "boot") this.#client.call("KV/Range", { key: KEY });
    const state = this.#state;
    if (state.dueAt === null || state.dueAt > stamp.mono) return;
    state.puts += 1;
    this.#client.call("KV/Put", { key: KEY, value: String(state.puts) }, { timeout: DEADLINE });
    // Like Go's ticker, it does not make up for the puts that were due during a pause.
    state.dueAt = stamp.mono + INTERVAL;
  }

  flush(): void {
    this.#take(this.#client.take());
    const timers = this.#client.timers([this.#state.dueAt]);
    this.#env.out.wake(nearest(timers), timers);
  }

  checkpoint(): unknown {
    return { state: { ...this.#state }, client: this.#client.checkpoint() };
  }

  restore(checkpoint: unknown): void {
    const { state, client } = checkpoint as { readonly state: State; readonly client: unknown };
    this.#state = { ...state };
    this.#client.restore(client);
  }

  #take(outcomes: readonly ClientOutcome[]): void {
    if (outcomes.some(({ type }) => type === "answer" || type === "failed"))
      this.#state.dueAt ??= this.#client.now + INTERVAL;
  }
}
