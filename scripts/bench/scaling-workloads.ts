/** Workloads with a size: the number of events, keys, clients or watchers. Those named `page-…` also build the view. */
import { assert, present } from "../../engine/base/assert.ts";
import { MS, SECOND } from "../../engine/base/units.ts";
import { HeadlessRun } from "../../engine/gateway/headless-run.ts";
import type { GatewayOutput } from "../../engine/gateway/protocol.ts";
import { GatewaySession } from "../../engine/gateway/session.ts";
import { gatewaySpec } from "../../engine/gateway/spec.ts";
import { LAB_CASES } from "../../engine/labs/all-cases.ts";
import { DEFAULT_CONFIG } from "../../engine/run/config.ts";
import { labRunConfig } from "../../engine/run/labs.ts";
import { Run } from "../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../engine/run/systems.ts";
import type { ProcessId } from "../../engine/bus/command.ts";
import type { OutsideInput } from "../../engine/bus/commands/outside.ts";
import { clientIds } from "../../engine/systems/contract/cluster.ts";
import { WatchCreateRequest } from "../../engine/systems/etcd/core/api/messages.ts";
import { create } from "../../engine/systems/etcd/core/api/proto.ts";
import { bytesOf } from "../../e2e/fixtures/gateway/client.ts";

/** Does the measured work, and returns the number of units. */
export type Work = () => Promise<number>;

export interface Workload {
  /** The usual size. */
  readonly size: number;
  readonly of: string;
  /** The unit of work. */
  readonly unit: string;
  readonly prepare: (size: number) => Promise<Work>;
}

type Host = "node" | "page";

const FRAME_MS = 16;
const CONNECTIONS = 16;
const PUTS_PER_CLIENT = 100;
const REPETITIONS = 8;
/** Few enough that no watch fills its flow-control window. */
const WATCHED_PUTS = 50;

export const WORKLOADS = {
  events: { size: 100_000, of: "events", unit: "event", prepare: writes },
  keys: keys("node"),
  "page-keys": keys("page"),
  clients: clients("node"),
  "page-clients": clients("page"),
  "lock-clients": { size: 5, of: "clients", unit: "acquisition", prepare: repeated(lockClients, REPETITIONS) },
  watchers: watchers("node"),
  "page-watchers": watchers("page"),
} as const satisfies Record<string, Workload>;

export type WorkloadName = keyof typeof WORKLOADS;

/** Several runs as one, which retains all of them. A single run may retain too little to tell from the heap's noise. */
export function repeated(prepare: Workload["prepare"], times: number): Workload["prepare"] {
  return async (size) => {
    const runs = await Promise.all(Array.from({ length: times }, () => prepare(size)));
    return async () => {
      let units = 0;
      for (const work of runs) units += await work();
      return units;
    };
  };
}

/** Five members and ten writes a second, recorded and checked. */
async function writes(events: number): Promise<Work> {
  const run = new Run({ seed: 7, config: DEFAULT_CONFIG });
  const client = present(clientIds(DEFAULT_CONFIG)[0], "a client");
  return async () => {
    for (let i = 0; run.position.n < events; i += 1) {
      run.command({ type: "write", client, member: null, value: `value ${i}` });
      await run.advance(run.position.at + 100 * MS);
      if (i % 10 === 0) run.delta();
    }
    return run.position.n;
  };
}

/** All clients contend for etcd's fair lock in the sandbox, until each has held it. */
async function lockClients(count: number): Promise<Work> {
  const { lab, seed } = present(
    LAB_CASES.find(({ id }) => id === "fifty-fair"),
    "the story of fifty clients",
  );
  const client = { startAt: 0, params: { work: 10 * MS } };
  const config = labRunConfig({ ...lab, clients: Array.from({ length: count }, () => client) });
  const run = new Run({ seed, config }, [], undefined, ALL_SYSTEMS);
  await run.advance(lab.warmUp);
  return async () => {
    const finished = new Set<ProcessId>();
    while (finished.size < count) {
      assert(run.position.at < 600 * SECOND, "every client gets the lock");
      await run.advance(run.position.at + FRAME_MS * MS);
      const changed = run.delta().parts?.lab;
      for (const { id, state } of changed?.fields.clients ?? changed?.rows?.clients ?? [])
        if (state === "done") finished.add(id);
    }
    return count;
  };
}

