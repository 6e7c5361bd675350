/** Test fixture: simulated Redis servers and one client that sends commands to them by name. */
import { present } from "../../../base/assert.ts";
import { type Micros, MS, SECOND } from "../../../base/units.ts";
import type { Command, ProcessId } from "../../../bus/command.ts";
import type { TraceEvent } from "../../../bus/events.ts";
import { InlineHost } from "../../../bus/host.ts";
import type { Env, Process, ProcessInput, ProcessSpec, Stamp } from "../../../bus/process.ts";
import { Simulator, type SimulatorSnapshot } from "../../../bus/simulator.ts";
import { type ConnEvent, RedisConn, type RedisConnCheckpoint } from "./client.ts";
import type { RedisPeer, RedisServerConfig } from "./config.ts";
import type { RedisEvent, SentinelEvent } from "./events.ts";
import type { RedisReply } from "./reply.ts";
import { Sentinel, type SentinelConfig } from "./sentinel.ts";
import { RedisServer } from "./server.ts";

const CLIENT = "client" as ProcessId;
const SENTINEL = "sentinel" as ProcessId;

export function peersOf(ids: readonly string[]): readonly RedisPeer[] {
  return ids.map((id) => ({ id: id as ProcessId, host: id, port: 6_379 }));
}

interface ClientState {
  readonly incarnation: number;
  readonly conns: readonly (readonly [string, RedisConnCheckpoint])[];
}

/** A client with one connection to each server. Tests send commands through it between simulation steps. */
class TestClient implements Process {
  readonly #env: Env;
  readonly #conns = new Map<string, RedisConn>();
  readonly events: (ConnEvent & { readonly from: string })[] = [];
  #incarnation = 1;
  now: Micros = 0;

  constructor(env: Env) {
    this.#env = env;
  }

