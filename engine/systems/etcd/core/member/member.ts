/**
 * An etcd member: etcd's services on top of the replicated state (etcd server/etcdserver, api/v3rpc). This class passes
 * the Raft replica's callbacks to its components and checkpoints their state.
 *
 *     streams       client connections and gRPC streams
 *     calls         routes unary calls to proposals (the log) or reads (ReadIndex)
 *     watches, leases, lease-calls, members, maintenance, routines   the services
 *     forwarder, peer-check   connections to other members, outside Raft
 *     shutdown      the graceful stop
 *     record        trace events about the store
 */
import { present } from "../../../../base/assert.ts";
import { ByteReader } from "../../../../base/bytes.ts";
import { NestedWriter } from "../../../../base/nested-writer.ts";
import type { ByteSequence } from "../../../../base/spliced-bytes.ts";
import type { Micros } from "../../../../base/units.ts";
import type { ConfChange } from "../../../../raft/conf-change.ts";
import type { Reason } from "../../../../raft/events.ts";
import type { PeerStatus } from "../../../../raft/peer.ts";
import type { ConfState, NodeId } from "../../../../raft/types.ts";
import type { LogCommand } from "../../../../replica/command.ts";
import { Deduplicator } from "../../../../replica/deduplicator.ts";
import type { AppliedEntry, Service, ServiceCommand, ServiceHost, ServiceTicket } from "../../../../replica/service.ts";
import type { ProcessId } from "../../../../bus/command.ts";
import { predates } from "../../../../bus/engine-rules.ts";
import type { LaunchFlags } from "../../../../bus/launch.ts";
import type { ConnectionId, Env, Stamp } from "../../../../bus/process.ts";
import { running } from "../../../../bus/timers.ts";
import type { EtcdError } from "../api/errors.ts";
import { type LeaseId, type MemberId, NO_MEMBER } from "../api/ids.ts";
import * as m from "../api/messages.ts";
import type { ClientFrame, GrpcMetadata, ServerFrame, UnaryMethod } from "../api/methods.ts";
import { create } from "../api/proto.ts";
import { RULES } from "../engine-rules.ts";
import type { EtcdEvent } from "../events.ts";
import { BATCH_LIMIT } from "../mvcc/mvcc.ts";
import { EtcdState } from "../state.ts";
import { CallRouter } from "./calls.ts";
import { BATCH_INTERVAL, type EtcdMemberConfig, minLeaseTtl } from "./config.ts";
import {
  type Caller,
  isFailure,
  type MemberCore,
  NO_METADATA,
  NOBODY,
  earlierTime,
  type TimerName,
  TIMERS,
  type Timers,
} from "./core.ts";
import { nextVersionCheck } from "./downgrade.ts";
import { Forwarder } from "./forwarder.ts";
import { LeaseCalls } from "./lease-calls.ts";
import { LeaseService } from "./leases.ts";
import { Maintenance } from "./maintenance.ts";
import { ClusterService } from "./members.ts";
import { type EtcdPeerMessage, isPeerMessage } from "./peer-messages.ts";
import { Proposals } from "./proposals.ts";
import { Reads } from "./reads.ts";
import { emitApplied, emitMetrics, emitRestored, type StoreMetrics } from "./record.ts";
import { labelOf, readRequest } from "./requests.ts";
import { withResponseHeader } from "./responses.ts";
import { Routines } from "./routines.ts";
import { Shutdown } from "./shutdown.ts";
import { Streams } from "./streams.ts";
import { TokenExpiry } from "./tokens.ts";
import { WatchService } from "./watches.ts";

type EtcdMemberCheckpoint = ReturnType<EtcdMember["checkpoint"]>;