function keys(host: Host): Workload {
  const prepare = async (count: number): Promise<Work> => {
    const gateway = await ManualGateway.open(host, CONNECTIONS);
    return () => gateway.put(count, CONNECTIONS, (n) => `key-${n}`);
  };
  return { size: 5_000, of: "keys", unit: "put", prepare };
}

function clients(host: Host): Workload {
  const prepare = async (count: number): Promise<Work> => {
    const gateway = await ManualGateway.open(host, count);
    return () => gateway.put(count * PUTS_PER_CLIENT, count, (n) => `key-${n % CONNECTIONS}`);
  };
  return { size: 50, of: "connections", unit: "put", prepare };
}

function watchers(host: Host): Workload {
  const prepare = async (count: number): Promise<Work> => {
    const gateway = await ManualGateway.open(host, CONNECTIONS);
    return async () => {
      await gateway.watch(count, "key");
      await gateway.put(WATCHED_PUTS, 1, () => "key");
      await gateway.runUntil(() => gateway.watchResponses === count * (1 + WATCHED_PUTS));
      return count * WATCHED_PUTS;
    };
  };
  return { size: 100, of: "watchers of one key", unit: "notification", prepare };
}

/** The gateway's session on a manual clock, without sockets. */
class ManualGateway {
  watchResponses = 0;
  readonly #session: GatewaySession;
  readonly #page: Run | null;
  readonly #watchCalls = new Set<number>();
  #ms = 0;
  #calls = 0;

  private constructor(host: Host) {
    const spec = gatewaySpec(7, [1, 2, 3]);
    this.#page = host === "page" ? new Run(spec, [], undefined, ALL_SYSTEMS) : null;
    const run = this.#page ?? new HeadlessRun(ALL_SYSTEMS, spec, { faults: [], onNotice: () => undefined });
    this.#session = new GatewaySession(run, () => this.#ms);
  }

  static async open(host: Host, connections: number): Promise<ManualGateway> {
    const gateway = new ManualGateway(host);
    await gateway.runUntil(() => gateway.#ms >= 5_000);
    for (let i = 0; i < connections; i += 1)
      gateway.#send({ do: "open", connection: i + 1, to: `n${(i % 3) + 1}` as ProcessId, name: "bench" });
    await gateway.runUntil(() => gateway.#ms >= 5_100);
    return gateway;
  }

  /** Each of the first connections has one put in flight at a time. Values have 100 bytes. */
  async put(count: number, connections: number, keyOf: (n: number) => string): Promise<number> {
    let [sent, answered] = [0, 0];
    const next = (connection: number): void => {
      if (sent === count) return;
      this.#call(connection, "KV/Put", bytesOf("KV/Put", { key: keyOf(sent), value: String(sent).padStart(100, "x") }));
      sent += 1;
    };
    for (let connection = 1; connection <= connections; connection += 1) next(connection);
    await this.runUntil(
      () => answered === count,
      (output) => {
        if (output.is !== "end") return;
        assert(output.error === null, "every put succeeds");
        answered += 1;
        next(output.connection);
      },
    );
    return count;
  }

  async watch(count: number, key: string): Promise<void> {
    const bytes = bytesOf("Watch/Watch", { createRequest: create(WatchCreateRequest, { key }) });
    for (let i = 0; i < count; i += 1) {
      const connection = (i % CONNECTIONS) + 1;
      const call = this.#call(connection, "Watch/Watch", null);
      this.#watchCalls.add(call);
      this.#send({ do: "send", connection, call, bytes });
    }
    await this.runUntil(() => this.watchResponses === count);
  }

  async runUntil(isDone: () => boolean, onOutput?: (output: GatewayOutput) => void): Promise<void> {
    while (!isDone()) {
      this.#ms += 1;
      assert(this.#ms < 600_000, "the workload ends within ten simulated minutes");
      for (const output of await this.#session.turn()) {
        if (output.is === "message" && this.#watchCalls.has(output.call)) this.watchResponses += 1;
        onOutput?.(output);
      }
      if (this.#ms % FRAME_MS === 0) this.#page?.delta();
    }
  }

  #call(connection: number, method: string, bytes: string | null): number {
    this.#calls += 1;
    this.#send({ do: "call", connection, call: this.#calls, method, token: null, hasLeader: false, bytes });
    return this.#calls;
  }

  #send(input: OutsideInput): void {
    this.#session.receive([{ type: "outside", client: "p1" as ProcessId, input }]);
  }
}
