/** Test fixture: a simulated ensemble with scripted clients. */
import { type Micros, MS, SECOND } from "../../../base/units.ts";
import type { NodeId } from "../../../raft/types.ts";
import { Replica } from "../../../replica/replica.ts";
import type { Command, ProcessId } from "../../../bus/command.ts";
import type { TraceEvent } from "../../../bus/events.ts";
import { InlineHost } from "../../../bus/host.ts";
import type { Env, Process, ProcessInput, ProcessSpec, Stamp } from "../../../bus/process.ts";
import { Simulator, type SimulatorConfig } from "../../../bus/simulator.ts";
import type { ZkCall } from "./api.ts";
import { type ZkCheckpoint, type ZkConfig, ZkConn, type ZkNotice } from "./client.ts";
import { DEFAULT_ZOOKEEPER } from "./server.ts";
import { ZooKeeperService } from "./service.ts";

/** A scripted client: it sends each call at its awake time and records the notices. */
export interface ZkClientScript {
  readonly name: string;
  readonly servers: readonly string[];
  readonly watchesAgain?: boolean;
  readonly givesUp?: boolean;
  readonly timeout?: Micros;
  readonly calls: readonly (readonly [Micros, ZkCall])[];
}

interface ProgramState {
  readonly conn: ZkCheckpoint;
  readonly asked: number;
  readonly heard: readonly ReceivedNotice[];
}

export type ReceivedNotice = { readonly at: Micros; readonly notice: ZkNotice };

class Program implements Process {
  readonly #script: ZkClientScript;
  readonly #conn: ZkConn;
  readonly #env: Env;
  #asked = 0;
  heard: ReceivedNotice[] = [];

  constructor(script: ZkClientScript, env: Env) {
    const config: ZkConfig = {
      servers: script.servers as readonly ProcessId[],
      timeout: script.timeout ?? 30 * SECOND,
      watchesAgain: script.watchesAgain ?? true,
      givesUp: script.givesUp ?? false,
    };
    this.#script = script;
    this.#env = env;
    this.#conn = new ZkConn(script.name, config, env.out, env.rng);
  }

  step(input: ProcessInput, stamp: Stamp): void {
    if (input.type === "boot") this.#conn.start(input.incarnation, stamp);
    else this.#conn.step(input, stamp);
    for (let next = this.#next; next !== undefined && next[0] <= stamp.awake; next = this.#next) {
      this.#asked += 1;
      this.#conn.request(next[1], stamp);
    }
    for (const notice of this.#conn.take()) this.heard.push({ at: stamp.mono, notice });
  }

  flush(stamp: Stamp): void {
    const times = [...this.#conn.timers(stamp), this.#next?.[0] ?? null].filter((at) => at !== null);
    this.#env.out.wake(times.length === 0 ? null : Math.min(...times));
  }

  get #next(): readonly [Micros, ZkCall] | undefined {
    return this.#script.calls[this.#asked];
  }

  checkpoint(): ProgramState {
    return { conn: this.#conn.checkpoint(), asked: this.#asked, heard: [...this.heard] };
  }

  restore(checkpoint: unknown): void {
    const { conn, asked, heard } = checkpoint as ProgramState;
    this.#conn.restore(conn);
    this.#asked = asked;
    this.heard = [...heard];
  }
}

export class ZkEnsembleFixture {
  readonly events: TraceEvent[] = [];
  readonly #config: SimulatorConfig;
  readonly #scripts: readonly ZkClientScript[];
  #sim: Simulator;
  #host: InlineHost;

  constructor(members: number, scripts: readonly ZkClientScript[], lossPerMillion = 0) {
    const ids = Array.from({ length: members }, (_, i) => `n${i + 1}` as ProcessId);
    const voters = ids.map((id) => id as string as NodeId);
    const raft = { tick: 100 * MS, electionTicks: 10, electionSpreadTicks: 10, heartbeatTicks: 1 };
    const replica = { voters, ...raft, snapshotEntries: 40, catchUpEntries: 5 };
    this.#scripts = scripts;
    this.#config = {
      seed: 7,
      processes: [
        ...ids.map((id): ProcessSpec => ({ id, kind: "member", present: true, config: replica })),
        ...scripts.map(
          ({ name }): ProcessSpec => ({ id: name as ProcessId, kind: "client", present: true, config: null }),
        ),
      ],
      network: {
        latencyMin: 5 * MS,
        latencyMax: 5 * MS,
        lossPerMillion,
        duplicatePerMillion: lossPerMillion,
        reorderPerMillion: lossPerMillion,
      },
      disk: { fsyncMin: MS, fsyncMax: MS, tornWrites: false },
      settings: { preVote: true, checkQuorum: true, readOnly: "safe", broken: [] },
    };
    this.#host = this.#newHost();
    this.#sim = new Simulator(this.#config, (event) => this.events.push({ ...event }));
  }

  #newHost(): InlineHost {
    return new InlineHost((spec, env) =>
      spec.kind === "member"
        ? new Replica(spec.config as never, new ZooKeeperService(env, DEFAULT_ZOOKEEPER), env)
        : new Program(this.#scripts.find(({ name }) => name === spec.id) as ZkClientScript, env),
    );
  }

  until(at: Micros): this {
    this.#sim.runInline(this.#host, at);
    return this;
  }

  command(command: Command): void {
    this.#sim.command(command, this.#host);
  }

  heard(name: string): readonly ReceivedNotice[] {
    const program = this.#host.get(name as ProcessId);
    if (!(program instanceof Program)) throw new Error(`${name} is not a client`);
    return program.heard;
  }

  /** The events of this type, each with its time and process. */
  of(type: string): readonly { readonly at: Micros; readonly process: string; readonly event: object }[] {
    return this.events
      .filter((event) => (event.event as { readonly type: string }).type === type)
      .map(({ at, process, event }) => ({ at, process: String(process), event }));
  }

  leader(): ProcessId {
    const restarted = this.of("session-timers-restarted").at(-1);
    return restarted?.process as ProcessId;
  }

  /** Discards the simulation and resumes it from a checkpoint. */
  goOnFromCheckpoint(): void {
    const state = this.#sim.state();
    const kept = this.#sim.living().map((spec) => ({
      spec,
      checkpoint: this.#host.get(spec.id).checkpoint(),
    }));
    this.#host = this.#newHost();
    this.#sim = new Simulator(this.#config, (event) => this.events.push({ ...event }), state);
    for (const { spec, checkpoint } of kept) this.#host.restore(spec, checkpoint, this.#sim.outOf(spec.id));
  }
}
