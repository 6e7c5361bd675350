/**
 * A simulated ZooKeeper ensemble for replaying traces. Its clients send raw packets, without a client library.
 *
 * After each step, virtual time advances until the step's effects have reached every member and client.
 */
import { type Micros, MS, SECOND } from "../../../engine/base/units.ts";
import type { NodeId } from "../../../engine/raft/types.ts";
import { Replica } from "../../../engine/replica/replica.ts";
import type { ProcessId } from "../../../engine/bus/command.ts";
import { InlineHost } from "../../../engine/bus/host.ts";
import type { ConnectionId, Env, Process, ProcessInput, ProcessSpec } from "../../../engine/bus/process.ts";
import { Simulator } from "../../../engine/bus/simulator.ts";
import type { ToClient, ToServer, ZkCall, ZkCredentials } from "../../../engine/systems/zookeeper/core/api.ts";
import { NEWEST } from "../../../engine/systems/zookeeper/core/releases.ts";
import { DEFAULT_ZOOKEEPER } from "../../../engine/systems/zookeeper/core/server.ts";
import { ZooKeeperService } from "../../../engine/systems/zookeeper/core/service.ts";

/** Long enough for a request to be committed and for all members to learn of it. */
const SETTLE: Micros = 10 * MS;
const GIVE_UP: Micros = 20 * SECOND;

export type Packet = ToClient & { readonly type: "reply" | "event" };

export interface Hello {
  readonly timeout: Micros;
  readonly session: ZkCredentials | null;
}

/** One client of the trace: its connection, its pings and the packets it has received. */
class ClientProcess implements Process {
  readonly #env: Env;
  connection: ConnectionId | null = null;
  hello: Hello | null = null;
  greeting: ToServer | null = null;
  packets: Packet[] = [];
  stalled = false;
  lastZxid = 0;
  #xid = 0;
  #connections = 0;

  constructor(env: Env) {
    this.#env = env;
  }

  connect(member: ProcessId, greeting: ToServer): void {
    this.close();
    this.packets = [];
    this.#connections += 1;
    this.connection = `${this.#env.id}/${this.#connections}`;
    this.greeting = greeting;
    this.#env.out.open(this.connection, member);
  }

  request(call: ZkCall): number {
    this.#xid += 1;
    if (this.connection !== null) this.#transmit({ type: "request", xid: this.#xid, call });
    return this.#xid;
  }

  close(): void {
    if (this.connection !== null) this.#env.out.close(this.connection);
    this.connection = null;
    this.hello = null;
    this.stalled = false;
  }

  step(input: ProcessInput, { awake }: { readonly awake: Micros }): void {
    if (input.type === "wake") return this.#ping(awake);
    if (!("connection" in input) || input.connection !== this.connection) return;
    if (input.type === "connected" && this.greeting !== null) this.#transmit(this.greeting);
    if (input.type === "closed") this.connection = null;
    if (input.type !== "received") return;
    const packet = input.data as ToClient;
    if (packet.type === "connected") {
      this.hello = packet;
      return this.#ping(awake);
    }
    if (packet.type === "pong") return;
    if (packet.type === "reply") this.lastZxid = packet.zxid;
    this.packets.push(packet);
  }

  #ping(awake: Micros): void {
    if (this.connection === null || this.hello === null || this.hello.session === null || this.stalled) return;
    this.#transmit({ type: "ping" });
    this.#env.out.wake(awake + Math.floor(this.hello.timeout / 4));
  }

  #transmit(packet: ToServer): void {
    if (this.connection !== null) this.#env.out.transmit(this.connection, packet);
  }

  flush(): void {}
  checkpoint(): unknown {
    return null;
  }
  restore(): void {}
}

export class Ensemble {
  readonly #members: readonly ProcessId[];
  readonly #clients: readonly ProcessId[];
  readonly #sim: Simulator;
  readonly #host: InlineHost;

