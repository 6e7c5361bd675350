/**
 * Runs a fault matrix condition (a cluster state; see `conditions.ts`) against Lockstep's cluster in simulated time.
 * The calls pass through the gateway's HTTP/2, HTTP/1 and WebSocket code as they do under `lockstep etcd`; only the
 * sockets and the clock are replaced.
 */
import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import { setImmediate } from "node:timers/promises";
import TinyQueue from "tinyqueue";
import { present } from "../../../engine/base/assert.ts";
import { GatewaySession } from "../../../engine/gateway/session.ts";
import { gatewaySpec } from "../../../engine/gateway/spec.ts";
import { ConnectionManager } from "../../../engine/node/connection-manager.ts";
import type { ProtocolClock } from "../../../engine/node/wire/clock.ts";
import { serveConnection } from "../../../engine/node/wire/connection.ts";
import { NO_LIMIT } from "../../../engine/run/position.ts";
import { Run } from "../../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { MEMBER_IDS } from "../../../engine/systems/contract/cluster.ts";
import type { EtcdRelease } from "../../../engine/systems/etcd/core/releases.ts";
import type { MatrixCluster, MemberFault } from "./cluster.ts";
import type { MatrixCondition } from "./conditions.ts";
import { MemorySocket } from "./memory-socket.ts";
import { runCondition, type Outcomes } from "./observe.ts";

export interface SimulationOptions {
  readonly release: EtcdRelease;
  /** Default: 1 */
  readonly seed?: number;
  /** An older engine whose rules the members follow. Default: the current engine. */
  readonly engine?: number;
}

/** Time advances in small steps after traffic, and in growing ones while nothing happens. */
const [STEP_MS_MIN, STEP_MS_MAX] = [2, 128];
const LIMIT_MS = 180_000;
/** Node's HTTP/2 and the connection manager each defer their writes by one turn of the event loop. */
const IDLE_TURNS = 3;
/** These ports appear only in the members' URLs. */
const PORTS = [2379, 22379, 32379];

export async function observeSimulated(condition: MatrixCondition, options: SimulationOptions): Promise<Outcomes> {
  const cluster = new SimulatedCluster(options);
  return await cluster.drive(runCondition(cluster, condition));
}

class SimulatedCluster implements MatrixCluster, ProtocolClock {
  readonly #run: Run;
  readonly #session: GatewaySession;
  readonly #connections: ConnectionManager;
  readonly #timers = new TinyQueue<{ readonly atMs: number; fire: (() => void) | null }>([], (a, b) => a.atMs - b.atMs);
  #nowMs = 0;
  #activity = 0;

  constructor({ release, seed = 1, engine }: SimulationOptions) {
    const spec = { ...gatewaySpec(seed, PORTS, { release }), ...(engine !== undefined && { engine }) };
    this.#run = new Run(spec, [], NO_LIMIT, ALL_SYSTEMS);
    this.#session = new GatewaySession(this.#run, () => this.#nowMs);
    this.#connections = new ConnectionManager((inputs) => this.#session.receive(inputs));
  }

  connect(member: number): Duplex {
    const [near, far] = MemorySocket.pair(() => (this.#activity += 1));
    const socket = far as unknown as Socket;
    far.once("data", (first: Buffer) => {
      far.pause().unshift(first);
      const isHttp2 = first.toString("latin1", 0, 4) === "PRI ";
      this.#connections.connect(socket, present(MEMBER_IDS[member], "a member"), { pid: 1, name: "matrix" }, (line) =>
        serveConnection(socket, line, isHttp2, { allowedHosts: [], clock: this }),
      );
    });
    return near;
  }

  inject(fault: MemberFault, member: number): Promise<void> {
    const process = present(MEMBER_IDS[member], "a member");
    const refusal = this.#run.command({ type: fault === "kill" ? "crash" : fault, process });
    return refusal === null ? Promise.resolve() : Promise.reject(new Error(`${fault} ${process}: ${refusal.rule}`));
  }

  nowMs(): number {
    return this.#nowMs;
  }

  after(ms: number, fire: () => void): () => void {
    const timer = { atMs: this.#nowMs + ms, fire: fire as (() => void) | null };
    this.#timers.push(timer);
    return () => (timer.fire = null);
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.after(ms, resolve));
  }

  /** Advances time until `work` has settled. Time stands still while bytes are in transit. */
  async drive<T>(work: Promise<T>): Promise<T> {
    const state = { isDone: false };
    const finish = (): boolean => (state.isDone = true);
    void work.then(finish, finish);
    for (let stepMs = STEP_MS_MIN; !state.isDone;) {
      if (this.#nowMs > LIMIT_MS) throw new Error(`the condition has not ended after ${LIMIT_MS} ms of simulated time`);
      const before = this.#activity;
      this.#nowMs = Math.min(this.#nowMs + stepMs, this.#timers.peek()?.atMs ?? Number.POSITIVE_INFINITY);
      const outputs = await this.#session.turn();
      this.#connections.receive(outputs);
      this.#activity += outputs.length;
      for (; (this.#timers.peek()?.atMs ?? Number.POSITIVE_INFINITY) <= this.#nowMs; this.#activity += 1)
        this.#timers.pop()?.fire?.();
      const isBusy = this.#activity > before;
      if (isBusy) await this.#drain();
      stepMs = isBusy ? STEP_MS_MIN : Math.min(2 * stepMs, STEP_MS_MAX);
    }
    this.#connections.disconnectAll();
    return await work;
  }

  async #drain(): Promise<void> {
    for (let idle = 0; idle < IDLE_TURNS;) {
      const before = this.#activity;
      await setImmediate();
      idle = this.#activity === before ? idle + 1 : 0;
    }
    // Client input enters the simulation at this instant, not after the next step.
    this.#connections.receive(await this.#session.turn());
  }
}
