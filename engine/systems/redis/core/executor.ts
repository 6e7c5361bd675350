/**
 * Executes client commands: arity and permission checks, MULTI and WATCH, blocking pops, and propagation. Sockets,
 * disk, replication and timers are in `server.ts`.
 *
 * Checks run in the order of Redis's processCommand, which decides the error that a client sees.
 */
import { present } from "../../../base/assert.ts";
import type { Rng } from "../../../base/rng.ts";
import type { Micros } from "../../../base/units.ts";
import type { ConnectionId } from "../../../bus/process.ts";
import { awaitedBy, blockedPops, blockingTimeout, popFrom, popOnly } from "./blocking.ts";
import { lower } from "./bytes.ts";
import type { RedisCommandSpec } from "./call.ts";
import { Channels } from "./channels.ts";
import { readDb } from "./commands/keys.ts";
import type { AofPosition } from "./durability.ts";
import { type RedisEvent, truncateForTrace } from "./events.ts";
import { auth, hello } from "./handshake.ts";
import { Keyspace, type KeyspaceCheckpoint } from "./keyspace.ts";
import { arityError, hasFlag, summarizeReply, summarizeValue, unknownCommand } from "./messages.ts";
import type { RedisOptions } from "./options.ts";
import type { Push } from "./protocol.ts";
import { rulesOf } from "./releases.ts";
import {
  array,
  bulk,
  bulks,
  error,
  int,
  NIL_ARRAY,
  OK,
  PRIMARY_DOWN,
  QUEUED,
  READ_ONLY,
  RedisCommandError,
  type RedisReply,
  status,
  wrongArity,
} from "./reply.ts";
import { ScriptCommands, type ScriptsCheckpoint } from "./scripts.ts";
import { type Blocked, newSession, type RedisSession, subscriptions } from "./session.ts";
import { commandsOf, type RedisCommandTable } from "./table.ts";
import { endCaching, type Readers, Tracking } from "./tracking.ts";

/** The services that the server provides to the executor. */
export interface ExecutorHost {
  readonly release: string;
  /** Engine versions up to 9 serve blocked pops in the order in which their clients connected. */
  readonly popsInConnectionOrder: boolean;
  rng(): Rng;
  readonly options: RedisOptions;
  readonly emit: ((event: RedisEvent) => void) | null;
  /** Awake time of the current input. */
  now(): Micros;
  isReplica(): boolean;
  /** Whether this is a disconnected replica that must not serve stale data (replica-serve-stale-data). */
  isStale(): boolean;
  /** Handles a server command. Returns null if the reply is deferred; `answer` then sends it. */
  serverCommand(
    session: RedisSession,
    name: string,
    args: readonly string[],
    n: number,
    mayBlock: boolean,
  ): RedisReply | null;
  answer(session: RedisSession, n: number, reply: RedisReply): void;
  push(session: RedisSession, message: Push): void;
  /** Appends commands to the replication stream and, if `file` is set, to the AOF. Returns the position after them. */
  propagate(db: number, commands: readonly (readonly string[])[], file: boolean): AofPosition;
  closeAfterAnswer(session: RedisSession): void;
  /** Whether enough replicas are within the lag limit to accept a write (min-replicas-to-write). */
  enoughReplicas(): boolean;
}

export interface ExecutorCheckpoint {
  readonly keyspace: KeyspaceCheckpoint;
  readonly sessions: readonly RedisSession[];
  readonly scripts: ScriptsCheckpoint;
  readonly readers: Readers;
  readonly numbers: number;
}

const UNRESTRICTED_IN_MULTI = new Set(["exec", "discard", "multi", "watch", "quit", "reset"]);

