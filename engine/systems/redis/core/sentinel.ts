/**
 * A single Redis Sentinel. When the primary is silent for `downAfter`, it promotes the replica with the highest offset
 * and reconfigures the others. A returning primary becomes a replica and discards its unreplicated writes, which is how
 * an acknowledged lock is lost.
 *
 * The sentinel saves each new primary in its configuration file before it announces the switch, and starts from that
 * file after a restart. A real sentinel also saves the replicas that it has discovered and its epochs. This one is given
 * every server, and has no other sentinel to compare epochs with.
 *
 * Real sentinels vote first; this one acts as if its quorum were 1. Clients can use `SENTINEL get-master-addr-by-name
 * NAME` and subscribe to `+switch-master`.
 */
import { present } from "../../../base/assert.ts";
import { type Micros, MS } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { predates } from "../../../bus/engine-rules.ts";
import type { ConnectionId, DiskFile, Env, Out, Process, ProcessInput, Stamp } from "../../../bus/process.ts";
import { arrayToBytes, bytesToArray, lower } from "./bytes.ts";
import { type ConnEvent, RedisConn, type RedisConnCheckpoint, type RedisTicket } from "./client.ts";
import type { RedisPeer } from "./config.ts";
import { RULES } from "./engine-rules.ts";
import type { SentinelEvent } from "./events.ts";
import type { ClientCommand, RedisServerMessage } from "./protocol.ts";
import { array, bulk, bulks, error, int, NIL_ARRAY, type RedisReply, status } from "./reply.ts";

export interface SentinelConfig {
  /** The primary's service name, which clients use to look up its address. */
  readonly name: string;
  readonly servers: readonly RedisPeer[];
  /** The primary until the first failover. */
  readonly primary: ProcessId;
  /** Silence after which the primary counts as down (down-after-milliseconds). */
  readonly downAfter: Micros;
}

/** The interval between polls of each server. */
const SENTINEL_PERIOD: Micros = 100 * MS;
const CONFIG_FILE = "sentinel.conf";
const CHANNEL = "+switch-master";

interface ServerStatus {
  readonly heardAt: Micros;
  readonly down: boolean;
  readonly role: "master" | "slave" | null;
  /** The server's primary, as reported by INFO. */
  readonly follows: { readonly host: string; readonly port: number } | null;
  readonly offset: number;
}

interface State {
  incarnation: number;
  primary: ProcessId;
  askAt: Micros;
  seen: Map<ProcessId, ServerStatus>;
  /**
   * The promotion in progress. It waits for the reply with this ticket, and then, without a ticket, for the fsync of the
   * configuration file. No other decision is made meanwhile.
   */
  promoting: { readonly server: ProcessId; readonly ticket: RedisTicket | null } | null;
  /** Whether `sentinel-gave-up` has been emitted. It is not repeated until a replica has been found to promote. */
  gaveUp: boolean;
  listeners: ConnectionId[];
}

interface Checkpoint {
  readonly state: State;
  readonly conns: readonly (readonly [ProcessId, RedisConnCheckpoint])[];
}

export class Sentinel implements Process {
  readonly #config: SentinelConfig;
  readonly #env: Env;
  readonly #out: Out;
  readonly #emit: ((event: SentinelEvent) => void) | null;
  #conns = new Map<ProcessId, RedisConn>();
  #state: State;
  #now: Micros = 0;

