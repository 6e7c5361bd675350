/**
 * A ZooKeeper server on top of a replicated log.
 *
 * Raft replaces ZAB, as in ClickHouse Keeper: this class proposes commands and applies the committed ones, once each
 * and in order. It serves reads from its own tree, which may be stale, and owns its clients' connections, requests and
 * watches. The leader also expires sessions.
 *
 * As in ZooKeeper, a client's requests are answered in order, a read waits for the client's earlier writes, and a watch
 * event precedes any reply that shows its change. A member that loses its leader disconnects its clients, and a client
 * that has seen a newer zxid is refused. `sync` goes through the log, which is stronger than in ZooKeeper.
 */
import { present, unreachable } from "../../../base/assert.ts";
import { type Micros, MS } from "../../../base/units.ts";
import type { LogCommand } from "../../../replica/command.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { ConnectionId, Stamp } from "../../../bus/process.ts";
import { running } from "../../../bus/timers.ts";
import { type Acl, allows, authenticated, type Id, idsOf, PERMS } from "./acl.ts";
import {
  isWrite,
  type ReadCall,
  type SessionId,
  type ToClient,
  type ToServer,
  type ZkCall,
  type ZkCredentials,
  type ZkResponse,
  type Zxid,
} from "./api.ts";
import { type Body, decodeCommand, labelOf } from "./command.ts";
import type { ZooKeeperReason, ZooKeeperServerEvent } from "./events.ts";
import { ExpiryQueue } from "./expiry.ts";
import { callLabel } from "./label.ts";
import { type ZkApplyResult, ZooKeeperMachine } from "./machine.ts";
import { Outbox, type OutboxState } from "./outbox.ts";
import { PACKET_MAX, requestLength } from "./packet-length.ts";
import { emitApplied } from "./record.ts";
import { NEWEST, rulesOf, type ZkRules } from "./releases.ts";
import { type Touch, TouchReport, type TouchReportState } from "./touches.ts";
import type { TreeOptions, ZnodeChange } from "./tree.ts";
import { type WatchNotification, type WatchSet, ZkWatchManager } from "./watches.ts";

export interface ZooKeeperConfig {
  /** One of `RELEASES`, or the release of a real server under comparison. Default: the newest. */
  readonly release?: string;
  /** ZooKeeper's tickTime. Sessions expire at multiples of it. */
  readonly tick: Micros;
  /** The minimum session timeout, in ticks. Default: 2. */
  readonly minTimeoutTicks: number;
  /** The maximum session timeout, in ticks. Default: 20. */
  readonly maxTimeoutTicks: number;
  /** A command that has not been applied after this time is proposed again, because it may have been lost. */
  readonly proposeAgain: Micros;
  readonly tree: TreeOptions;
}

export const DEFAULT_ZOOKEEPER: ZooKeeperConfig = {
  tick: 2_000 * MS,
  minTimeoutTicks: 2,
  maxTimeoutTicks: 20,
  proposeAgain: 1_000 * MS,
  tree: { overflow: "wraps", counters: {} },
};

/** Datagrams in which a follower reports touched sessions to the leader. Unacknowledged reports are resent. */
export type ZkPeerMessage =
  | {
      readonly type: "touched";
      readonly report: number;
      readonly sessions: readonly Touch[];
    }
  | { readonly type: "touched-ack"; readonly report: number };

/** The services that the server needs from its replica. Calls take effect in order. */
export interface ZooKeeperHost {
  /** Proposes a command. It may be lost silently, or applied twice. */
  propose(command: Uint8Array): void;
  transmit(connection: ConnectionId, packet: ToClient): void;
  close(connection: ConnectionId): void;
  /** Sends a datagram to another member. It may be lost, duplicated or reordered. */
  sendToPeer(member: ProcessId, message: ZkPeerMessage): void;
  /** Null when tracing is off. */
  readonly emit: ((event: ZooKeeperServerEvent) => void) | null;
}

/** A request queued for an in-order reply. Reads wait only for earlier writes. */
type QueuedRequest =
  | { readonly type: "ping" }
  | { readonly type: "request"; readonly xid: number; readonly call: ZkCall; readonly inLog: boolean };