export class EtcdMember implements Service, MemberCore {
  readonly config: EtcdMemberConfig;
  readonly engine?: number;
  readonly proposesAside: boolean;
  readonly state: EtcdState;
  readonly timers: Timers = Object.fromEntries(TIMERS.map((name) => [name, null])) as Timers;
  readonly #seen = new Deduplicator();
  #host: ServiceHost | null = null;
  #wakeAt: Micros | null = null;
  #leader: NodeId | null = null;
  #leaderSince: Micros | null = null;
  #electedAt: Micros | null = null;
  #leaderlessSince: Micros | null = null;
  #serials = 0;
  /** The ReadIndex round that confirms leadership before leases expire. */
  #verifying: ServiceTicket | null = null;
  #metrics: StoreMetrics | null = null;
  /** A snapshot was restored before `start`, so its trace event is still to be emitted. */
  #restored = false;
  readonly #streams: Streams;
  readonly #calls: CallRouter;
  readonly #proposals: Proposals;
  readonly #reads: Reads;
  readonly #watches: WatchService;
  readonly #forwarder: Forwarder;
  readonly #leases: LeaseService;
  readonly #leaseCalls: LeaseCalls;
  readonly #members: ClusterService;
  readonly #maintenance: Maintenance;
  readonly #routines: Routines;
  readonly #tokens: TokenExpiry;
  readonly #shutdown: Shutdown;

