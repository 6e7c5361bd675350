/**
 * Simulates the servers of a Redis trace, with exact virtual time, no network latency, and one process for all client
 * connections.
 *
 * In a trace, `kill` and `restart` mean SIGKILL, which preserves unsynced writes, whereas a simulated crash is a power
 * cut. So this module keeps the files as they were written and gives them to the restarted server.
 */
import { present } from "../../../engine/base/assert.ts";
import { flatten } from "../../../engine/base/spliced-bytes.ts";
import { type Micros, MS, SECOND } from "../../../engine/base/units.ts";
import type { ProcessId } from "../../../engine/bus/command.ts";
import { InlineHost } from "../../../engine/bus/host.ts";
import type {
  ConnectionId,
  DiskFile,
  Env,
  Out,
  Process,
  ProcessInput,
  ProcessSpec,
  Stamp,
} from "../../../engine/bus/process.ts";
import { Simulator } from "../../../engine/bus/simulator.ts";
import type { RedisPeer, RedisServerConfig } from "../../../engine/systems/redis/core/config.ts";
import type { ClientCommand, Push, RedisServerMessage } from "../../../engine/systems/redis/core/protocol.ts";
import { NEWEST } from "../../../engine/systems/redis/core/releases.ts";
import type { RedisReply } from "../../../engine/systems/redis/core/reply.ts";
import { Sentinel } from "../../../engine/systems/redis/core/sentinel.ts";
import { RedisServer } from "../../../engine/systems/redis/core/server.ts";
import { ASK_FOR_PRIMARY, isSettled, portIn, SENTINEL, SERVICE } from "./trace.ts";

/** The limit for one reply, in virtual time. */
const ANSWER_WITHIN: Micros = 3_600 * SECOND;
const SETTLED_WITHIN: Micros = 60 * SECOND;
const SETTLED_POLL_MS = 10;
const PORT = 6_379;
const CLIENT = "client" as ProcessId;

interface Connection {
  readonly id: ConnectionId;
  readonly pushes: Push[];
  open: boolean;
  closed: boolean;
  sent: number;
  readonly replies: RedisReply[];
}

/** The process that owns the trace's connections. It sends queued commands and collects the replies. */
class ClientProcess implements Process {
  readonly out: Out;
  readonly connections: Map<ConnectionId, Connection>;

  constructor(out: Out, connections: Map<ConnectionId, Connection>) {
    this.out = out;
    this.connections = connections;
  }

  step(input: ProcessInput): void {
    if (input.type !== "connected" && input.type !== "received" && input.type !== "closed") return;
    const connection = this.connections.get(input.connection);
    if (connection === undefined) return;
    if (input.type === "connected") connection.open = true;
    else if (input.type === "closed") connection.closed = true;
    else {
      const message = input.data as RedisServerMessage;
      if (message.type === "push") connection.pushes.push(message.message);
      else connection.replies.push(message.reply);
    }
  }
  flush(): void {}
  checkpoint(): null {
    return null;
  }
  restore(): void {}
}

/** Wraps a server so that its files survive SIGKILL. */
class PersistentServer implements Process {
  readonly #server: RedisServer;
  readonly #files: Map<string, Uint8Array>;

  constructor(config: RedisServerConfig, env: Env, files: Map<string, Uint8Array>) {
    this.#files = files;
    const { out } = env;
    const kept: Out = {
      send: (to, message) => out.send(to, message),
      wake: (awake) => out.wake(awake),
      append: (file, bytes) => {
        files.set(file, new Uint8Array([...(files.get(file) ?? []), ...flatten(bytes)]));
        out.append(file, bytes);
      },
      truncate: (file, length) => {
        files.set(file, (files.get(file) ?? new Uint8Array()).slice(0, length));
      },
      remove: (file) => {
        files.delete(file);
        out.remove(file);
      },
      sync: (token) => out.sync(token),
      open: (connection, to) => out.open(connection, to),
      transmit: (connection, data) => out.transmit(connection, data),
      close: (connection) => out.close(connection),
      emit: out.emit,
    };
    this.#server = new RedisServer(config, { ...env, out: kept });
  }