interface Client {
  readonly id: ProcessId;
  /** `greeting`: awaiting the connect packet. `joining`: the session command is going through the log. */
  readonly state: "greeting" | "joining" | "ready";
  readonly session: SessionId | null;
  readonly timeout: Micros;
  readonly waiting: readonly QueuedRequest[];
  /** The client's authenticated IDs, apart from its address. */
  readonly ids: readonly Id[];
}

export interface ServerCheckpoint {
  readonly clients: readonly (readonly [ConnectionId, Client])[];
  readonly watches: readonly WatchSet[];
  readonly leader: ProcessId | null;
  readonly outbox: OutboxState;
  readonly expiry: readonly (readonly [SessionId, Micros])[];
  readonly touches: TouchReportState;
  readonly cleanedAt: Micros;
}

export class ZooKeeperServer {
  readonly #id: ProcessId;
  readonly #config: ZooKeeperConfig;
  readonly #rules: ZkRules;
  readonly #host: ZooKeeperHost;
  readonly #machine: ZooKeeperMachine;
  readonly #watches: ZkWatchManager;
  readonly #clients = new Map<ConnectionId, Client>();
  /** This member's proposals that have not been applied yet. */
  readonly #outbox = new Outbox();
  /** Used only while this member leads. */
  readonly #expiry: ExpiryQueue;
  /** Used only while this member is a follower. */
  readonly #touches: TouchReport;
  #leader: ProcessId | null = null;
  /** When the leader last checked for expired containers and TTL nodes, on its monotonic clock. */
  #cleanedAt: Micros = 0;
  /** The time of the current input. */
  #stamp: Stamp = { mono: 0, wall: 0, awake: 0 };

  constructor(id: ProcessId, config: ZooKeeperConfig, host: ZooKeeperHost) {
    this.#id = id;
    this.#config = config;
    this.#host = host;
    this.#rules = rulesOf(config.release ?? NEWEST);
    this.#machine = new ZooKeeperMachine(config.tree, this.#rules);
    this.#watches = new ZkWatchManager(this.#rules);
    this.#expiry = new ExpiryQueue(config.tick);
    this.#touches = new TouchReport(Math.floor(config.tick / 2));
  }