  constructor(config: EtcdMemberConfig, { engine }: Pick<Env, "engine"> = {}) {
    this.config = config;
    if (engine !== undefined) this.engine = engine;
    this.proposesAside = !predates(RULES.proposesAside, this);
    const { release, quotaBytes, members } = config;
    this.state = new EtcdState({ release, quotaBytes, members, minLeaseTtl: minLeaseTtl(config) });
    const message = (caller: Caller, response: object): void => this.#streams.message(caller, response);
    this.#proposals = new Proposals(this);
    this.#tokens = new TokenExpiry(this);
    this.#reads = new Reads(this, (reader, problem, stamp) => {
      if ("method" in reader) this.#calls.onReadIndexDone(reader, problem, stamp);
      else this.#leaseCalls.onConfirmed(reader.caller, problem, stamp);
    });
    this.#watches = new WatchService(this, (owner, response, stamp) => {
      if (owner.type === "client") this.#streams.deliver(owner, response);
      else this.#routines.onWatchResponse(owner.id, response, stamp);
    });
    this.#forwarder = new Forwarder(this, (from, forwarded, stamp) => this.#onPeerData(from, forwarded, stamp));
    this.#leases = new LeaseService(
      this,
      this.#forwarder,
      (request, stamp) => this.#proposals.propose(NOBODY, "checkpoint", request, null, stamp),
      (stamp) => this.#confirmLeadership(stamp),
      (serial, reply, stamp) => this.#leaseCalls.onReply(serial, reply, stamp),
    );
    this.#leaseCalls = new LeaseCalls(this, this.#leases, this.#reads, message);
    this.#members = new ClusterService(this, this.#proposals, this.#forwarder);
    this.#maintenance = new Maintenance(this);
    this.#routines = new Routines(this, this.#watches, this.#leases, message, (caller) => this.#streams.finish(caller));
    this.#streams = new Streams(this, {
      watches: this.#watches,
      leases: this.#leaseCalls,
      routines: this.#routines,
      maintenance: this.#maintenance,
      tokens: this.#tokens,
      drop: (isGone, stamp) => {
        for (const part of [this.#proposals, this.#maintenance, this.#members, this.#leaseCalls, this.#reads])
          part.drop(isGone);
        this.#routines.abandon(isGone, stamp);
      },
    });
    this.#shutdown = new Shutdown(this, this.#streams);
    this.#calls = new CallRouter(this, {
      proposals: this.#proposals,
      reads: this.#reads,
      leases: this.#leaseCalls,
      routines: this.#routines,
      members: this.#members,
      maintenance: this.#maintenance,
    });
  }

  // ── MemberCore ──

  get host(): ServiceHost {
    return present(this.#host, "a service is started before it is asked");
  }

  get emit(): ((event: EtcdEvent) => void) | null {
    return this.#host?.emit ?? null;
  }

  get leader(): NodeId | null {
    return this.#leader;
  }

  get leaderSince(): Micros | null {
    return this.#leaderSince;
  }

  get electedAt(): Micros | null {
    return this.#electedAt;
  }

  get leaderlessSince(): Micros | null {
    return this.#leaderlessSince;
  }

  get isLearner(): boolean {
    return this.state.membership.byNode(this.host.id)?.isLearner === true;
  }

  get ownId(): MemberId {
    return this.state.membership.byNode(this.host.id)?.id ?? NO_MEMBER;
  }

  nextSerial(): number {
    this.#serials += 1;
    return this.#serials;
  }

  dial(to: NodeId): ConnectionId {
    const { host } = this;
    const connection = `${host.id}/${host.incarnation}/${this.nextSerial()}`;
    host.open(connection, to);
    return connection;
  }

  header(given: m.ResponseHeader | null): m.ResponseHeader {
    const revision = given?.revision ?? 0;
    return {
      clusterId: this.state.membership.clusterId,
      memberId: this.ownId,
      revision: revision === 0 ? this.state.mvcc.revision : revision,
      raftTerm: this.host.term,
    };
  }

  memberHeader(): m.ResponseHeader {
    return { clusterId: this.state.membership.clusterId, memberId: this.ownId, revision: 0, raftTerm: this.host.term };
  }

  call(caller: Caller, method: UnaryMethod, metadata: GrpcMetadata, body: object, stamp: Stamp): void {
    this.#calls.call(caller, method, metadata, body, stamp);
  }

  answer(caller: Caller, response: object | EtcdError, stamp: Stamp): void {
    switch (caller.type) {
      case "nobody":
        return;
      case "routine":
        return this.#routines.onResponse(
          caller.id,
          isFailure(response) ? response : withResponseHeader(this, response),
          stamp,
        );
      case "peer": {
        const reply = { type: "promote-reply", serial: caller.serial, response } as const;
        return predates(RULES.usesForwarder, this)
          ? this.host.send(caller.node, reply)
          : this.#forwarder.reply(caller.node, reply, stamp);
      }
      case "client":
        return this.#streams.answer(caller, response);
    }
  }

  // ── replica callbacks ──

  start(host: ServiceHost): void {
    this.#host = host;
    if (this.#restored) this.#emitRestored();
    this.#emitMetrics();
  }

  onAccept(connection: ConnectionId, from: ProcessId): void {
    this.#streams.onAccept(connection, from);
  }

  onData(connection: ConnectionId, data: unknown, stamp: Stamp): void {
    const frame = data as ClientFrame | EtcdPeerMessage | Extract<ServerFrame, { readonly type: "settings" }>;
    // A simulated member has a single port, so it sends SETTINGS to peers as well as to clients.
    if (frame.type === "settings") return;
    if (isPeerMessage(frame))
      this.#forwarder.onData(connection, this.#streams.clientOf(connection) as string as NodeId, frame, stamp);
    else this.#streams.onFrame(connection, frame, stamp);
    this.#settle();
  }

  onConnect(connection: ConnectionId, stamp: Stamp): void {
    this.#forwarder.onConnect(connection);
    this.#members.onConnect(connection, stamp);
    this.#shutdown.onConnect(connection, stamp);
    this.#settle();
  }

  onClose(connection: ConnectionId, stamp: Stamp): void {
    this.#forwarder.onClose(connection, stamp);
    this.#members.onClose(connection, stamp);
    this.#streams.onClose(connection);
    this.#shutdown.onClose(connection, stamp);
    this.#settle();
  }

  onMessage(from: NodeId, data: unknown, stamp: Stamp): void {
    this.#onPeerData(from, data as EtcdPeerMessage, stamp);
    this.#settle();
  }

  apply(command: LogCommand, applied: AppliedEntry, stamp: Stamp): void {
    const { entry, origin, ticket } = applied;
    if (origin !== null && !this.#seen.add(origin)) return;
    const request = command.as(readRequest);
    const outcome = this.state.apply(request, entry.index, stamp.mono);
    if (outcome.changes.length > 0) {
      this.#watches.onApplied(outcome.changes, stamp);
      this.#scheduleBackendCommit(stamp);
    }
    const { leaseGrant, leaseRevoke, authenticate, clusterMemberAttrSet } = request;
    if (clusterMemberAttrSet !== null) this.#members.onPublished(clusterMemberAttrSet.memberId, ticket !== null, stamp);
    if (leaseGrant !== null && !isFailure(outcome.response)) this.#leases.onGrant(leaseGrant.id, stamp);
    if (leaseRevoke !== null) this.#leases.onRevoke(leaseRevoke.id, stamp);
    if (authenticate !== null && "token" in outcome.response)
      this.#tokens.onIssue(String(outcome.response.token), stamp.mono);
    if (request.downgradeInfoSet !== null) this.timers.version = nextVersionCheck(this.state, stamp.awake);
    emitApplied(this, request, applied, outcome);
    if (ticket !== null) this.#proposals.onApplied(ticket, outcome.response, stamp);
    else this.#proposals.onForeignApplied(outcome.response, stamp);
    if (clusterMemberAttrSet !== null && !predates(RULES.publishesAtEveryStart, this)) {
      // The member may have published its attributes under the ID of an earlier membership.
      this.#members.publish(stamp);
      this.#serveIfReady(stamp);
    }
    this.#settle();
  }

  vetoes(change: ConfChange): boolean {
    return this.#members.vetoes(change);
  }

  onConfApplied(change: ConfChange, _conf: ConfState, { entry, ticket }: AppliedEntry, stamp: Stamp): void {
    const answer = this.#members.onApplied(change, entry.index);
    if (answer !== null && ticket !== null) this.#proposals.onApplied(ticket, answer, stamp);
    this.#members.publish(stamp);
    this.#settle();
  }

  onReadable(ticket: ServiceTicket, stamp: Stamp): void {
    if (ticket === this.#verifying) {
      this.#verifying = null;
      this.#leases.onLeadershipConfirmed(stamp);
    } else this.#reads.onReadable(ticket, stamp);
    this.#settle();
  }

  onDropped(ticket: ServiceTicket, why: Reason, stamp: Stamp): void {
    this.#proposals.onDropped(ticket, why, stamp);
    this.#settle();
  }

  onRoleChange(status: PeerStatus, stamp: Stamp): void {
    const before = this.#leader;
    this.#leader = status.leader;
    this.#leases.onRoleChange(status, stamp);
    if (status.leader === null) {
      this.#leaderlessSince ??= stamp.awake;
      this.timers.leaderless ??= stamp.awake + 3 * this.config.electionTimeout;
    } else if (status.leader !== before) {
      // So far the member has only replayed its own log. etcd would have lost those compaction hashes in the restart.
      if (this.#leaderSince === null) this.state.mvcc.forgetHashes();
      this.#leaderSince = stamp.awake;
      if (status.leader === this.host.id) this.#electedAt = stamp.awake;
      this.#leaderlessSince = null;
      this.timers.leaderless = null;
      this.timers.version = nextVersionCheck(this.state, stamp.awake);
      this.#reads.onLeaderChange(stamp);
      this.#proposals.onLeaderKnown();
      this.#members.onLeaderKnown(stamp);
      this.#members.publish(stamp);
      this.#serveIfReady(stamp);
    }
    this.#maintenance.onLeaderChange(stamp);
    this.#settle();
  }

  onWake(stamp: Stamp): void {
    this.#wakeAt = null;
    const { timers } = this;
    for (const name of TIMERS) {
      const at = timers[name];
      if (at === null || at > stamp.awake) continue;
      timers[name] = null;
      this.#onTimer(name, stamp);
    }
    this.#settle();
  }

  /** A compaction is the member's own proposal, as with etcd's automatic compaction, so it needs no credentials. */
  onCommand(command: ServiceCommand, stamp: Stamp): void {
    if (command.type === "expire-lease") this.#leases.expireNow(command.lease as LeaseId, stamp);
    else if (command.type === "stop") this.#shutdown.begin(stamp);
    else {
      const request = create(m.CompactionRequest, { revision: this.state.mvcc.revision });
      this.#proposals.call(NOBODY, "KV/Compact", NO_METADATA, request, stamp);
    }
    this.#settle();
  }

  label(command: LogCommand): string {
    return labelOf(command.as(readRequest));
  }

  summary(): string | null {
    const { revision } = this.state.mvcc;
    return revision === 1 ? null : `rev ${revision}`;
  }

  snapshot(): ByteSequence {
    const out = new NestedWriter(4_096, { splicing: true });
    this.#seen.snapshot(out);
    this.state.writeSnapshot(out);
    return out.takeSequence();
  }

  restore(snapshot: Uint8Array): void {
    const reader = new ByteReader(snapshot);
    this.#seen.restore(reader);
    this.state.restore(reader.raw(reader.left));
    this.#watches.onRestore();
    if (this.#host === null) {
      this.#restored = true;
      return;
    }
    // The snapshot may or may not contain this member's published name.
    this.timers.sync = 0;
    this.#emitRestored();
    this.#settle();
  }

  configure({ quotaBytes = this.config.quotaBytes }: LaunchFlags): void {
    this.state.quotaBytes = quotaBytes;
  }

  checkpoint() {
    return {
      quotaBytes: this.state.quotaBytes,
      state: this.state.checkpoint(),
      seen: this.#seen.checkpoint(),
      timers: { ...this.timers },
      leader: this.#leader,
      leaderSince: this.#leaderSince,
      electedAt: this.#electedAt,
      leaderlessSince: this.#leaderlessSince,
      serials: this.#serials,
      verifying: this.#verifying,
      metrics: this.#metrics,
      streams: this.#streams.checkpoint(),
      proposals: this.#proposals.checkpoint(),
      reads: this.#reads.checkpoint(),
      watches: this.#watches.checkpoint(),
      forwarder: this.#forwarder.checkpoint(),
      leases: this.#leases.checkpoint(),
      leaseCalls: this.#leaseCalls.checkpoint(),
      members: this.#members.checkpoint(),
      maintenance: this.#maintenance.checkpoint(),
      routines: this.#routines.checkpoint(),
      tokens: this.#tokens.checkpoint(),
      shutdown: this.#shutdown.checkpoint(),
    };
  }

  resume(checkpoint: unknown): void {
    const saved = checkpoint as EtcdMemberCheckpoint;
    this.state.resume(saved.state);
    this.state.quotaBytes = saved.quotaBytes;
    this.#seen.resume(saved.seen);
    Object.assign(this.timers, saved.timers);
    this.#wakeAt = this.#nextTimer();
    this.#leader = saved.leader;
    this.#leaderSince = saved.leaderSince;
    this.#electedAt = saved.electedAt;
    this.#leaderlessSince = saved.leaderlessSince;
    this.#serials = saved.serials;
    this.#verifying = saved.verifying;
    this.#metrics = saved.metrics;
    this.#streams.resume(saved.streams);
    this.#proposals.resume(saved.proposals);
    this.#reads.resume(saved.reads);
    this.#watches.resume(saved.watches);
    this.#forwarder.resume(saved.forwarder);
    this.#leases.resume(saved.leases);
    this.#leaseCalls.resume(saved.leaseCalls);
    this.#members.resume(saved.members);
    this.#maintenance.resume(saved.maintenance);
    this.#routines.resume(saved.routines);
    this.#tokens.resume(saved.tokens);
    this.#shutdown.resume(saved.shutdown);
  }

  // ── internals ──

  #onPeerData(from: NodeId, message: EtcdPeerMessage, stamp: Stamp): void {
    if (message.type === "lease-ask" || message.type === "lease-reply") this.#leases.onMessage(from, message, stamp);
    else this.#members.onMessage(from, message, stamp);
  }

  #serveIfReady(stamp: Stamp): void {
    if (this.#members.isReady) this.#streams.serve(stamp);
  }

  #onTimer(name: TimerName, stamp: Stamp): void {
    switch (name) {
      case "requests":
        return this.#expire(stamp);
      case "reads":
        return this.#reads.onTimer(stamp);
      case "sync":
        this.#watches.sync(stamp);
        this.#serveIfReady(stamp);
        return this.#members.publish(stamp);
      case "progress":
        return this.#watches.progress(stamp);
      case "expiry":
        return this.#leases.onTimer(stamp);
      case "forwards":
        return predates(RULES.usesForwarder, this) ? this.#leases.retry(stamp) : this.#forwarder.onTimer(stamp);
      case "leaderless":
        return this.#streams.onLeaderlessTimeout(stamp);
      case "commit":
        return this.state.mvcc.commit();
      case "version":
        return this.#updateClusterVersion(stamp);
    }
  }

  #updateClusterVersion(stamp: Stamp): void {
    this.timers.version = nextVersionCheck(this.state, stamp.awake);
    if (this.timers.version === null || this.#leader !== this.host.id) return;
    this.#proposals.propose(NOBODY, "version", { clusterVersionSet: { ver: this.state.versionDue } }, null, stamp);
  }

  /**
   * Schedules the backend commit. etcd checks for pending writes every 100 ms; here the timer runs only when there are
   * some. A batch of 10,000 changes commits at once (etcd server/storage/backend, run and batchTx.Unlock).
   */
  #scheduleBackendCommit({ awake }: Stamp): void {
    this.timers.commit ??= (Math.floor(awake / BATCH_INTERVAL) + 1) * BATCH_INTERVAL;
    const { mvcc } = this.state;
    if (mvcc.pending >= BATCH_LIMIT) mvcc.commit();
  }

  /** Fails the requests that have timed out. */
  #expire(stamp: Stamp): void {
    const parts = [this.#proposals, this.#maintenance, this.#members, this.#shutdown];
    for (const part of parts) part.expire(stamp);
    this.#members.publish(stamp);
    for (const part of parts) this.timers.requests = earlierTime(this.timers.requests, part.nextDeadline());
  }

  /** Starts a ReadIndex round to confirm that this member is still the leader. */
  #confirmLeadership(stamp: Stamp): void {
    if (this.#verifying === null) this.#verifying = this.host.readIndex();
    this.timers.expiry = stamp.awake + this.config.electionTimeout;
  }

  #nextTimer(): Micros | null {
    // The timers are listed explicitly because this runs after every input, and a loop is four times slower.
    const { requests, reads, sync, progress, expiry, forwards, leaderless, commit, version } = this.timers;
    const streams = earlierTime(earlierTime(sync, progress), earlierTime(forwards, earlierTime(commit, version)));
    return earlierTime(earlierTime(earlierTime(requests, reads), earlierTime(expiry, leaderless)), streams);
  }

  /** Runs after every input: schedules the next wake-up and emits changed metrics. */
  #settle(): void {
    const next = this.#nextTimer();
    if (this.emit !== null) this.host.wakeAt(next, running(Object.values(this.timers)));
    else if (next !== this.#wakeAt) this.host.wakeAt(next);
    this.#wakeAt = next;
    if (this.emit !== null) this.#emitMetrics();
  }

  #emitRestored(): void {
    this.#restored = false;
    emitRestored(this);
  }

  #emitMetrics(): void {
    this.#metrics = emitMetrics(this, this.#watches.count, this.#streams.isServing, this.#metrics);
  }
}