  step(input: ProcessInput, stamp: Stamp): void {
    if (input.type !== "boot") return this.#server.step(input, stamp);
    const files: DiskFile[] = [...this.#files].map(([name, bytes]) => ({ name, bytes }));
    this.#server.step({ ...input, files }, stamp);
  }
  flush(stamp: Stamp): void {
    this.#server.flush(stamp);
  }
  checkpoint(): unknown {
    return this.#server.checkpoint();
  }
  restore(checkpoint: unknown): void {
    this.#server.restore(checkpoint);
  }
}

export class TraceTestbed {
  readonly #sim: Simulator;
  readonly #host: InlineHost;
  readonly #configs = new Map<ProcessId, RedisServerConfig>();
  readonly #files = new Map<ProcessId, Map<string, Uint8Array>>();
  readonly #peers: readonly RedisPeer[];
  readonly #options: readonly string[];
  readonly #release: string;
  readonly #names = new Map<string, ConnectionId>();
  readonly #connections = new Map<ConnectionId, Connection>();
  #count = 0;
  #downAfter: Micros = 0;

  /** @param nodes every server that the trace uses */
  constructor(options: readonly string[], nodes: readonly string[], release: string = NEWEST) {
    this.#release = release;
    this.#options = options;
    const ids = ["main", ...nodes] as ProcessId[];
    this.#peers = ids.map((id, i) => ({ id, host: "127.0.0.1", port: PORT + i }));
    this.#configs.set("main" as ProcessId, { replicaOf: null, peers: this.#peers, options });
    const spec = (id: ProcessId, present: boolean): ProcessSpec => ({ id, kind: "member", config: null, present });
    this.#host = new InlineHost((one, env) => this.#build(one.id, env));
    const config = {
      seed: 1,
      processes: [...ids.map((id) => spec(id, id === "main")), spec(CLIENT, true), spec(SENTINEL as ProcessId, false)],
      network: { latencyMin: 0, latencyMax: 0, lossPerMillion: 0, duplicatePerMillion: 0, reorderPerMillion: 0 },
      disk: { fsyncMin: 0, fsyncMax: 0, tornWrites: false },
      settings: { preVote: false, checkQuorum: false, readOnly: "safe" as const, broken: [] },
    };
    this.#sim = new Simulator(config, null);
    this.#settle();
    // The recorder's readiness check uses up a client id, so this does the same.
    this.#ask("main", ["PING"]);
  }

  get now(): Micros {
    return this.#sim.now;
  }

  open(name: string, node: string): void {
    this.#count += 1;
    const id = `client/1/${this.#count}`;
    this.#names.set(name, id);
    const connection: Connection = { id, pushes: [], open: false, closed: false, sent: 0, replies: [] };
    this.#connections.set(id, connection);
    this.#sim.outOf(CLIENT).open(id, node as ProcessId);
    this.#until(() => connection.open || connection.closed);
  }

  /** Sends one command and advances time until its reply. Null if the connection closes first. */
  command(name: string, args: readonly string[]): RedisReply | null {
    const connection = this.#transmit(name, args);
    this.#until(() => connection.replies.length > 0 || connection.closed);
    return connection.replies.shift() ?? null;
  }

  /** Sends a command that may block. `takeReplies` returns its reply. */
  send(name: string, args: readonly string[]): void {
    this.#transmit(name, args);
    this.#settle();
  }

  takeReplies(name: string): RedisReply[] {
    this.#settle();
    return this.#connection(name).replies.splice(0);
  }

  #transmit(name: string, args: readonly string[]): Connection {
    const connection = this.#connection(name);
    connection.sent += 1;
    const message: ClientCommand = { type: "cmd", n: connection.sent, args };
    this.#sim.outOf(CLIENT).transmit(connection.id, message);
    return connection;
  }

