/**
 * The Redis server process: connections, the append-only file, replication and timers.
 *
 * As in Redis, keys expire by the wall clock, so a clock jump can end a lock. The periodic cycle (`hz`) runs only while
 * it has work. There are no RDB snapshots; other differences are noted where they occur.
 */
import { present } from "../../../base/assert.ts";
import { type Rng, rngFromState, type RngState } from "../../../base/rng.ts";
import { type Micros, MS, SECOND } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { predates } from "../../../bus/engine-rules.ts";
import type { ConnectionId, Env, Out, Process, ProcessInput, Stamp } from "../../../bus/process.ts";
import { AppendOnlyFile, type FileCheckpoint } from "./append-only-file.ts";
import { lower } from "./bytes.ts";
import type { RedisServerConfig } from "./config.ts";
import {
  afterLoss,
  afterSyncBegan,
  afterSyncEnded,
  afterWrite,
  type AofPosition,
  type Durability,
  NOTHING_WRITTEN,
  syncedOffset,
} from "./durability.ts";
import { RULES } from "./engine-rules.ts";
import type { RedisEvent, RoleReason } from "./events.ts";
import { Executor, type ExecutorCheckpoint } from "./executor.ts";
import { RedisOptions } from "./options.ts";
import type { ClientCommand, PrimaryMessage, RedisServerMessage, ReplicaMessage } from "./protocol.ts";
import { NEWEST, rulesOf } from "./releases.ts";
import { type Link, newReplid, ReplicationStream, type StreamCheckpoint } from "./replication.ts";
import type { RedisReply } from "./reply.ts";
import { type RedisServerView, serverCommand } from "./server-commands.ts";
import type { RedisSession } from "./session.ts";
import { copyOf } from "./values.ts";
import { progress } from "./waits.ts";

/** A reply held back until its write has been fsynced. */
interface HeldReply {
  readonly connection: ConnectionId;
  readonly data: unknown;
  readonly close: boolean;
}

interface Checkpoint {
  readonly rng: RngState;
  readonly executor: ExecutorCheckpoint;
  readonly options: ReadonlyMap<string, string>;
  readonly stream: StreamCheckpoint;
  readonly file: FileCheckpoint;
  readonly state: State;
}

interface State {
  incarnation: number;
  connections: number;
  link: Link | null;
  /** The database currently selected in the primary's replication stream. */
  applied: { db: number };
  activeExpire: boolean;
  /** The end of a DEBUG SLEEP. Inputs are queued in `asleep` until then. */
  asleepUntil: Micros | null;
  asleep: ProcessInput[];
  held: HeldReply[];
  /** The token of the fsync that the `held` replies wait for, or null. */
  holdsFor: number | null;
  /** The token of the fsync that makes a rewritten AOF durable, or null. */
  rewrites: number | null;
  tokens: number;
  durability: Durability;
  cronAt: Micros;
  pingAt: Micros;
  startedAt: Micros;
  wakeAt: Micros | null;
  closing: ConnectionId[];
}

/** The interval at which a replica retries its connection and acknowledges its offset. */
const CRON: Micros = SECOND;
const NO_LINK_HEARD = 0;