export class Executor {
  readonly keys: Keyspace;
  readonly commands: RedisCommandTable;
  readonly #host: ExecutorHost;
  readonly #sessions = new Map<ConnectionId, RedisSession>();
  readonly #scripts: ScriptCommands;
  readonly #channels: Channels;
  readonly #tracking: Tracking;
  /** The last client ID. The server uses some IDs itself before any client connects. */
  #lastClientId: number;
  /** The commands to propagate to replicas and the AOF when the current command ends. */
  #toPropagate: { readonly db: number; readonly args: readonly string[]; readonly file: boolean }[] = [];
  /** The keys that the current command changed, for trace events. */
  readonly #changed = new Map<string, { readonly db: number; readonly key: string }>();
  readonly #expired = new Set<string>();
  /** The changed keys whose blocked pops have not been served yet, in the order of their changes. */
  readonly #ready = new Map<string, { readonly db: number; readonly key: string }>();

  constructor(host: ExecutorHost) {
    this.#host = host;
    const rules = rulesOf(host.release);
    this.#lastClientId = rules.vectorSetModule ? 3 : 2;
    this.#tracking = new Tracking(this.#sessions, (session, message) => host.push(session, message));
    this.commands = commandsOf(rules);
    this.keys = new Keyspace(rules, {
      onKeyTouch: (db, key) => this.#onKeyTouch(db, key),
      invalidated: (key, hasExpired) => this.#tracking.invalidate(key, !hasExpired && this.#scripts.givenKeys === null),
      notify: (kind, event, key, db) => this.#channels.notify(kind, event, key, db),
      expired: (db, key) => {
        this.#toPropagate.push({ db, args: ["DEL", key], file: true });
        this.#expired.add(`${db} ${key}`);
      },
    });
    this.#channels = new Channels(this.#sessions, host);
    this.#scripts = new ScriptCommands({
      release: host.release,
      commands: this.commands,
      keys: this.keys,
      emit: host.emit,
      isStale: () => host.isStale(),
      now: () => host.now(),
      whyNoWrite: () => this.#whyNoWrite(),
      run: (session, args) => this.#run(session, 0, args, false) ?? OK,
    });
  }

  checkpoint(): ExecutorCheckpoint {
    return {
      keyspace: this.keys.checkpoint(),
      sessions: [...this.#sessions.values()].map((session) => ({ ...session })),
      scripts: this.#scripts.checkpoint(),
      readers: this.#tracking.checkpoint(),
      numbers: this.#lastClientId,
    };
  }

  restore(saved: ExecutorCheckpoint): void {
    this.keys.restore(saved.keyspace);
    for (const session of saved.sessions) this.#sessions.set(session.id, { ...session });
    this.#scripts.restore(saved.scripts);
    this.#tracking.restore(saved.readers);
    this.#lastClientId = saved.numbers;
  }

  /** The FUNCTION LOAD commands that recreate the function libraries. */
  get libraries(): readonly (readonly string[])[] {
    return this.#scripts.functions.loadCommands();
  }

  // ── connections ──

  onOpen(id: ConnectionId): void {
    this.#lastClientId += 1;
    this.#sessions.set(id, newSession(id, this.#lastClientId));
  }

  onClose(id: ConnectionId): void {
    this.#sessions.delete(id);
  }

  session(id: ConnectionId): RedisSession | null {
    return this.#sessions.get(id) ?? null;
  }

  get sessions(): readonly RedisSession[] {
    return [...this.#sessions.values()];
  }

  /** Executes a client's command and replies, or queues the command if the client is blocked. */
  take(session: RedisSession, n: number, args: readonly string[]): void {
    if (session.blocked !== null) {
      session.pending = [...session.pending, { n, args }];
      return;
    }
    this.#tracking.begin(session);
    const reply = this.#process(session, n, args);
    endCaching(session, args);
    this.#propagateEffects(session);
    this.#host.emit?.({
      type: "redis-command",
      connection: session.id,
      args: args.map(truncateForTrace),
      reply: reply === null ? null : truncateForTrace(summarizeReply(reply)),
    });
    if (reply !== null) this.#host.answer(session, n, reply);
    this.#serveBlocked();
  }

  /** Replies to a blocked client, then executes the commands that it sent meanwhile. */
  unblock(session: RedisSession, reply: RedisReply): void {
    const { blocked } = session;
    if (blocked === null) return;
    session.blocked = null;
    this.#host.answer(session, blocked.n, reply);
    this.#takePending(session);
  }

  #takePending(session: RedisSession): void {
    const { pending } = session;
    session.pending = [];
    for (const { n, args } of pending) this.take(session, n, args);
  }

  /** Called after the current command's reply has been sent. */
  onReplySent(): void {
    this.#channels.onReplySent();
  }

  /** Unblocks the clients whose timeout has expired. */
  timeOut(): void {
    for (const session of this.#sessions.values()) {
      const { blocked } = session;
      if (blocked?.type === "list" && blocked.until !== null && this.#host.now() >= blocked.until)
        this.unblock(session, NIL_ARRAY);
    }
  }

  /** Fails all blocked pops, because a replica cannot serve them. */
  onDemotion(): void {
    for (const session of this.#sessions.values())
      if (session.blocked?.type === "list")
        this.unblock(
          session,
          error("UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)"),
        );
  }

  // ── expiry and replicated commands ──

  /** Runs the active expiry cycle. */
  expireAll(): void {
    this.keys.expireAll();
    this.#propagateEffects(null);
    // A removal wakes nobody, and ready keys are not part of a checkpoint.
    this.#ready.clear();
  }

  /** Applies commands from the primary or the AOF, without checks or propagation. */
  apply(state: { db: number }, commands: readonly (readonly string[])[]): void {
    const { expiry } = this.keys;
    this.keys.expiry = "ignore";
    for (const args of commands) {
      const name = lower(args[0] ?? "");
      if (name === "select") state.db = Number(args[1]);
      const spec = this.commands.get(name);
      this.keys.selected = state.db;
      if (name === "publish") this.#channels.publish(args[1] ?? "", args[2] ?? "");
      else if (name === "function") this.#scripts.functions.functionCommand(args);
      else if (spec?.handler) this.#handle(spec, args);
    }
    this.#toPropagate = [];
    this.keys.expiry = expiry;
    this.#emitKeyChanges();
    this.#tracking.end();
    this.#serveBlocked();
  }

  // ── one command ──

  #process(session: RedisSession, n: number, args: readonly string[]): RedisReply | null {
    const name = lower(args[0] ?? "");
    if (name === "quit") {
      this.#host.closeAfterAnswer(session);
      return OK;
    }
    const refusal = this.#refusal(session, name, args);
    if (refusal !== null) {
      if (name === "exec") this.#leaveMulti(session);
      else if (session.queue !== null) session.aborted = true;
      return name === "exec"
        ? error(`EXECABORT Transaction discarded because of: ${refusal.replace(/^ERR /, "")}`)
        : error(refusal);
    }
    if (session.queue !== null && !UNRESTRICTED_IN_MULTI.has(name)) {
      session.queue = [...session.queue, args];
      return QUEUED;
    }
    this.keys.selected = session.db;
    return this.#run(session, n, args, true);
  }

  /** The error that rejects a command before execution, or null. */
  #refusal(session: RedisSession, name: string, args: readonly string[]): string | null {
    const spec = this.commands.get(name);
    if (spec === undefined) return unknownCommand(args, this.keys.rules);
    const arity = arityError(spec, args);
    if (arity !== null) return arity;
    if (session.queue !== null && spec.flags.has("nomulti")) return "ERR Command not allowed inside a transaction";
    const unwritable = hasFlag(spec, args, "write") ? this.#whyNoWrite() : null;
    if (unwritable !== null) return unwritable;
    if (subscriptions(session) > 0 && !spec.flags.has("pubsub"))
      return `ERR Can't execute '${spec.name}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context`;
    return this.#host.isStale() && !hasFlag(spec, args, "stale") ? PRIMARY_DOWN : null;
  }

  /** The error that currently rejects every write, or null. */
  #whyNoWrite(): string | null {
    const host = this.#host;
    if (host.isReplica()) return host.options.flag("replica-read-only") ? READ_ONLY : null;
    return host.enoughReplicas() ? null : "NOREPLICAS Not enough good replicas to write.";
  }

  /** Executes a command that has passed the checks. Returns null if the reply is deferred. */
  #run(session: RedisSession, n: number, args: readonly string[], mayBlock: boolean): RedisReply | null {
    const name = lower(args[0] ?? "");
    try {
      const spec = present(this.commands.get(name), "a command that was checked");
      const own = spec.subcommands?.find((one) => one.name === lower(args[1] ?? "")) ?? spec;
      if (own.handler === null) return this.#runSessionCommand(session, name, args, n, mayBlock);
      const reply = this.#handle(own, args);
      if (!own.flags.has("write"))
        this.#tracking.read(session, args, this.keys.rules.scriptReadsTracked ? null : this.#scripts.givenKeys);
      return reply;
    } catch (failure) {
      if (failure instanceof RedisCommandError) return error(failure.message);
      throw failure;
    }
  }

  #handle(spec: RedisCommandSpec, args: readonly string[]): RedisReply {
    const { keys } = this;
    const dirty = keys.dirty;
    const db = keys.selected;
    let rewritten: readonly (readonly string[])[] | null = null;
    let reply: RedisReply;
    try {
      reply = present(
        spec.handler,
        "its handler",
      )({
        keys,
        args,
        rng: this.#host.rng(),
        rewrite: (...commands) => {
          rewritten = commands;
        },
      });
    } catch (failure) {
      if (!(failure instanceof RedisCommandError)) throw failure;
      reply = error(failure.message);
    }
    if (keys.dirty > dirty)
      for (const command of rewritten ?? [args]) this.#toPropagate.push({ db, args: command, file: true });
    return reply;
  }

  #runSessionCommand(
    session: RedisSession,
    name: string,
    args: readonly string[],
    n: number,
    mayBlock: boolean,
  ): RedisReply | null {
    const [, first = "", second = ""] = args;
    switch (name) {
      case "ping":
        if (args.length > 2) return error(wrongArity("ping"));
        if (subscriptions(session) > 0) return bulks(["pong", first]);
        return args.length === 2 ? bulk(first) : status("PONG");
      case "echo":
        return bulk(first);
      case "time": {
        const { now } = this.keys;
        return bulks([String(Math.floor(now / 1_000)), String((now % 1_000) * 1_000)]);
      }
      case "select":
        session.db = readDb(first);
        this.keys.selected = session.db;
        return OK;
      case "hello":
        return hello(session, args, this.#host.release, this.#host.isReplica());
      case "auth":
        return auth(args.slice(1));
      case "reset":
        this.#leaveMulti(session);
        Object.assign(session, { name: "", db: 0, channels: [], patterns: [], tracking: null });
        return status("RESET");
      case "multi":
        if (session.queue !== null) return error("ERR MULTI calls can not be nested");
        session.queue = [];
        return OK;
      case "discard":
        if (session.queue === null) return error("ERR DISCARD without MULTI");
        this.#leaveMulti(session);
        return OK;
      case "exec":
        return this.#exec(session);
      case "watch":
        if (session.queue !== null) return error("ERR WATCH inside MULTI is not allowed");
        for (const key of args.slice(1)) this.#watch(session, key);
        return OK;
      case "unwatch":
        session.watched = [];
        session.broken = false;
        return OK;
      case "eval":
      case "eval_ro":
      case "evalsha":
      case "evalsha_ro":
        return this.#scripts.evaluate(session, name, args);
      case "fcall":
      case "fcall_ro":
        return this.#scripts.callFunction(session, name, args);
      case "function":
        return this.#scripts.functions.functionCommand(args, () =>
          this.#toPropagate.push({ db: session.db, args, file: true }),
        );
      case "script":
        return this.#scripts.scriptCommand(args);
      case "subscribe":
      case "psubscribe":
      case "unsubscribe":
      case "punsubscribe":
        return this.#channels.subscription(session, name, args.slice(1));
      case "publish": {
        const receivers = this.#channels.publish(first, second);
        this.#toPropagate.push({ db: session.db, args, file: false });
        return int(receivers);
      }
      case "pubsub":
        return this.#channels.pubsubCommand(args);
      case "blpop":
      case "brpop":
      case "blmove":
      case "brpoplpush":
      case "bzpopmin":
      case "bzpopmax":
        return this.#blockingPop(session, args, n, mayBlock);
      default:
        return this.#host.serverCommand(session, name, args, n, mayBlock);
    }
  }

  // ── transactions ──

  #watch(session: RedisSession, key: string): void {
    const { db } = session;
    if (session.watched.some((one) => one.db === db && one.key === key)) return;
    session.watched = [...session.watched, { db, key, wasExpired: this.keys.isExpired(db, key) }];
  }

  #leaveMulti(session: RedisSession): void {
    session.queue = null;
    session.aborted = false;
    session.watched = [];
    session.broken = false;
  }

  #exec(session: RedisSession): RedisReply {
    const { queue, aborted, broken, watched } = session;
    if (queue === null) return error("ERR EXEC without MULTI");
    const isOver = watched.some(({ db, key, wasExpired }) => !wasExpired && this.keys.isExpired(db, key));
    this.#leaveMulti(session);
    if (aborted) return error("EXECABORT Transaction discarded because of previous errors.");
    if (broken || isOver) return NIL_ARRAY;
    return array(
      queue.map((args) => {
        this.keys.selected = session.db;
        return this.#run(session, 0, args, false) ?? OK;
      }),
    );
  }

  #onKeyTouch(db: number, key: string): void {
    for (const session of this.#sessions.values()) {
      const found = session.watched.find((one) => one.db === db && one.key === key);
      if (found === undefined) continue;
      if (!found.wasExpired || this.keys.exists(db, key)) session.broken = true;
      // The key had already expired at WATCH, so its removal is not a change.
      else session.watched = session.watched.map((one) => (one === found ? { ...one, wasExpired: false } : one));
    }
    if (!this.#host.popsInConnectionOrder) this.#ready.set(`${db} ${key}`, { db, key });
    if (this.#host.emit !== null) this.#changed.set(`${db} ${key}`, { db, key });
  }

  // ── blocking pops ──

  #blockingPop(session: RedisSession, args: readonly string[], n: number, mayBlock: boolean): RedisReply | null {
    const seconds = blockingTimeout(args, this.keys.rules);
    const popped = this.#pop(args);
    if (popped !== null) return popped;
    const name = lower(args[0] ?? "");
    if (!mayBlock) return name === "blmove" || name === "brpoplpush" ? { type: "nil" } : NIL_ARRAY;
    const until = seconds === 0 ? null : this.#host.now() + Math.ceil(seconds * 1_000_000);
    const place = (blockedPops(this.#sessions.values()).at(-1)?.[1].place ?? 0) + 1;
    session.blocked = { type: "list", n, args, until, place } satisfies Blocked;
    return null;
  }

  #pop(args: readonly string[]): RedisReply | null {
    const dirty = this.keys.dirty;
    const db = this.keys.selected;
    const popped = popFrom(this.keys, args);
    if (popped !== null && this.keys.dirty > dirty) this.#toPropagate.push({ db, args: popped.done, file: true });
    return popped?.reply ?? null;
  }

  /**
   * Serves each ready key's clients in the order in which they blocked, as Redis's handleClientsBlockedOnKeys does. A
   * served BLMOVE makes another key ready. The commands that those clients sent meanwhile run after all the pops.
   */
  #serveBlocked(): void {
    if (this.#host.isReplica()) return this.#ready.clear();
    if (this.#host.popsInConnectionOrder) return this.#serveInConnectionOrder();
    const served: RedisSession[] = [];
    for (const [id, { db, key }] of this.#ready) {
      this.#ready.delete(id);
      for (const [session, { n, args }] of blockedPops(this.#sessions.values())) {
        const reply = session.db === db ? this.#popWhenReady(db, key, args) : null;
        if (reply === null) continue;
        this.#propagateEffects(session);
        session.blocked = null;
        this.#host.answer(session, n, reply);
        served.push(session);
      }
    }
    for (const session of served) this.#takePending(session);
  }

  /** Null if the pop does not wait for this key, or the key has nothing for it. */
  #popWhenReady(db: number, key: string, args: readonly string[]): RedisReply | null {
    const awaited = awaitedBy(args);
    this.keys.selected = db;
    if (!awaited.keys.includes(key) || this.keys.peek(key)?.type !== awaited.type) return null;
    try {
      return this.#pop(this.keys.rules.blockedPopsRerun ? args : popOnly(key, args));
    } catch (failure) {
      if (!(failure instanceof RedisCommandError)) throw failure;
      return error(failure.message);
    }
  }

  #serveInConnectionOrder(): void {
    for (const session of this.#sessions.values()) {
      if (session.blocked?.type !== "list") continue;
      this.keys.selected = session.db;
      let reply: RedisReply | null;
      try {
        reply = this.#pop(session.blocked.args);
      } catch (failure) {
        // A key of the wrong type leaves the client blocked.
        if (!(failure instanceof RedisCommandError)) throw failure;
        continue;
      }
      if (reply === null) continue;
      this.#propagateEffects(session);
      this.unblock(session, reply);
    }
  }

  // ── propagation ──

  /** Propagates a command's effects to replicas and the AOF. Several effects are wrapped in a transaction. */
  #propagateEffects(session: RedisSession | null): void {
    const all = this.#toPropagate;
    this.#toPropagate = [];
    this.#emitKeyChanges();
    this.#tracking.end();
    if (all.length === 0) return;
    if (this.#host.isReplica()) return;
    const { offset, writes } = this.#propagateAll(all);
    if (session === null) return;
    session.wrote = offset;
    session.filed = writes;
  }

  #propagateAll(
    all: readonly { readonly db: number; readonly args: readonly string[]; readonly file: boolean }[],
  ): AofPosition {
    const [first] = all;
    const file = all.some((one) => one.file);
    if (all.length === 1 && first !== undefined) return this.#host.propagate(first.db, [first.args], file);
    let db = first?.db ?? 0;
    const commands: (readonly string[])[] = [["MULTI"]];
    for (const { db: its, args } of all) {
      if (its !== db) commands.push(["SELECT", String(its)]);
      db = its;
      commands.push(args);
    }
    commands.push(["EXEC"]);
    return this.#host.propagate(first?.db ?? 0, commands, file);
  }

  /** Emits trace events for the changed keys. */
  #emitKeyChanges(): void {
    const { emit } = this.#host;
    if (emit === null || this.#changed.size === 0) {
      this.#expired.clear();
      return;
    }
    const { selected, expiry } = this.keys;
    this.keys.expiry = "ignore";
    for (const [id, { db, key }] of this.#changed) {
      this.keys.selected = db;
      const value = this.keys.peek(key);
      const expired = this.#expired.has(id);
      // A key that expired and was rewritten by the same command gets both events.
      if (value === null || expired)
        emit({ type: "redis-key-gone", db, key: truncateForTrace(key), why: expired ? "expired" : "deleted" });
      if (value !== null)
        emit({
          type: "redis-key",
          db,
          key: truncateForTrace(key),
          kind: value.type,
          value: truncateForTrace(summarizeValue(value)),
          expireAt: this.keys.expireAt(key),
        });
    }
    this.keys.selected = selected;
    this.keys.expiry = expiry;
    this.#changed.clear();
    this.#expired.clear();
  }
}