  constructor(config: SentinelConfig, env: Env) {
    this.#config = config;
    this.#env = env;
    this.#out = env.out;
    this.#emit = env.out.emit;
    this.#state = {
      incarnation: 0,
      primary: config.primary,
      askAt: 0,
      seen: new Map(),
      promoting: null,
      gaveUp: false,
      listeners: [],
    };
  }

  step(input: ProcessInput, stamp: Stamp): void {
    this.#now = stamp.awake;
    if (input.type === "boot") return this.#boot(input.incarnation, input.files);
    if (input.type === "synced") this.#switchTo(present(this.#state.promoting, "a promotion to save").server);
    if (input.type === "received" && this.#onClientCommand(input.connection, input.data)) return;
    if (input.type === "closed") {
      const { connection } = input;
      this.#state.listeners = this.#state.listeners.filter((one) => one !== connection);
    }
    for (const [server, conn] of this.#conns)
      for (const event of conn.on(input, this.#now)) this.#onConnectionEvent(server, event);
    if (this.#now >= this.#state.askAt) this.#pollServers();
    this.#detectFailures();
  }

  flush(): void {
    const due = [...this.#conns.values()].flatMap((conn) => conn.nextDue() ?? []);
    this.#out.wake(Math.min(this.#state.askAt, ...due), [this.#state.askAt, ...due]);
  }

  checkpoint(): Checkpoint {
    return {
      state: { ...this.#state, seen: new Map(this.#state.seen), listeners: [...this.#state.listeners] },
      conns: [...this.#conns].map(([server, conn]) => [server, conn.checkpoint()]),
    };
  }

  restore(checkpoint: unknown): void {
    const { state, conns } = checkpoint as Checkpoint;
    this.#state = { ...state, seen: new Map(state.seen), listeners: [...state.listeners] };
    this.#makeConns();
    for (const [server, saved] of conns) this.#conn(server).restore(saved);
  }

  #boot(incarnation: number, files: readonly DiskFile[]): void {
    this.#state.incarnation = incarnation;
    this.#loadPrimary(files);
    this.#makeConns();
    for (const { id } of this.#config.servers) {
      this.#state.seen.set(id, { heardAt: this.#now, down: false, role: null, follows: null, offset: 0 });
      this.#conn(id).open(this.#now);
    }
    this.#state.askAt = this.#now + SENTINEL_PERIOD;
  }

  #makeConns(): void {
    const timing = { timeout: 2 * SENTINEL_PERIOD, reconnectAfter: SENTINEL_PERIOD };
    this.#conns = new Map(
      this.#config.servers.map(({ id }) => {
        const name = `${this.#env.id}/${this.#state.incarnation}/${id}`;
        return [id, new RedisConn({ name, ...timing }, id, this.#out)];
      }),
    );
  }

  #conn(server: ProcessId): RedisConn {
    return present(this.#conns.get(server), "a server that is watched");
  }

  #seen(server: ProcessId): ServerStatus {
    return present(this.#state.seen.get(server), "a server that is watched");
  }

  #peer(server: ProcessId): RedisPeer {
    return present(
      this.#config.servers.find(({ id }) => id === server),
      "a server that is watched",
    );
  }

  // ── the configuration file ──

  #monitorLine(server: ProcessId): string {
    const { host, port } = this.#peer(server);
    return `sentinel monitor ${this.#config.name} ${host} ${port} 1`;
  }

  /**
   * Redis replaces its file with a rename, which the simulated disk lacks. So each primary is appended, and the last
   * complete line counts. The line break comes first, so that a torn write cannot spoil the next line.
   */
  #savePrimary(server: ProcessId): void {
    this.#state.promoting = { server, ticket: null };
    this.#out.append(CONFIG_FILE, bytesToArray(`\n${this.#monitorLine(server)}`));
    this.#out.sync(0);
  }

  #loadPrimary(files: readonly DiskFile[]): void {
    const file = files.find(({ name }) => name === CONFIG_FILE);
    const lines = file === undefined ? [] : arrayToBytes(file.bytes).split("\n");
    const saved = lines.flatMap((line) => this.#config.servers.filter(({ id }) => line === this.#monitorLine(id)));
    const primary = saved.at(-1)?.id;
    if (primary === undefined) return;
    this.#state.primary = primary;
    this.#emit?.({ type: "sentinel-loaded", primary });
  }

  // ── watching ──

  #pollServers(): void {
    this.#state.askAt = this.#now + SENTINEL_PERIOD;
    for (const conn of this.#conns.values()) if (conn.isOpen) conn.call(["INFO", "replication"], this.#now);
  }

  #onConnectionEvent(server: ProcessId, event: ConnEvent): void {
    const { promoting } = this.#state;
    if (event.type === "connected") return void this.#conn(server).call(["INFO", "replication"], this.#now);
    if (promoting?.server === server && "ticket" in event && event.ticket === promoting.ticket) {
      if (event.type !== "reply" || event.reply.type !== "status") this.#state.promoting = null;
      else if (predates(RULES.savesPrimary, this.#env)) this.#switchTo(server);
      else this.#savePrimary(server);
      return;
    }
    if (event.type !== "reply" || event.reply.type !== "bulk") return;
    const seen = readInfo(event.reply.value, this.#now);
    // A promoted server restarts as a replica. Like Redis Sentinel, treat a primary that reports that role as down.
    if (server === this.#state.primary && seen.role === "slave" && !predates(RULES.seesDemotedPrimaryAsDown, this.#env))
      return;
    if (this.#seen(server).down) this.#emit?.({ type: "sentinel-up", server });
    this.#state.seen.set(server, seen);
    this.#reconfigureReplica(server, seen);
  }

  /** Reconfigures a server that does not replicate from the current primary. */
  #reconfigureReplica(server: ProcessId, { role, follows }: ServerStatus): void {
    const { primary, promoting } = this.#state;
    if (server === primary || promoting !== null || this.#seen(primary).down) return;
    // A sentinel that has just restarted does not know yet whether its primary is still there.
    if (this.#seen(primary).role !== "master" && !predates(RULES.confirmsPrimaryFirst, this.#env)) return;
    const { host, port } = this.#peer(primary);
    const isRight = role === "slave" && follows?.host === host && follows.port === port;
    if (!isRight) this.#conn(server).call(["REPLICAOF", host, String(port)], this.#now);
  }

  #detectFailures(): void {
    const { primary, promoting } = this.#state;
    for (const [server, seen] of this.#state.seen) {
      const silent = this.#now - seen.heardAt;
      if (seen.down || silent < this.#config.downAfter) continue;
      this.#state.seen.set(server, { ...seen, down: true });
      this.#emit?.({ type: "sentinel-down", server, silentMs: Math.floor(silent / 1_000) });
    }
    if (this.#seen(primary).down && promoting === null) this.#promote();
  }

  /**
   * Like Redis Sentinel, it falls back on a server that already acts as a primary. That is a former primary, or a replica
   * whose promotion was cut short by the sentinel's crash or by a lost reply.
   */
  #promote(): void {
    const candidates = [...this.#state.seen]
      .filter(([server, { down }]) => server !== this.#state.primary && !down && this.#conn(server).isOpen)
      .sort(([, a], [, b]) => b.offset - a.offset);
    const replica = candidates.find(([, { role }]) => role === "slave");
    const fallback = predates(RULES.fallsBackToOtherPrimary, this.#env)
      ? undefined
      : candidates.find(([, { role }]) => role === "master");
    const best = replica ?? fallback;
    if (best === undefined) {
      if (!this.#state.gaveUp) this.#emit?.({ type: "sentinel-gave-up", why: "no-replica" });
      this.#state.gaveUp = true;
      return;
    }
    this.#state.gaveUp = false;
    const [server] = best;
    const ticket = this.#conn(server).call(["REPLICAOF", "NO", "ONE"], this.#now);
    this.#state.promoting = { server, ticket };
  }

  #switchTo(server: ProcessId): void {
    const from = this.#state.primary;
    this.#state.primary = server;
    this.#state.promoting = null;
    this.#state.seen.set(server, { ...this.#seen(server), role: "master", follows: null });
    this.#emit?.({ type: "sentinel-switch", from, to: server, offset: this.#seen(server).offset });
    const [old, next] = [this.#peer(from), this.#peer(server)];
    for (const [other, conn] of this.#conns)
      if (other !== server && conn.isOpen) conn.call(["REPLICAOF", next.host, String(next.port)], this.#now);
    const text = [this.#config.name, old.host, old.port, next.host, next.port].join(" ");
    for (const connection of this.#state.listeners)
      this.#out.transmit(connection, {
        type: "push",
        message: ["message", CHANNEL, text],
      } satisfies RedisServerMessage);
  }

  // ── clients ──

  /** Handles a client's command. Returns false if the message is not a command. */
  #onClientCommand(connection: ConnectionId, data: unknown): boolean {
    const command = data as ClientCommand;
    if (command.type !== "cmd") return false;
    const { n, args } = command;
    this.#out.transmit(connection, {
      type: "reply",
      n,
      reply: this.#answer(connection, args),
    } satisfies RedisServerMessage);
    return true;
  }

  #answer(connection: ConnectionId, args: readonly string[]): RedisReply {
    const [name = "", sub = "", master = ""] = args;
    switch (lower(name)) {
      case "ping":
        return status("PONG");
      case "subscribe":
        if (!this.#state.listeners.includes(connection)) this.#state.listeners.push(connection);
        return array([bulk("subscribe"), bulk(CHANNEL), int(1)]);
      case "sentinel": {
        if (lower(sub) !== "get-master-addr-by-name")
          return error(`ERR unknown subcommand '${sub}'. Try SENTINEL HELP.`);
        if (master !== this.#config.name) return NIL_ARRAY;
        const { host, port } = this.#peer(this.#state.primary);
        return bulks([host, String(port)]);
      }
      default:
        return error(`ERR unknown command '${name}', with args beginning with: `);
    }
  }
}

function readInfo(text: string, now: Micros): ServerStatus {
  const field = (name: string): string | null => new RegExp(`^${name}:(.*?)\r?$`, "m").exec(text)?.[1] ?? null;
  const role = field("role") === "master" ? "master" : "slave";
  const host = field("master_host");
  const offset = Number((role === "slave" ? field("slave_repl_offset") : field("master_repl_offset")) ?? 0);
  const follows = host === null ? null : { host, port: Number(field("master_port")) };
  return { heardAt: now, down: false, role, follows, offset };
}