  get #emit(): ZooKeeperHost["emit"] {
    return this.#host.emit;
  }

  // ── inputs ──

  boot(incarnation: number): void {
    this.#outbox.boot(incarnation);
  }

  /** Called when the replica's leader changes. */
  onLeaderChange(leader: ProcessId | null, stamp: Stamp): void {
    this.#stamp = stamp;
    if (leader === this.#leader) return;
    const from = this.#leader;
    this.#leader = leader;
    this.#outbox.newPipe();
    this.#touches.clear();
    this.#expiry.clear();
    const why: ZooKeeperReason = leader === null ? { rule: "no-leader" } : { rule: "leader-changed", from, to: leader };
    for (const connection of this.#clients.keys()) this.#drop(connection, why);
    if (leader === this.#id) {
      this.#cleanedAt = stamp.mono;
      this.#restartSessionTimeouts();
    }
  }

  onAccept(connection: ConnectionId, client: ProcessId): void {
    this.#clients.set(connection, { id: client, state: "greeting", session: null, timeout: 0, waiting: [], ids: [] });
    if (this.#leader === null) this.#drop(connection, { rule: "no-leader" });
  }

  onPacket(connection: ConnectionId, packet: ToServer, stamp: Stamp): void {
    this.#stamp = stamp;
    const client = this.#clients.get(connection);
    if (client === undefined) return;
    if (packet.type === "connect") return this.#onConnectRequest(connection, client, packet);
    const { session } = client;
    if (client.state !== "ready" || session === null) return this.#drop(connection, { rule: "connection-closed" });
    if (packet.type === "request") {
      const length = requestLength(packet.call);
      if (length > PACKET_MAX) return this.#drop(connection, { rule: "packet-too-long", length, most: PACKET_MAX });
    }
    this.#touch(session, client.timeout);
    if (packet.type === "ping") this.#wait(connection, { type: "ping" });
    else this.#request(connection, client, session, packet.xid, packet.call);
  }

  onClose(connection: ConnectionId): void {
    this.#forget(connection);
  }

  onPeerMessage(from: ProcessId, message: ZkPeerMessage, stamp: Stamp): void {
    this.#stamp = stamp;
    switch (message.type) {
      case "touched":
        if (this.#leader !== this.#id) return;
        for (const [session, timeout, age] of message.sessions)
          this.#updateExpiry(session, timeout, () => this.#expiry.touchPast(session, timeout, stamp.mono - age));
        return this.#host.sendToPeer(from, { type: "touched-ack", report: message.report });
      case "touched-ack":
        return this.#touches.onAck(message.report);
      default:
        return unreachable(message);
    }
  }

  /** Applies a committed command, whichever member proposed it. */
  apply(logged: LogCommand, stamp: Stamp): void {
    this.#stamp = stamp;
    const command = logged.as(decodeCommand);
    const applied = this.#machine.apply(command);
    if (applied.type === "passed-over") return;
    if (this.#emit !== null) emitApplied(this.#emit, this.#machine.tree, command.member, applied);
    const origin = this.#outbox.onApplied(command, this.#id, stamp.awake);
    if ("changes" in applied) this.#notifyWatchers(applied.changes);
    this.#trackSessionChange(applied);
    if (origin !== null) this.#answer(origin, applied);
    this.#closeConnectionsOf(applied, origin);
  }

  /** Expires sessions, sends reports and re-proposes lost commands. It is safe to call at any time. */
  tick(stamp: Stamp): void {
    this.#stamp = stamp;
    for (const session of this.#expiry.expire(stamp.mono)) {
      const timeout = this.#machine.sessions.get(session)?.timeout ?? 0;
      this.#emit?.({ type: "session-ran-out", session, timeout });
      this.#propose(null, { type: "close", session, why: "expired" });
    }
    this.#clean();
    const report = this.#leader === this.#id ? null : this.#touches.due(stamp.mono);
    if (report !== null && this.#leader !== null) this.#host.sendToPeer(this.#leader, report);
    for (const bytes of this.#outbox.takeRetries(stamp.awake, this.#config.proposeAgain)) this.#host.propose(bytes);
  }

  /** The awake times at which `tick` must run. */
  timers({ mono, awake }: Stamp): Micros[] {
    const due = [this.#expiry.nextAt, this.#leader === this.#id ? this.#cleanAt() : this.#touches.nextAt];
    return running([
      ...due.map((at) => awake + Math.max(0, at - mono)),
      this.#outbox.retryAt(this.#config.proposeAgain),
    ]);
  }

  /** Once a minute, the leader deletes empty containers and expired TTL nodes. */
  #clean(): void {
    const { mono, wall } = this.#stamp;
    if (this.#leader !== this.#id || mono < this.#cleanAt()) return;
    this.#cleanedAt = mono;
    for (const path of this.#machine.tree.expiredNodes(Math.floor(wall / MS)))
      this.#propose(null, { type: "clean", path });
  }

  /** The monotonic time of the next cleanup; Infinity while there are no containers or TTL nodes. */
  #cleanAt(): Micros {
    return this.#machine.tree.hasTransient ? this.#cleanedAt + CLEAN_EVERY : Number.POSITIVE_INFINITY;
  }

  // ── inspection ──

  label(command: LogCommand): string {
    return labelOf(command.as(decodeCommand));
  }

  summary(): string {
    return `zxid ${this.#machine.zxid}`;
  }

  /** As of the last `onLeaderChange`. */
  get isLeading(): boolean {
    return this.#leader === this.#id;
  }

  get machine(): ZooKeeperMachine {
    return this.#machine;
  }

  // ── snapshots and checkpoints ──

  snapshot(): Uint8Array {
    return this.#machine.snapshot();
  }

  /** Restores a snapshot. Clients are disconnected, because their watches may have missed changes. */
  restore(snapshot: Uint8Array): void {
    for (const connection of this.#clients.keys()) this.#drop(connection, { rule: "snapshot-installed" });
    this.#machine.restore(snapshot);
  }

  checkpoint(): ServerCheckpoint {
    return {
      clients: [...this.#clients],
      watches: this.#watches.all(),
      leader: this.#leader,
      outbox: this.#outbox.state(),
      expiry: this.#expiry.state(),
      touches: this.#touches.state(),
      cleanedAt: this.#cleanedAt,
    };
  }

  /** Restores a checkpoint into a new instance. The state machine must be restored first. */
  resume(saved: ServerCheckpoint): void {
    for (const [connection, client] of saved.clients) this.#clients.set(connection, client);
    this.#watches.load(saved.watches);
    this.#leader = saved.leader;
    this.#outbox.load(saved.outbox);
    this.#expiry.load(saved.expiry);
    this.#touches.load(saved.touches);
    this.#cleanedAt = saved.cleanedAt;
  }

  // ── connections ──

  #onConnectRequest(connection: ConnectionId, client: Client, packet: ToServer & { readonly type: "connect" }): void {
    if (client.state !== "greeting") return this.#drop(connection, { rule: "connection-closed" });
    const { lastZxid, session } = packet;
    if (lastZxid > this.#machine.zxid) {
      return this.#drop(connection, { rule: "client-is-ahead", theirs: lastZxid, ours: this.#machine.zxid });
    }
    const { tick, minTimeoutTicks, maxTimeoutTicks } = this.#config;
    const timeout = Math.min(Math.max(packet.timeout, minTimeoutTicks * tick), maxTimeoutTicks * tick);
    this.#clients.set(connection, { ...client, state: "joining", timeout });
    if (session === null) return this.#propose(connection, { type: "open", timeout });
    this.#propose(connection, { type: "renew", ...session, timeout });
  }

  #attachSession(connection: ConnectionId, credentials: ZkCredentials): void {
    const client = this.#clients.get(connection);
    if (client === undefined) return;
    const { session } = credentials;
    const { id, timeout } = client;
    for (const [other, { session: old }] of this.#clients) {
      if (old === session && other !== connection) this.#drop(other, { rule: "client-reconnected", session });
    }
    this.#clients.set(connection, { ...client, state: "ready", session });
    this.#emit?.({ type: "zk-client-connected", client: id, session, timeout });
    this.#host.transmit(connection, { type: "connected", timeout, session: credentials });
    this.#touch(session, timeout);
  }

  #drop(connection: ConnectionId, why: ZooKeeperReason): void {
    const client = this.#clients.get(connection);
    if (client === undefined) return;
    this.#emit?.({ type: "zk-client-dropped", client: client.id, session: client.session, why });
    this.#host.close(connection);
    this.#forget(connection);
  }

  #forget(connection: ConnectionId): void {
    const client = this.#clients.get(connection);
    this.#clients.delete(connection);
    const lost = this.#watches.forget(connection);
    if (client === undefined || lost.length === 0) return;
    const paths = [...new Set(lost.map(({ path }) => path))];
    this.#emit?.({ type: "watches-lost", client: client.id, paths });
  }

  // ── requests ──

  #request(connection: ConnectionId, client: Client, session: SessionId, xid: number, call: ZkCall): void {
    const body = bodyOf(call, session, client.ids);
    this.#emit?.({
      type: "zk-request-received",
      client: client.id,
      xid,
      label: callLabel(call),
      key: body === null ? null : this.#outbox.nextKey(this.#id),
    });
    if (body !== null) this.#propose(connection, body);
    this.#wait(connection, { type: "request", xid, call, inLog: body !== null });
  }

  #wait(connection: ConnectionId, waiting: QueuedRequest): void {
    const client = present(this.#clients.get(connection), "the client that asks");
    if (client.waiting.length === 0 && !isInLog(waiting)) return this.#answerRead(connection, client, waiting);
    this.#clients.set(connection, { ...client, waiting: [...client.waiting, waiting] });
    this.#answerReads(connection);
  }

  /** Answers queued requests up to the first that waits for the log. */
  #answerReads(connection: ConnectionId): void {
    for (;;) {
      const client = this.#clients.get(connection);
      const first = client?.waiting[0];
      if (client === undefined || first === undefined || isInLog(first)) return;
      this.#clients.set(connection, { ...client, waiting: client.waiting.slice(1) });
      this.#answerRead(connection, client, first);
    }
  }

  #answerRead(connection: ConnectionId, client: Client, asked: QueuedRequest): void {
    const { zxid } = this.#machine;
    if (asked.type === "ping") this.#host.transmit(connection, { type: "pong", zxid });
    else this.#reply(connection, asked.xid, zxid, this.#read(connection, client, asked.call as ReadCall));
  }

  #read(connection: ConnectionId, client: Client, call: ReadCall): ZkResponse {
    const { tree } = this.#machine;
    switch (call.call) {
      case "exists":
      case "getData":
      case "getChildren": {
        const answer = tree[call.call](call.path, client.ids);
        // On a missing node only `exists` sets a watch, which fires when the node is created.
        const leaves = answer.err === "OK" || (call.call === "exists" && answer.err === "NoNode");
        if (call.watch && leaves)
          this.#watch(connection, client, call.path, call.call === "getChildren" ? "children" : "data");
        return answer;
      }
      case "getACL":
        return tree.getAcl(call.path, client.ids);
      case "getAllChildrenNumber":
        return tree.getAllChildrenNumber(call.path, client.ids);
      case "whoAmI":
        return { err: "OK", result: { ids: idsOf(client.ids).map(({ scheme, id }) => ({ scheme, id: userOf(id) })) } };
      case "addAuth":
        return this.#addAuth(connection, client, call);
      case "getEphemerals":
        return tree.getEphemerals(present(client.session, "a ready client has a session"), call.prefix);
      case "setWatches": {
        const events = this.#watches.set(call, connection, tree);
        for (const event of events)
          if (!this.#rules.setWatchesGuarded || this.#mayNotify(connection, tree.aclOf(event.path)))
            this.#fire({ connection, event });
        for (const { path, kind, mode } of this.#watches.all().filter((watch) => watch.connection === connection)) {
          this.#emit?.({ type: "watch-set", client: client.id, path, kind, mode });
        }
        return OK;
      }
      case "addWatch":
        this.#watches.addWatch(call.path, connection, call.mode);
        for (const kind of ["data", "children"] as const) {
          this.#emit?.({ type: "watch-set", client: client.id, path: call.path, kind, mode: call.mode });
        }
        return OK;
      case "removeWatches":
        if (!this.#rules.watchesRemovedByMode && (call.type === "persistent" || call.type === "recursive"))
          return { err: "MarshallingError" };
        if (!this.#watches.remove(call.path, connection, call.type)) return { err: "NoWatcher" };
        this.#emit?.({ type: "watch-removed", client: client.id, path: call.path });
        return OK;
      default:
        return unreachable(call);
    }
  }

  /** An unknown scheme closes the connection after the reply. */
  #addAuth(
    connection: ConnectionId,
    client: Client,
    { scheme, auth }: ReadCall & { readonly call: "addAuth" },
  ): ZkResponse {
    const shown = authenticated(scheme, auth);
    if (shown === null) return { err: "AuthFailed" };
    const known = shown.scheme === "ip" || client.ids.some(({ id }) => id === shown.id);
    const now = present(this.#clients.get(connection), "the client that asks");
    if (!known) this.#clients.set(connection, { ...now, ids: [...client.ids, shown] });
    return OK;
  }

  #watch(connection: ConnectionId, { id }: Client, path: string, kind: "data" | "children"): void {
    if (kind === "data") this.#watches.watchData(path, connection);
    else this.#watches.watchChildren(path, connection);
    this.#emit?.({ type: "watch-set", client: id, path, kind, mode: "standard" });
  }

  #reply(connection: ConnectionId, xid: number, zxid: Zxid, answer: ZkResponse): void {
    const client = this.#clients.get(connection);
    if (client === undefined) return;
    this.#emit?.({ type: "zk-request-answered", client: client.id, xid, zxid, err: answer.err });
    this.#host.transmit(connection, { type: "reply", xid, zxid, answer });
  }

  // ── the log ──

  /** `connection` receives the result. */
  #propose(connection: ConnectionId | null, body: Body): void {
    const time = Math.floor(this.#stamp.wall / MS);
    this.#host.propose(this.#outbox.add({ member: this.#id, time, body }, connection, this.#stamp.awake));
  }

  /** Sends a command's result, and answers the reads queued behind it. */
  #answer(connection: ConnectionId, applied: ZkApplyResult): void {
    const client = this.#clients.get(connection);
    if (client === undefined) return;
    if (applied.type === "opened") return this.#attachSession(connection, applied.credentials);
    if (applied.type === "renewed") {
      const session = applied.ok ? this.#machine.sessions.get(applied.session) : undefined;
      if (session !== undefined)
        return this.#attachSession(connection, { session: applied.session, password: session.password });
      this.#host.transmit(connection, { type: "connected", timeout: 0, session: null });
      return this.#drop(connection, { rule: "session-expired", session: applied.session });
    }
    const [first, ...rest] = client.waiting;
    if (first?.type !== "request") return;
    this.#clients.set(connection, { ...client, waiting: rest });
    if (applied.type === "written" && applied.answer.err === "SessionMoved") {
      return this.#drop(connection, { rule: "session-moved", session: applied.session });
    }
    this.#reply(connection, first.xid, this.#machine.zxid, answerOf(applied));
    this.#answerReads(connection);
  }

  /** Closes the connections of an ended session. The connection that requested the close already has its reply. */
  #closeConnectionsOf(applied: ZkApplyResult, origin: ConnectionId | null): void {
    if (applied.type !== "ended") return;
    const { session, why } = applied;
    for (const [connection, client] of this.#clients) {
      if (client.session !== session && connection !== origin) continue;
      this.#drop(connection, { rule: why === "asked" ? "session-closed" : "session-expired", session });
    }
  }

  #notifyWatchers(changes: readonly ZnodeChange[]): void {
    for (const change of changes)
      for (const notice of this.#watches.trigger(change)) {
        const acl = notice.event.type === "NodeChildrenChanged" ? change.parentAcl : change.acl;
        if (this.#mayNotify(notice.connection, acl)) this.#fire(notice);
      }
  }

  /** A watch does not notify a client that may not read the node, but is still consumed. */
  #mayNotify(connection: ConnectionId, acl: readonly Acl[] | null): boolean {
    const client = this.#clients.get(connection);
    return acl === null || client === undefined || allows(acl, PERMS.read, idsOf(client.ids));
  }

  #fire({ connection, event }: WatchNotification): void {
    const client = this.#clients.get(connection);
    if (client === undefined) return;
    const { type, path } = event;
    this.#emit?.({ type: "watch-fired", client: client.id, path, event: type, zxid: this.#machine.zxid });
    this.#host.transmit(connection, { type: "event", event });
  }

  // ── sessions ──

  /** A new leader gives every session its full timeout. */
  #restartSessionTimeouts(): void {
    const { sessions } = this.#machine;
    for (const [session, { timeout }] of sessions)
      this.#updateExpiry(session, timeout, () => this.#expiry.track(session, timeout, this.#stamp.mono));
    this.#emit?.({ type: "session-timers-restarted", sessions: sessions.size });
  }

  #trackSessionChange(applied: ZkApplyResult): void {
    if (this.#leader !== this.#id) return;
    const { mono } = this.#stamp;
    if (applied.type === "opened") {
      const { session } = applied.credentials;
      this.#updateExpiry(session, applied.timeout, () => this.#expiry.track(session, applied.timeout, mono));
    }
    if (applied.type === "renewed" && applied.ok) this.#touch(applied.session, applied.timeout);
    if (applied.type === "ended") this.#expiry.remove(applied.session);
  }

  #touch(session: SessionId, timeout: Micros): void {
    const { mono } = this.#stamp;
    if (this.#leader === this.#id)
      this.#updateExpiry(session, timeout, () => this.#expiry.touch(session, timeout, mono));
    else this.#touches.add(session, timeout, this.#stamp.mono);
  }

  /** Emits an event if the session's expiry changed. Touches within one tick do not change it. */
  #updateExpiry(session: SessionId, timeout: Micros, count: () => void): void {
    const before = this.#expiry.endOf(session);
    count();
    const end = this.#expiry.endOf(session);
    if (end === null || end === before) return;
    this.#emit?.({ type: "session-counted", session, timeout, expiresIn: end - this.#stamp.mono });
  }
}

const OK: ZkResponse = { err: "OK", result: {} };

function isInLog(waiting: QueuedRequest): boolean {
  return waiting.type === "request" && waiting.inLog;
}

/** The check interval of ZooKeeper's ContainerManager. */
const CLEAN_EVERY: Micros = 60_000 * MS;

/** Extracts the user from `user:hash`. */
const userOf = (id: string): string => id.split(":")[0] ?? id;

/** The log command for a call; null if the member answers the call locally. */
function bodyOf(call: ZkCall, session: SessionId, ids: readonly Id[]): Body | null {
  if (isWrite(call)) return { type: "write", session, call, ...(ids.length === 0 ? {} : { ids }) };
  if (call.call === "sync") return { type: "sync", session, path: call.path };
  return call.call === "closeSession" ? { type: "close", session, why: "asked" } : null;
}

function answerOf(applied: ZkApplyResult): ZkResponse {
  if (applied.type === "written") return applied.answer;
  return applied.type === "synced" ? { err: "OK", result: { path: applied.path } } : OK;
}