  /**
   * Clients are assigned to the members round-robin.
   *
   * @param tick ZooKeeper's tickTime
   */
  constructor(members: number, clients: readonly string[], tick: Micros, release: string = NEWEST) {
    this.#members = Array.from({ length: members }, (_, i) => `n${i + 1}` as ProcessId);
    this.#clients = clients.map((name) => `client ${name}` as ProcessId);
    const voters = this.#members.map((id) => id as string as NodeId);
    const raft = { tick: 10 * MS, electionTicks: 10, electionSpreadTicks: 10, heartbeatTicks: 1 };
    const replica = { voters, ...raft, snapshotEntries: 50, catchUpEntries: 10 };
    const zookeeper = {
      ...DEFAULT_ZOOKEEPER,
      release,
      tick,
      proposeAgain: 100 * MS,
      tree: { overflow: "sticks", counters: {} },
    } as const;
    this.#host = new InlineHost((spec, env) =>
      spec.kind === "member" ? new Replica(replica, new ZooKeeperService(env, zookeeper), env) : new ClientProcess(env),
    );
    const latency = { latencyMin: MS / 2, latencyMax: MS / 2 };
    this.#sim = new Simulator(
      {
        seed: 1,
        processes: [
          ...this.#members.map((id): ProcessSpec => ({ id, kind: "member", present: true, config: null })),
          ...this.#clients.map((id): ProcessSpec => ({ id, kind: "client", present: true, config: null })),
        ],
        network: { ...latency, lossPerMillion: 0, duplicatePerMillion: 0, reorderPerMillion: 0 },
        disk: { fsyncMin: MS / 4, fsyncMax: MS / 4, tornWrites: false },
        settings: { preVote: true, checkQuorum: true, readOnly: "safe", broken: [] },
      },
      null,
    );
    this.run(SECOND);
  }

  get now(): Micros {
    return this.#sim.now;
  }

  run(span: Micros): void {
    this.#sim.runInline(this.#host, this.#sim.now + span);
  }

  settle(): void {
    this.run(SETTLE);
  }

  /** Crashes all members and restarts them from their disks. */
  restart(): void {
    for (const process of this.#members) this.#sim.command({ type: "crash", process }, this.#host);
    for (const process of this.#members) this.#sim.command({ type: "restart", process }, this.#host);
    this.run(SECOND);
  }

  /** Retries until a member accepts the client. */
  connect(client: string, timeout: Micros, session: ZkCredentials | null): Hello {
    const wire = this.wire(client);
    const at = this.#clients.indexOf(`client ${client}` as ProcessId);
    const greeting: ToServer = { type: "connect", timeout, session, lastZxid: wire.lastZxid };
    const until = this.now + GIVE_UP;
    while (this.now < until) {
      wire.connect(this.#members[at % this.#members.length] as ProcessId, greeting);
      this.settle();
      for (let waited = 0; wire.hello === null && wire.connection !== null && waited < 50; waited += 1) this.settle();
      if (wire.hello !== null) return wire.hello;
      this.run(20 * MS);
    }
    throw new Error(`no member serves client ${client}`);
  }

  /** Sends the calls and waits for their replies. Returns every packet that the client received, in order. */
  exchange(client: string, calls: readonly ZkCall[]): { readonly first: number; readonly packets: readonly Packet[] } {
    const wire = this.wire(client);
    const xids = calls.map((call) => wire.request(call));
    const until = this.now + GIVE_UP;
    const replies = () => wire.packets.filter(({ type }) => type === "reply").length;
    do this.settle();
    while (replies() < calls.length && wire.connection !== null && this.now < until);
    return { first: xids[0] ?? 0, packets: wire.packets.splice(0) };
  }

  wire(client: string): ClientProcess {
    const id = `client ${client}` as ProcessId;
    const process = this.#host.get(id);
    if (!(process instanceof ClientProcess)) throw new Error(`${id} is not a client`);
    return process;
  }
}