export class RedisServer implements Process, RedisServerView {
  readonly id: ProcessId;
  readonly config: RedisServerConfig;
  readonly release: string;
  readonly options: RedisOptions;
  readonly executor: Executor;
  readonly #out: Out;
  readonly #emit: ((event: RedisEvent) => void) | null;
  readonly #file: AppendOnlyFile;
  readonly #stream: ReplicationStream;
  #rng: Rng;
  #now: Micros = 0;
  #outbox: HeldReply[] = [];
  #state: State = {
    incarnation: 0,
    connections: 0,
    link: null,
    applied: { db: 0 },
    activeExpire: true,
    asleepUntil: null,
    asleep: [],
    held: [],
    holdsFor: null,
    rewrites: null,
    tokens: 0,
    durability: NOTHING_WRITTEN,
    cronAt: 0,
    pingAt: 0,
    startedAt: 0,
    wakeAt: null,
    closing: [],
  };

  constructor(config: RedisServerConfig, env: Env) {
    this.id = env.id;
    this.config = config;
    this.release = config.release ?? NEWEST;
    this.#out = env.out;
    this.#emit = env.out.emit;
    this.#rng = env.rng;
    this.#file = new AppendOnlyFile(env.out);
    this.#stream = new ReplicationStream("");
    this.options = new RedisOptions(rulesOf(this.release));
    this.options.read(config.options);
    this.executor = new Executor({
      release: this.release,
      popsInConnectionOrder: predates(RULES.servesPopsInBlockingOrder, env),
      options: this.options,
      emit: this.#emit,
      rng: () => this.#rng,
      now: () => this.#now,
      isReplica: () => this.#state.link !== null,
      isStale: () => this.#isStale(),
      enoughReplicas: () => this.#enoughReplicas(),
      serverCommand: (session, name, args, n, mayBlock) => serverCommand(this, session, name, args, n, mayBlock),
      answer: (session, n, reply) => this.#answer(session, n, reply),
      push: (session, message) => this.#send(session.id, { type: "push", message } satisfies RedisServerMessage),
      propagate: (db, commands, file) => this.#propagate(db, commands, file),
      closeAfterAnswer: (session) => void this.#state.closing.push(session.id),
    });
  }

  // ── the process ──

  step(input: ProcessInput, stamp: Stamp): void {
    this.#now = stamp.awake;
    const state = this.#state;
    if (input.type === "boot") return this.#boot(input, stamp);
    if (state.asleepUntil !== null && this.#now < state.asleepUntil) {
      if (input.type !== "wake") state.asleep.push(input);
      return;
    }
    this.#wakeUp(stamp);
    this.#onInput(input, stamp);
  }

  flush(stamp: Stamp): void {
    this.#write();
    this.#schedule(stamp);
  }

  checkpoint(): Checkpoint {
    return {
      rng: this.#rng.state(),
      executor: this.executor.checkpoint(),
      options: this.options.checkpoint(),
      stream: this.#stream.checkpoint(),
      file: this.#file.checkpoint(),
      state: copyState(this.#state),
    };
  }

  restore(checkpoint: unknown): void {
    const saved = checkpoint as Checkpoint;
    this.#rng = rngFromState(saved.rng);
    this.executor.restore(saved.executor);
    this.options.restore(saved.options);
    this.#stream.restore(saved.stream);
    this.#file.restore(saved.file);
    this.#state = copyState(saved.state);
    this.executor.keys.expiry = this.#state.link === null ? "remove" : "hide";
  }

  // ── start ──

  #boot({ incarnation, files }: ProcessInput & { type: "boot" }, stamp: Stamp): void {
    const state = this.#state;
    state.incarnation = incarnation;
    state.startedAt = this.#now;
    state.cronAt = this.#now + CRON;
    state.pingAt = this.#now + this.options.number("repl-ping-replica-period") * SECOND;
    this.#stream.resync(newReplid(this.#rng), 0);
    const { keys } = this.executor;
    keys.now = wallMs(stamp);
    let tornBytes = 0;
    if (this.options.flag("appendonly")) {
      const loaded = this.#file.load(files);
      ({ tornBytes } = loaded);
      this.executor.apply({ db: 0 }, loaded.commands);
    }
    this.#emit?.({ type: "redis-started", keys: keys.size, tornBytes });
    const { replicaOf } = this.config;
    if (replicaOf === null) this.#emitRole({ rule: "configured" });
    else this.follow(replicaOf, { rule: "configured" });
  }

  // ── inputs ──

  #onInput(input: ProcessInput, stamp: Stamp): void {
    const { keys } = this.executor;
    keys.now = wallMs(stamp);
    switch (input.type) {
      case "accepted":
        return this.executor.onOpen(input.connection);
      case "connected":
        return this.#onLinkOpen(input.connection);
      case "received":
        if (input.connection === this.#state.link?.connection)
          return this.#onPrimaryMessage(input.data as PrimaryMessage);
        return this.#onMessage(input.connection, input.data as ClientCommand | ReplicaMessage);
      case "closed":
        if (input.connection === this.#state.link?.connection) return this.#onLinkDown();
        this.#stream.drop(input.connection);
        return this.executor.onClose(input.connection);
      case "synced":
        this.#synced(input.token);
        return this.#serveWaits();
      case "wake":
        this.#state.wakeAt = null;
        return this.#timers();
      case "message":
      case "asked":
      case "boot":
        return;
    }
  }

  #onMessage(connection: ConnectionId, data: ClientCommand | ReplicaMessage): void {
    const session = this.executor.session(connection);
    if (session === null) return;
    switch (data.type) {
      case "cmd":
        return this.executor.take(session, data.n, data.args);
      case "psync":
        return this.#psync(connection, data);
      case "ack": {
        const follower = this.#stream.follower(connection);
        if (follower === null) return;
        this.#stream.acked(connection, data.offset, data.synced ?? -1, this.#now);
        if (data.offset !== follower.acked)
          this.#emit?.({ type: "redis-acked", replica: follower.id, offset: data.offset });
        return this.#serveWaits();
      }
    }
  }

  #wakeUp(stamp: Stamp): void {
    const state = this.#state;
    if (state.asleepUntil === null) return;
    state.asleepUntil = null;
    const missed = state.asleep;
    state.asleep = [];
    for (const [i, input] of missed.entries()) {
      if (state.asleepUntil !== null) {
        state.asleep.push(...missed.slice(i));
        return;
      }
      this.#onInput(input, stamp);
    }
  }

  // ── time ──

  #timers(): void {
    const { executor } = this;
    if (this.#state.link === null && this.#state.activeExpire) executor.expireAll();
    executor.timeOut();
    this.#serveWaits();
    while (this.#now >= this.#state.cronAt) {
      this.#state.cronAt += CRON;
      this.#cron();
    }
  }

  /** Runs the once-per-second replication tasks: acknowledgements, reconnection and pings. */
  #cron(): void {
    const { link } = this.#state;
    const timeout = this.options.number("repl-timeout") * SECOND;
    if (link !== null) {
      const { connection, state } = link;
      if (state === "connect") this.#connect();
      else if (this.#now - link.heardAt > timeout) this.#onLinkDown();
      else if (state === "connected" && connection !== null) this.#acknowledge(connection);
    }
    for (const [connection, { heardAt }] of this.#stream.followers)
      if (this.#now - heardAt > timeout) {
        this.#stream.drop(connection);
        this.executor.onClose(connection);
        this.#outbox.push({ connection, data: null, close: true });
      }
    if (link === null && this.#now >= this.#state.pingAt) {
      this.#state.pingAt += this.options.number("repl-ping-replica-period") * SECOND;
      if (this.#stream.followers.length > 0) this.#feed(-1, [["PING"]]);
    }
  }

  #schedule(stamp: Stamp): void {
    const state = this.#state;
    const { keys, sessions } = this.executor;
    const due: Micros[] = [];
    if (state.asleepUntil !== null) due.push(state.asleepUntil);
    if (state.link === null && state.activeExpire && keys.hasVolatile) {
      const period = Math.floor(SECOND / this.options.number("hz"));
      due.push((Math.floor(stamp.awake / period) + 1) * period);
    }
    if (state.link !== null || this.#stream.followers.length > 0) due.push(state.cronAt);
    else if (state.cronAt <= this.#now) state.cronAt = this.#now + CRON;
    for (const { blocked } of sessions) if (blocked?.until != null) due.push(blocked.until);
    const syncDue = this.#file.syncDue(this.options.text("appendfsync"));
    if (syncDue !== null) due.push(Math.max(syncDue, this.#now + MS));
    const wakeAt = due.length === 0 ? null : Math.min(...due);
    if (wakeAt === state.wakeAt && due.length < 2) return;
    state.wakeAt = wakeAt;
    this.#out.wake(wakeAt, due);
  }

  // ── answers and the disk ──

  #answer(session: RedisSession, n: number, reply: RedisReply): void {
    this.#send(session.id, { type: "reply", n, reply } satisfies RedisServerMessage);
    this.executor.onReplySent();
    const closing = this.#state.closing.indexOf(session.id);
    if (closing < 0) return;
    this.#state.closing.splice(closing, 1);
    this.#outbox.push({ connection: session.id, data: null, close: true });
    this.executor.onClose(session.id);
  }

  hangUp(session: RedisSession, asker: RedisSession): void {
    if (session === asker) {
      this.#state.closing.push(session.id);
      return;
    }
    this.#outbox.push({ connection: session.id, data: null, close: true });
    this.executor.onClose(session.id);
  }

  #send(connection: ConnectionId, data: unknown): void {
    this.#outbox.push({ connection, data, close: false });
  }

  /** Ends a batch: writes to the AOF, and sends the replies once the fsync policy allows. */
  #write(): void {
    const state = this.#state;
    const policy = this.options.text("appendfsync");
    const wrote = this.#file.write(this.#now);
    const due = this.#file.syncDue(policy);
    if (wrote && policy === "always") {
      state.holdsFor = this.#sync();
    } else if (due !== null && due <= this.#now) this.#sync(policy !== "no");
    const outbox = this.#outbox;
    this.#outbox = [];
    if (state.holdsFor !== null) state.held.push(...outbox);
    else for (const one of outbox) this.#release(one);
  }

  /** @param isOwn false for a kernel writeback, which the server does not observe */
  #sync(isOwn = true): number {
    const state = this.#state;
    state.tokens += 1;
    if (isOwn) state.durability = afterSyncBegan(state.durability, state.tokens, this.#stream.offset);
    this.#file.sync(this.#state.tokens);
    return this.#state.tokens;
  }

  #synced(token: number): void {
    const state = this.#state;
    state.durability = afterSyncEnded(state.durability, token);
    if (token === state.rewrites) {
      this.#file.finishRewrite();
      state.rewrites = null;
    }
    if (token !== state.holdsFor) return;
    state.holdsFor = null;
    const { held } = state;
    state.held = [];
    for (const one of held) this.#release(one);
  }

  #release({ connection, data, close }: HeldReply): void {
    if (close) this.#out.close(connection);
    else this.#out.transmit(connection, data);
  }

  #propagate(db: number, commands: readonly (readonly string[])[], file: boolean): AofPosition {
    if (file) this.#append(db, commands);
    if (file && !this.#stream.isActive && this.executor.keys.rules.waitAof && this.options.flag("appendonly"))
      this.#stream.skip(commands.length);
    return { writes: this.#state.durability.writes, offset: this.#stream.isActive ? this.#feed(db, commands) : 0 };
  }

  #append(db: number, commands: readonly (readonly string[])[]): void {
    if (!this.options.flag("appendonly") || commands.length === 0) return;
    this.#file.append(db, commands);
    this.#state.durability = afterWrite(this.#state.durability);
  }

  /** Rewrites the AOF, for BGREWRITEAOF or when `appendonly` is turned on. */
  rewriteFile(keepOld: boolean): void {
    this.#file.rewrite(this.executor.keys.entries(), this.executor.libraries, keepOld, this.#now);
    // Without an old file, no data is durable until the new file has been fsynced.
    if (!keepOld) this.#state.durability = afterLoss(this.#state.durability);
    this.#state.rewrites = this.#sync();
  }
  removeFile(): void {
    this.#file.remove();
    this.#serveWaits();
  }

  // ── primary ──

  #feed(db: number, commands: readonly (readonly string[])[]): number {
    const part = this.#stream.append(db, commands, this.options.number("repl-backlog-size"));
    this.#sendToReplicas({ type: "stream", part });
    this.#emit?.({ type: "redis-offset", offset: part.to });
    return part.to;
  }

  #isStale(): boolean {
    const { link } = this.#state;
    return link !== null && link.state !== "connected" && !this.options.flag("replica-serve-stale-data");
  }

  #enoughReplicas(): boolean {
    const least = this.options.number("min-replicas-to-write");
    const lag = this.options.number("min-replicas-max-lag");
    return least === 0 || lag === 0 || this.#stream.countWithinLag(this.#now, lag) >= least;
  }

  #sendToReplicas(message: PrimaryMessage): void {
    for (const [connection] of this.#stream.followers) this.#send(connection, message);
  }

  #psync(connection: ConnectionId, { replica, replid, offset }: ReplicaMessage & { type: "psync" }): void {
    const { link } = this.#state;
    if (link !== null && link.state !== "connected")
      return this.#send(connection, { type: "not-now" } satisfies PrimaryMessage);
    const stream = this.#stream;
    const parts = stream.backlogAfter(replid, offset);
    this.executor.onClose(connection);
    this.executor.onOpen(connection);
    if (parts !== null) {
      this.#send(connection, { type: "continue", replid: stream.replid } satisfies PrimaryMessage);
      for (const part of parts) this.#send(connection, { type: "stream", part } satisfies PrimaryMessage);
    } else {
      const entries = [...this.executor.keys.entries()].map((entry) => ({ ...entry, value: copyOf(entry.value, -1) }));
      const message: PrimaryMessage = {
        type: "fullresync",
        replid: stream.replid,
        offset: stream.offset,
        entries,
        libraries: this.executor.libraries,
      };
      this.#send(connection, message);
    }
    const acked = parts === null ? stream.offset : offset;
    stream.add(connection, { id: replica, acked: parts === null ? 0 : acked, synced: -1, heardAt: this.#now });
  }

  /** Unblocks the WAIT and WAITAOF calls that are satisfied or have timed out. */
  #serveWaits(): void {
    for (const session of this.executor.sessions) {
      const { blocked } = session;
      if (blocked?.type !== "wait") continue;
      const { isEnough, reply } = progress(this, session, blocked);
      if (isEnough || (blocked.until !== null && this.#now >= blocked.until)) this.executor.unblock(session, reply);
    }
  }

  /** Asks the replicas for their offsets, for WAIT. */
  requestAcks(): void {
    if (this.#stream.isActive) this.#feed(-1, [["REPLCONF", "GETACK", "*"]]);
    else if (this.executor.keys.rules.waitAof) this.#stream.skip(1);
  }

  // ── replica ──

  /** Becomes a replica. The data stays until the primary sends a full resync. */
  follow(primary: ProcessId, why: RoleReason): void {
    const { link } = this.#state;
    if (link?.primary === primary) return;
    if (link !== null) this.#closeLink(link);
    else this.executor.onDemotion();
    this.#state.link = { primary, state: "connect", connection: null, heardAt: NO_LINK_HEARD, downSince: this.#now };
    this.executor.keys.expiry = "hide";
    this.#dropFollowers();
    this.#emitRole(why);
    this.#state.cronAt = this.#now + CRON;
    this.#connect();
  }

  /** Becomes a primary (REPLICAOF NO ONE). */
  lead(why: RoleReason): void {
    const { link } = this.#state;
    if (link === null) return;
    this.#closeLink(link);
    this.#state.link = null;
    this.executor.keys.expiry = "remove";
    this.#stream.promote(newReplid(this.#rng));
    // Disconnect this server's replicas, so that they resync partially and learn the new replication ID.
    this.#dropFollowers();
    this.#emitRole(why);
  }

  #emitRole(why: RoleReason): void {
    const { link } = this.#state;
    const primary = link?.primary ?? null;
    this.#emit?.({
      type: "redis-role",
      role: link === null ? "primary" : "replica",
      primary,
      offset: this.#stream.offset,
      why,
    });
  }

  #dropFollowers(): void {
    for (const [connection] of this.#stream.followers) {
      this.#stream.drop(connection);
      this.executor.onClose(connection);
      this.#outbox.push({ connection, data: null, close: true });
    }
  }

  #connect(): void {
    const link = present(this.#state.link, "a link to open");
    const isKnown = this.config.peers.some(({ id }) => id === link.primary);
    if (!isKnown) return;
    this.#state.connections += 1;
    const connection = `${this.id}/${this.#state.incarnation}/${this.#state.connections}`;
    this.#state.link = { ...link, state: "connecting", connection, heardAt: this.#now };
    this.#emit?.({ type: "redis-link", primary: link.primary, state: "connecting", offset: this.#stream.offset });
    this.#out.open(connection, link.primary);
  }

  #closeLink({ connection }: Link): void {
    if (connection !== null) this.#outbox.push({ connection, data: null, close: true });
  }

  #onLinkOpen(connection: ConnectionId): void {
    const { link } = this.#state;
    if (link === null || link.connection !== connection) return;
    this.#state.link = { ...link, state: "sync", heardAt: this.#now };
    const { replid, offset } = this.#stream;
    this.#send(connection, { type: "psync", replica: this.id, replid, offset } satisfies ReplicaMessage);
  }

  #onLinkDown(): void {
    const link = present(this.#state.link, "a link that broke");
    this.#closeLink(link);
    const downSince = link.downSince ?? this.#now;
    this.#state.link = { ...link, state: "connect", connection: null, downSince };
    this.#emit?.({ type: "redis-link", primary: link.primary, state: "down", offset: this.#stream.offset });
  }

  #onPrimaryMessage(message: PrimaryMessage): void {
    const link = present(this.#state.link, "a link to hear from");
    const connection = present(link.connection, "its connection");
    this.#state.link = { ...link, heardAt: this.#now };
    switch (message.type) {
      case "not-now":
        return this.#onLinkDown();
      case "continue":
        this.#stream.rename(message.replid);
        return this.#onSyncComplete(connection, "partial-sync");
      case "fullresync":
        this.#load(message);
        return this.#onSyncComplete(connection, "full-sync");
      case "stream": {
        const { part } = message;
        this.#stream.follow(part, this.options.number("repl-backlog-size"));
        this.#append(this.#state.applied.db, replayable(part.commands));
        this.executor.apply(this.#state.applied, part.commands);
        this.#sendToReplicas(message);
        this.#emit?.({ type: "redis-offset", offset: part.to });
        if (part.commands.some(([name]) => name === "REPLCONF")) this.#acknowledge(connection);
      }
    }
  }

  #onSyncComplete(connection: ConnectionId, state: "full-sync" | "partial-sync"): void {
    const link = present(this.#state.link, "its link");
    this.#state.link = { ...link, state: "connected", downSince: null };
    this.#emit?.({ type: "redis-link", primary: link.primary, state, offset: this.#stream.offset });
    this.#acknowledge(connection);
  }

  #load({ replid, offset, entries, libraries }: PrimaryMessage & { type: "fullresync" }): void {
    const { keys } = this.executor;
    keys.flush(true);
    for (const { db, key, value, expireAt } of entries) {
      keys.selected = db;
      keys.put(key, value, expireAt);
    }
    this.executor.apply(this.#state.applied, [["FUNCTION", "FLUSH"], ...libraries]);
    this.#state.applied.db = 0;
    this.#dropFollowers();
    this.#stream.resync(replid, offset);
    this.#state.durability = afterLoss(this.#state.durability);
    if (this.options.flag("appendonly")) this.rewriteFile(true);
  }

  #acknowledge(connection: ConnectionId): void {
    const { offset } = this.#stream;
    const file = this.options.flag("appendonly") ? { synced: syncedOffset(this.#state.durability, offset) } : {};
    this.#send(connection, { type: "ack", offset, ...file } satisfies ReplicaMessage);
  }

  // ── the view used by `server-commands.ts` ──

  get now(): Micros {
    return this.#now;
  }
  get link(): Link | null {
    return this.#state.link;
  }
  get stream(): ReplicationStream {
    return this.#stream;
  }
  get durability(): Durability {
    return this.#state.durability;
  }
  get isRewriting(): boolean {
    return this.#state.rewrites !== null;
  }
  get startedAt(): Micros {
    return this.#state.startedAt;
  }
  get incarnation(): number {
    return this.#state.incarnation;
  }
  setActiveExpire(on: boolean): void {
    this.#state.activeExpire = on;
  }
  sleepUntil(until: Micros): void {
    this.#state.asleepUntil = until;
  }
}

function copyState(state: State): State {
  return {
    ...state,
    applied: { ...state.applied },
    asleep: [...state.asleep],
    held: [...state.held],
    closing: [...state.closing],
  };
}

/** Returns the wall time in whole milliseconds. */
function wallMs({ wall }: Stamp): number {
  return Math.floor(wall / MS);
}

/** Filters replicated commands down to those that are written to the AOF. */
function replayable(commands: readonly (readonly string[])[]): readonly (readonly string[])[] {
  return commands.filter(([name = ""]) => !["ping", "replconf", "publish"].includes(lower(name)));
}