  conn(server: string): RedisConn {
    let conn = this.#conns.get(server);
    if (conn === undefined) {
      const name = `${this.#env.id}/${this.#incarnation}/${server}`;
      conn = new RedisConn({ name, timeout: 2 * SECOND, reconnectAfter: 200 * MS }, server as ProcessId, this.#env.out);
      this.#conns.set(server, conn);
    }
    return conn;
  }

  step(input: ProcessInput, stamp: Stamp): void {
    this.now = stamp.awake;
    if (input.type === "boot") this.#incarnation = input.incarnation;
    for (const [from, conn] of this.#conns)
      for (const event of conn.on(input, stamp.awake)) this.events.push({ ...event, from });
  }
  flush(): void {
    const due = [...this.#conns.values()].flatMap((conn) => conn.nextDue() ?? []);
    this.#env.out.wake(due.length === 0 ? null : Math.min(...due));
  }
  checkpoint(): ClientState {
    return { incarnation: this.#incarnation, conns: [...this.#conns].map(([id, conn]) => [id, conn.checkpoint()]) };
  }
  restore(checkpoint: unknown): void {
    const { incarnation, conns } = checkpoint as ClientState;
    this.#incarnation = incarnation;
    for (const [id, saved] of conns) this.conn(id).restore(saved);
  }
}

export interface RedisTestbedConfig {
  readonly servers: readonly string[];
  /** If set, the first server is the primary and the others are its replicas. Otherwise all are standalone. */
  readonly replicas?: boolean;
  readonly options?: readonly string[];
  /** If set, adds a sentinel with this down-after time. */
  readonly downAfter?: Micros;
  readonly tornWrites?: boolean;
  readonly seed?: number;
}

export interface RedisTestbedState {
  readonly sim: SimulatorSnapshot;
  readonly processes: readonly (readonly [ProcessId, unknown])[];
}

export class RedisTestbed {
  readonly sim: Simulator;
  readonly host: InlineHost;
  readonly trace: TraceEvent[] = [];
  #client: TestClient | null = null;

  constructor(config: RedisTestbedConfig, state: RedisTestbedState | null = null) {
    const { servers, replicas = true, options = [], downAfter, tornWrites = false, seed = 1 } = config;
    const peers = peersOf(servers);
    const primary = servers[0] as ProcessId;
    const specs = servers.map((id, i): ProcessSpec => {
      const replicaOf = replicas && i > 0 ? primary : null;
      const spec: RedisSpec = { type: "redis-server", config: { replicaOf, peers, options } };
      return { id: id as ProcessId, kind: "member", present: true, config: spec };
    });
    if (downAfter !== undefined) {
      const spec: RedisSpec = {
        type: "redis-sentinel",
        config: { name: "mymaster", servers: peers, primary, downAfter },
      };
      specs.push({ id: SENTINEL, kind: "client", present: true, config: spec });
    }
    specs.push({ id: CLIENT, kind: "client", present: true, config: null });
    this.host = new InlineHost((spec, env) => {
      if (spec.config !== null) return buildRedis(spec.config as RedisSpec, env);
      this.#client = new TestClient(env);
      return this.#client;
    });
    const simulatorConfig = {
      seed,
      processes: specs,
      network: {
        latencyMin: 5 * MS,
        latencyMax: 5 * MS,
        lossPerMillion: 0,
        duplicatePerMillion: 0,
        reorderPerMillion: 0,
      },
      disk: { fsyncMin: 2 * MS, fsyncMax: 4 * MS, tornWrites },
      settings: { preVote: false, checkQuorum: false, readOnly: "safe" as const, broken: [] },
    };
    this.sim = new Simulator(simulatorConfig, (traced) => this.trace.push({ ...traced }), state?.sim ?? null);
    if (state === null) {
      this.run(SECOND);
      return;
    }
    const saved = new Map(state.processes);
    for (const spec of this.sim.living()) this.host.restore(spec, saved.get(spec.id), this.sim.outOf(spec.id));
  }

  get client(): TestClient {
    return present(this.#client, "the client");
  }
  get now(): Micros {
    return this.sim.now;
  }

  run(span: Micros): void {
    this.sim.runInline(this.host, this.sim.now + span);
  }

  /** Sends a command and runs the simulation until the reply arrives. Returns null if there is none within 5 s. */
  ask(server: string, ...args: readonly string[]): RedisReply | null {
    return this.askWithin(server, 5 * SECOND, args);
  }
  askWithin(server: string, within: Micros, args: readonly string[]): RedisReply | null {
    const { client } = this;
    client.now = this.sim.now;
    const ticket = client.conn(server).call(args, this.sim.now, null);
    client.flush();
    const end = this.sim.now + within;
    const answer = (): RedisReply | null => {
      const found = client.events.find(
        (event) => event.type === "reply" && event.from === server && event.ticket === ticket,
      );
      return found?.type === "reply" ? found.reply : null;
    };
    while (answer() === null && this.sim.nextAt <= end) this.sim.runRoundInline(this.host);
    return answer();
  }
  /** Like `ask`, but returns the reply's value, or its type if it has no value. */
  value(server: string, ...args: readonly string[]): string | number | null {
    const reply = this.ask(server, ...args);
    if (reply === null) return null;
    return "value" in reply ? reply.value : reply.type;
  }

  /** Sends a command without waiting for the reply. */
  send(server: string, ...args: readonly string[]): void {
    this.client.conn(server).call(args, this.sim.now, null);
    this.client.flush();
  }

  does(command: Command): void {
    const refusal = this.sim.command(command, this.host);
    if (refusal !== null) throw new Error(`refused: ${JSON.stringify(refusal)}`);
  }
  crash(id: string): void {
    this.does({ type: "crash", process: id as ProcessId });
  }
  restart(id: string): void {
    this.does({ type: "restart", process: id as ProcessId });
  }
  cut(a: string, b: string): void {
    const [from, to] = [a, b] as readonly string[] as readonly [ProcessId, ProcessId];
    this.does({
      type: "cut",
      links: [
        { from, to },
        { from: to, to: from },
      ],
    });
  }

  events(process: string): (RedisEvent | SentinelEvent)[] {
    return this.trace.filter((one) => one.process === process).map((one) => one.event as RedisEvent | SentinelEvent);
  }

  state(): RedisTestbedState {
    return {
      sim: this.sim.state(),
      processes: this.sim.living().map(({ id }) => [id, this.host.get(id).checkpoint()] as const),
    };
  }
}

type RedisSpec =
  | { readonly type: "redis-server"; readonly config: RedisServerConfig }
  | { readonly type: "redis-sentinel"; readonly config: SentinelConfig };

function buildRedis(spec: RedisSpec, env: Env): Process {
  switch (spec.type) {
    case "redis-server":
      return new RedisServer(spec.config, env);
    case "redis-sentinel":
      return new Sentinel(spec.config, env);
  }
}