  /** The next message published to this connection, waiting up to `within`. */
  nextPush(name: string, within: Micros): Push | null {
    const { pushes } = this.#connection(name);
    const isMessage = ([kind]: Push): boolean => kind === "message" || kind === "pmessage";
    // Deliver messages that were just published first.
    this.#settle();
    const end = this.#sim.now + within;
    while (!pushes.some(isMessage) && this.#sim.nextAt <= end) this.#sim.runRoundInline(this.#host);
    const at = pushes.findIndex(isMessage);
    const found = pushes[at] ?? null;
    pushes.splice(0, at < 0 ? pushes.length : at + 1);
    return found;
  }

  /** Everything that was pushed to this connection, including the acknowledgements of further channels. */
  takePushes(name: string): Push[] {
    this.#settle();
    return this.#connection(name).pushes.splice(0);
  }

  sleep(ms: number): void {
    this.#sim.runInline(this.#host, this.#sim.now + ms * MS);
  }

  close(name: string): void {
    const { id } = this.#connection(name);
    this.#sim.outOf(CLIENT).close(id);
    this.#names.delete(name);
    this.#settle();
  }

  /** Starts a replica, and returns once it has caught up with its primary. */
  node(name: string, primary: string): void {
    const id = name as ProcessId;
    this.#configs.set(id, { replicaOf: primary as ProcessId, peers: this.#peers, options: [] });
    this.#execute({ type: "spawn", process: id });
    this.#until(() => this.#roleOf(name) === "connected");
  }

  /** Starts a sentinel that monitors the main server. */
  sentinel(downAfterMs: number): void {
    this.#downAfter = downAfterMs * MS;
    this.#execute({ type: "spawn", process: SENTINEL as ProcessId });
    this.#settle();
  }

  /** The node that the sentinel names as the primary. */
  primary(): string | undefined {
    const port = portIn(this.#ask(SENTINEL, ASK_FOR_PRIMARY));
    return this.#peers.find((peer) => peer.port === port)?.id;
  }

  /**
   * Advances time until the sentinel's primary acts as one, and all other running servers replicate from it.
   *
   * @returns whether that happened in time
   */
  awaitSettled(): boolean {
    const running = this.#peers.filter(({ id }) => this.#isRunning(id));
    for (const end = this.now + SETTLED_WITHIN; this.now < end; this.sleep(SETTLED_POLL_MS)) {
      const primary = portIn(this.#ask(SENTINEL, ASK_FOR_PRIMARY));
      if (isSettled(primary, new Map(running.map(({ id, port }) => [port, this.#ask(id, ["ROLE"])])))) return true;
    }
    return false;
  }

  /** Disconnects a replica as the recorder does, by pointing it at a server that does not exist. */
  cut(name: string): void {
    this.#ask(name, ["REPLICAOF", "127.0.0.1", "1"]);
    this.#settle();
  }

  kill(name: string): void {
    this.#execute({ type: "crash", process: name as ProcessId });
    this.#settle();
  }

  /** Restarts a server as the recorder does: as a primary, with its own files and the case's options. */
  restart(name: string): void {
    const id = name as ProcessId;
    this.#configs.set(id, { replicaOf: null, peers: this.#peers, options: this.#options });
    if (this.#isRunning(id)) this.#execute({ type: "crash", process: id });
    this.#execute({ type: "restart", process: id });
    this.#settle();
    this.#ask(name, ["PING"]);
  }

  // ── internals ──

  #build(id: ProcessId, env: Env): Process {
    if (id === CLIENT) return new ClientProcess(env.out, this.#connections);
    if (id === SENTINEL) {
      const primary = "main" as ProcessId;
      return new Sentinel({ name: SERVICE, servers: this.#peers, primary, downAfter: this.#downAfter }, env);
    }
    const files = this.#files.get(id) ?? new Map<string, Uint8Array>();
    this.#files.set(id, files);
    return new PersistentServer(
      { ...present(this.#configs.get(id), `a config for ${id}`), release: this.#release },
      env,
      files,
    );
  }

  #isRunning(id: ProcessId): boolean {
    return this.#sim.living().some((spec) => spec.id === id);
  }

  #execute(command: Parameters<Simulator["command"]>[0]): void {
    const refusal = this.#sim.command(command, this.#host);
    if (refusal !== null) throw new Error(`${JSON.stringify(command)} was refused: ${JSON.stringify(refusal)}`);
  }

  #ask(node: string, args: readonly string[]): RedisReply | null {
    this.open("\0ask", node);
    const reply = this.command("\0ask", args);
    this.close("\0ask");
    return reply;
  }

  #roleOf(node: string): string {
    const role = this.#ask(node, ["ROLE"]);
    const state = role?.type === "array" ? role.items[3] : null;
    return state?.type === "bulk" ? state.value : "";
  }

  /** Runs until no event is due within the next millisecond. */
  #settle(): void {
    const end = this.#sim.now + MS;
    while (this.#sim.nextAt < end) this.#sim.runRoundInline(this.#host);
  }

  #until(done: () => boolean): void {
    const end = this.#sim.now + ANSWER_WITHIN;
    while (!done() && this.#sim.nextAt <= end) this.#sim.runRoundInline(this.#host);
  }

  #connection(name: string): Connection {
    const id = this.#names.get(name);
    if (id === undefined) throw new Error(`no connection ${name} is open`);
    return present(this.#connections.get(id), "a connection by its id");
  }
}
