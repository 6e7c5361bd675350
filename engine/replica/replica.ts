/**
 * One cluster member as a simulated process: a Raft peer, its write-ahead log, and a service on top.
 *
 * The replica does the peer's I/O. It derives ticks from the clock, writes `Persist` to the WAL, sends acknowledgements
 * only after the fsync, and passes committed entries to the service.
 *
 * As in etcd (server/etcdserver/raft.go), a write blocks the Ready loop. Until the fsync completes, the peer receives
 * messages but sends nothing, not even heartbeats. A leader with a stalled disk therefore loses leadership, and work
 * that accumulates meanwhile forms one Ready (group commit).
 */
import { present } from "../base/assert.ts";
import { type Rng, rngFromState } from "../base/rng.ts";
import { flatten } from "../base/spliced-bytes.ts";
import type { Micros } from "../base/units.ts";
import { makeAlone } from "./alone.ts";
import { decodeConfChange, leavesNoVoter, withoutSteps } from "../raft/conf-change.ts";
import { NO_CONF } from "../raft/configuration.ts";
import { ZERO } from "../raft/log.ts";
import {
  type Completion,
  createPeer,
  type Peer,
  type PeerConfig,
  type Persist,
  restorePeer,
  type Sendable,
} from "../raft/peer.ts";
import type { TimerRule } from "../raft/timer-rule.ts";
import type { EntryId, HardState, LogEntry, Message, NodeId, Snapshot } from "../raft/types.ts";
import type { ProcessId, RaftSettings } from "../bus/command.ts";
import type { DiskFile, Env, ForwardedCommand, Out, Process, ProcessInput, Stamp } from "../bus/process.ts";
import { running } from "../bus/timers.ts";
import { Wal } from "../wal/wal.ts";
import type { LogCommand } from "./command.ts";
import { decodeEnvelope, envelopeOf, shownOf } from "./envelope.ts";
import type { ReplicaEvent } from "./events.ts";
import { ProposalBatcher } from "./proposals.ts";
import { PendingReads } from "./reads.ts";
import type { Service, ServiceHost } from "./service.ts";
import { applySettings, brokenIn, NO_SETTINGS } from "./settings.ts";
import {
  encodeSnapshot,
  hasWholeSnapshot,
  isSnapshotFile,
  readSnapshot,
  snapshotFileName,
  type SnapshotToWrite,
} from "./snapshot-file.ts";
import { persistBegun, translateEvents } from "./trace-events.ts";

export interface ReplicaConfig {
  /** The initial voters of a new cluster. */
  readonly voters: readonly NodeId[];
  readonly tick: Micros;
  readonly electionTicks: number;
  readonly electionSpreadTicks: number;
  /** Default: etcd's. */
  readonly timerRule?: TimerRule;
  readonly heartbeatTicks: number;
  /** A snapshot is taken each time this many entries were applied since the last (etcd's --snapshot-count). */
  readonly snapshotEntries: number;
  /** Entries kept in memory after a snapshot, for lagging followers (etcd's SnapshotCatchUpEntries). */
  readonly catchUpEntries: number;
}

/** A message between the services of two members, outside Raft. */
export interface ServiceMessage {
  readonly type: "service";
  readonly data: unknown;
}

/** A write that is waiting for its fsync, and the work to do afterwards. */
interface Write {
  readonly token: number;
  readonly persist: Pick<Persist, "then" | "written" | "snapshot">;
  /** A local snapshot that this write makes durable, and the number of entries before its end to keep. */
  readonly taken: { readonly last: EntryId; readonly keep: number } | null;
  /** Messages held until this write makes a new term or vote durable; null if it changes neither. */
  readonly held: readonly Sendable[] | null;
}

const NO_END = Number.POSITIVE_INFINITY;

export type ReplicaCheckpoint = ReturnType<Replica["checkpoint"]>;

export class Replica implements Process {
  readonly #id: NodeId;
  readonly #config: ReplicaConfig;
  readonly #service: Service;
  readonly #out: Out;
  readonly #emit: ((event: ReplicaEvent) => void) | null;
  readonly #label = (command: LogCommand): string => this.#service.label(command);
  readonly #wal: Wal;
  #rng: Rng;
  #peer: Peer | null = null;
  /** The instant of the last tick, in awake time. */
  #tickedAt: Micros = 0;
  #wakeAt: Micros | null = null;
  /** The `awake` time of the current input. */
  #now: Micros = 0;
  /** The last entry applied to the service. */
  #applied: EntryId = ZERO;
  /** The last entry of the newest durable snapshot. Only the disk keeps its data. */
  #snapshot: EntryId | null = null;
  #tokens = 0;
  /** The term and vote last written to the WAL. */
  #writtenTermAndVote: Pick<HardState, "term" | "vote"> = { term: 0, vote: null };
  #writes: Write[] = [];
  readonly #proposals: ProposalBatcher;
  readonly #reads: PendingReads;
  /** For each snapshot in flight, the `awake` time by which it must be acknowledged. */
  readonly #snapshotsDue = new Map<NodeId, Micros>();
  #settings: RaftSettings = NO_SETTINGS;
  /** Awake time at which the service wants to be woken. */
  #serviceWakeAt: Micros | null = null;
  #serviceTimers: readonly Micros[] = [];
  /** The token of the fsync that blocks the Ready loop, or 0. */
  #awaitedSyncToken = 0;
  /** While blocked, ticks after this `awake` time are dropped. etcd's ticker buffers one, which is a heartbeat long. */
  #ticksEndAt: Micros = NO_END;
  /** Total time spent paused, as of the last flush. */
  #pausedFor: Micros = 0;
  /** Forwarded proposals that arrived during a pause, until the flush (`Service.proposesAside`). */
  readonly #lateProposals: Message[] = [];

  constructor(config: ReplicaConfig, service: Service, env: Env) {
    this.#id = env.id as string as NodeId;
    this.#config = config;
    this.#service = service;
    this.#out = env.out;
    this.#emit = env.out.emit;
    this.#rng = env.rng;
    this.#proposals = new ProposalBatcher(this.#id);
    this.#reads = new PendingReads(this.#proposals, config.electionTicks * config.tick, env);
    this.#wal = new Wal(this.#id, env.out);
  }

  step(input: ProcessInput, stamp: Stamp): void {
    this.#now = stamp.awake;
    if (input.type === "boot") return this.#boot(input);
    this.#tick(stamp);
    switch (input.type) {
      case "wake":
        this.#wakeAt = null;
        return;
      case "message":
        return this.#onMessage(input.from, input.message as Message | ServiceMessage, stamp);
      case "synced":
        return this.#onSynced(input.token);
      case "accepted":
        return this.#service.onAccept(input.connection, input.from);
      case "received":
        return this.#service.onData(input.connection, input.data, stamp);
      case "closed":
        return this.#service.onClose(input.connection, stamp);
      case "asked":
        return this.#onCommand(input.ask, stamp);
      case "connected":
        return this.#service.onConnect?.(input.connection, stamp);
    }
  }

  flush(stamp: Stamp): void {
    const peer = this.#requirePeer();
    if (this.#lateProposals.length > 0)
      for (const message of this.#lateProposals.splice(0)) peer.step({ type: "message", message });
    this.#pausedFor = stamp.mono - stamp.awake;
    this.#proposals.flush(peer, this.#service, stamp);
    while (this.#awaitedSyncToken === 0) {
      const ready = peer.ready();
      if (ready === null) break;
      if (ready.soft !== null) this.#service.onRoleChange(peer.status(), stamp);
      if (ready.persist !== null) this.#persist(ready.persist);
      if (ready.send.length > 0) this.#sendOrHold(ready.send);
      if (ready.apply.length > 0) this.#apply(ready.apply, stamp);
      for (const { context, index } of ready.readStates)
        if (this.#reads.setIndex(context, index)) this.#reads.answer(this.#applied.index, this.#service, stamp);
      // Include any proposals that the service made while applying.
      this.#proposals.flush(peer, this.#service, stamp);
    }
    this.#scheduleWake();
  }

  #scheduleWake(): void {
    const due = this.#tickedAt + this.#requirePeer().ticksUntilDue() * this.#config.tick;
    const tickAt = this.#now > this.#ticksEndAt ? NO_END : due;
    if (this.#reads.retryAt !== null || this.#serviceWakeAt !== null) return this.#scheduleNearestWake(tickAt);
    if (tickAt === this.#wakeAt) return;
    this.#wakeAt = tickAt;
    this.#out.wake(tickAt === NO_END ? null : tickAt);
  }

  #scheduleNearestWake(tickAt: Micros): void {
    const { retryAt } = this.#reads;
    const wakeAt = Math.min(tickAt, retryAt ?? NO_END, this.#serviceWakeAt ?? NO_END);
    if (this.#emit !== null)
      this.#out.wake(wakeAt, running([tickAt, retryAt, this.#serviceWakeAt, ...this.#serviceTimers]));
    else if (wakeAt !== this.#wakeAt) this.#out.wake(wakeAt);
    this.#wakeAt = wakeAt;
  }

  checkpoint() {
    return {
      peer: this.#requirePeer().checkpoint(),
      wal: this.#wal.checkpoint(),
      service: this.#service.checkpoint(),
      rng: this.#rng.state(),
      incarnation: this.#proposals.incarnation,
      tickedAt: this.#tickedAt,
      wakeAt: this.#wakeAt,
      applied: this.#applied,
      snapshot: this.#snapshot,
      tokens: this.#tokens,
      writtenTermAndVote: this.#writtenTermAndVote,
      writes: [...this.#writes],
      tickets: this.#proposals.tickets,
      reads: [...this.#reads.waiting],
      askAgainAt: this.#reads.retryAt,
      snapshotsDue: [...this.#snapshotsDue],
      settings: this.#settings,
      serviceWakeAt: this.#serviceWakeAt,
      serviceTimers: this.#serviceTimers,
      awaited: this.#awaitedSyncToken,
      ticksEndAt: this.#ticksEndAt,
      pausedFor: this.#pausedFor,
    };
  }

  restore(checkpoint: unknown): void {
    const saved = checkpoint as ReplicaCheckpoint;
    this.#rng = rngFromState(saved.rng);
    this.#snapshot = saved.snapshot;
    this.#service.resume(saved.service);
    this.#wal.restore(saved.wal);
    this.#proposals.incarnation = saved.incarnation;
    this.#tickedAt = saved.tickedAt;
    this.#wakeAt = saved.wakeAt;
    this.#applied = saved.applied;
    this.#tokens = saved.tokens;
    this.#writtenTermAndVote = saved.writtenTermAndVote;
    this.#writes = [...saved.writes];
    this.#proposals.tickets = saved.tickets;
    this.#reads.waiting = new Map(saved.reads);
    this.#reads.retryAt = saved.askAgainAt;
    for (const [member, due] of saved.snapshotsDue) this.#snapshotsDue.set(member, due);
    this.#settings = saved.settings;
    this.#serviceWakeAt = saved.serviceWakeAt;
    this.#serviceTimers = saved.serviceTimers;
    this.#awaitedSyncToken = saved.awaited;
    this.#ticksEndAt = saved.ticksEndAt;
    this.#pausedFor = saved.pausedFor;
    this.#peer = restorePeer(this.#peerConfig(), saved.peer);
    this.#service.start(this.#serviceHost());
  }

  // ── start ──

  #boot({ incarnation, files, settings, refounded, isAlone, flags }: ProcessInput & { type: "boot" }): void {
    if (flags !== undefined) this.#service.configure?.(flags);
    this.#proposals.incarnation = incarnation;
    this.#settings = settings;
    const found = this.#wal.recover(files, (last) => hasWholeSnapshot(files, last));
    const stored = readSnapshot(files, found.snapshot);
    const initial = stored?.conf ?? { ...NO_CONF, voters: this.#config.voters };
    const recovered = isAlone ? makeAlone(this.#id, found, initial, this.#wal) : found;
    if (isAlone) this.#sync();
    this.#snapshot = stored?.last ?? null;
    this.#removeSnapshotsExcept(recovered.snapshot, files);
    if (stored !== null) this.#service.restore(stored.data);
    this.#applied = recovered.snapshot;
    const { hardState, snapshot, entries, tornBytes } = recovered;
    this.#writtenTermAndVote = { term: hardState?.term ?? 0, vote: hardState?.vote ?? null };
    this.#emit?.({
      type: "recovered",
      term: hardState?.term ?? 0,
      vote: hardState?.vote ?? null,
      commit: hardState?.commit ?? snapshot.index,
      snapshot,
      entries: entries.map((entry) => shownOf(entry, this.#label)),
      tornBytes,
      summary: this.#service.summary(),
    });
    // Randomize the tick phase, because real machines do not start at the same instant.
    this.#tickedAt = this.#now - this.#rng.below(this.#config.tick);
    const conf = stored?.conf ?? { ...NO_CONF, voters: refounded ? [] : this.#config.voters };
    const restored = { hardState, conf, base: snapshot, entries, applied: snapshot.index };
    this.#peer = createPeer({ ...this.#peerConfig(), restored });
    this.#service.start(this.#serviceHost());
  }

  #serviceHost(): ServiceHost {
    const applied = (): EntryId => this.#applied;
    const peer = this.#requirePeer();
    return {
      id: this.#id,
      incarnation: this.#proposals.incarnation,
      propose: (command) => this.#proposals.add(command),
      proposeConfChange: (change) => this.#proposals.addConfChange(change),
      readIndex: () => this.#reads.begin(peer, this.#now),
      forget: (ticket) => this.#reads.forget(ticket),
      keyOf: (ticket) => this.#proposals.keyOf(ticket),
      transferTo: (to) => void this.#requirePeer().step({ type: "transfer-leadership", to }),
      send: (to, data) => this.#out.send(to as string as ProcessId, { type: "service", data } satisfies ServiceMessage),
      open: (connection, to) => this.#out.open(connection, to as string as ProcessId),
      transmit: (connection, data) => this.#out.transmit(connection, data),
      close: (connection) => this.#out.close(connection),
      wakeAt: (awake, timers = []) => {
        this.#serviceWakeAt = awake;
        this.#serviceTimers = timers;
      },
      get applied() {
        return applied();
      },
      get commit() {
        return peer.commit;
      },
      get term() {
        return peer.term;
      },
      // `#ticksEndAt` is one heartbeat interval after the wait began.
      isStalledFor: (heartbeats) =>
        this.#now >= this.#ticksEndAt + (heartbeats - 1) * this.#config.heartbeatTicks * this.#config.tick,
      status: () => peer.status(),
      progress: () => peer.progress(),
      takeSnapshot: () => this.#takeSnapshot(this.#config.catchUpEntries),
      exit: () => this.#out.exit?.(),
      rng: this.#rng,
      emit: this.#out.emit,
    };
  }

  #peerConfig(): PeerConfig {
    const { electionTicks, electionSpreadTicks, heartbeatTicks, timerRule } = this.#config;
    const { preVote, checkQuorum, readOnly } = this.#settings;
    return {
      id: this.#id,
      electionTicks,
      electionSpreadTicks,
      ...(timerRule && { timerRule }),
      heartbeatTicks,
      preVote,
      checkQuorum,
      readOnly,
      // A removed leader that kept leading would reject proposals and prevent an election.
      stepDownOnRemoval: true,
      broken: brokenIn(this.#settings),
      asyncStorage: true,
      draw: (n) => this.#rng.below(n),
      snapshot: () => (this.#applied.index === 0 ? null : this.#snapshotToSend()),
      emit:
        this.#emit === null ? null : translateEvents(this.#emit, this.#label, (ticks) => this.#timeUntilTicks(ticks)),
    };
  }

  #requirePeer(): Peer {
    return present(this.#peer, "a replica runs after its boot");
  }

  // ── time ──

  /** Delivers the ticks that have elapsed, and wakes the service if its timer is due. */
  #tick(stamp: Stamp): void {
    const peer = this.#requirePeer();
    const { tick } = this.#config;
    let ticks = Math.floor((Math.min(this.#now, this.#ticksEndAt) - this.#tickedAt) / tick);
    while (ticks > 0) {
      const some = Math.min(ticks, Math.max(1, peer.ticksUntilDue()));
      this.#tickedAt += some * tick;
      peer.tick(some);
      ticks -= some;
    }
    if (this.#now > this.#ticksEndAt) this.#tickedAt = this.#now - ((this.#now - this.#tickedAt) % tick);
    // This runs on every input, so avoid allocating an iterator for an empty map.
    if (this.#snapshotsDue.size > 0)
      for (const [member, due] of this.#snapshotsDue) if (this.#now >= due) this.#onSnapshotTimeout(member);
    this.#reads.retryIfDue(peer, this.#now);
    if (this.#serviceWakeAt !== null && this.#now >= this.#serviceWakeAt) {
      this.#serviceWakeAt = null;
      this.#service.onWake(stamp);
    }
  }

  /** The time until the given number of ticks have elapsed. */
  #timeUntilTicks(ticks: number): Micros {
    return this.#tickedAt + ticks * this.#config.tick - this.#now;
  }

  // ── the network ──

  #onMessage(from: ProcessId, message: Message | ServiceMessage, stamp: Stamp): void {
    if (message.type === "service") return this.#service.onMessage(from as string as NodeId, message.data, stamp);
    const hasJustWoken = stamp.mono - stamp.awake > this.#pausedFor;
    if (hasJustWoken && message.type === "ForwardProposal" && this.#service.proposesAside === true)
      this.#lateProposals.push(message);
    else this.#peer?.step({ type: "message", message });
  }

  /** The longest election timeout; etcd waits 5 s for the answer to a snapshot (rafthttp). */
  get #snapshotTimeout(): Micros {
    const { tick, electionTicks, electionSpreadTicks } = this.#config;
    return (electionTicks + electionSpreadTicks) * tick;
  }

  /**
   * Reports a snapshot as failed (etcd ReportSnapshot), because the leader sends that member no entries until it knows
   * the result. The leader ignores the report if the snapshot has arrived.
   */
  #onSnapshotTimeout(member: NodeId): void {
    this.#snapshotsDue.delete(member);
    this.#requirePeer().step({ type: "snapshot-status", peer: member, ok: false });
  }

  /**
   * Holds messages until a new term or vote is durable. Otherwise a candidate could win, crash, forget the term and win
   * it again. As in etcd, a leader's entries need not wait for its own disk (thesis §10.2.1).
   */
  #sendOrHold(messages: readonly Sendable[]): void {
    let last = this.#writes.length - 1;
    while (last >= 0 && this.#writes[last]?.held === null) last -= 1;
    if (last < 0) return this.#sendAll(messages);
    const write = this.#writes[last] as Write;
    this.#writes[last] = { ...write, held: [...(write.held ?? []), ...messages] };
  }

  #sendAll(messages: readonly Sendable[]): void {
    for (const message of messages) {
      if (message.type === "InstallSnapshot") this.#snapshotsDue.set(message.to, this.#now + this.#snapshotTimeout);
      this.#out.send(message.to as string as ProcessId, message);
    }
  }

  // ── the disk ──

  #persist(asked: Persist): void {
    const acksEarly = this.#settings.broken.includes("answer-before-fsync");
    const persist = acksEarly ? this.#ackEarly(asked) : asked;
    const { hardState, entries, snapshot, mustSync } = persist;
    if (snapshot !== null) this.#writeSnapshotFile(snapshot);
    if (hardState !== null || entries.length > 0 || snapshot !== null) {
      this.#emit?.(persistBegun(persist));
      this.#wal.write({ hardState, entries, snapshot: snapshot?.last ?? null });
    }
    const held = hardState !== null && this.#isNewTermOrVote(hardState) ? [] : null;
    const syncs = mustSync || snapshot !== null;
    // A write without its own sync waits for the previous one, because its acknowledgements depend on earlier writes.
    const write = { token: syncs ? this.#sync() : this.#tokens, persist, taken: null, held };
    if (syncs || this.#writes.length > 0) this.#writes.push(write);
    else this.#onWriteDurable(write);
    if (syncs && !acksEarly && this.#service.logsAside !== true) this.#waitFor(write.token);
  }

  #waitFor(token: number): void {
    this.#awaitedSyncToken = token;
    this.#ticksEndAt = this.#now + this.#config.heartbeatTicks * this.#config.tick;
  }

  /** Unblocks the Ready loop. If ticks were dropped, traces the peer's new, later deadline. */
  #unblock(): void {
    const lostTicks = this.#now > this.#ticksEndAt;
    this.#awaitedSyncToken = 0;
    this.#ticksEndAt = NO_END;
    if (!lostTicks) return;
    const peer = this.#requirePeer();
    const firesIn = this.#timeUntilTicks(peer.ticksUntilDue());
    const timer = peer.role === "leader" ? "heartbeat" : "election";
    if (firesIn !== NO_END) this.#emit?.({ type: "timer-set", timer, firesIn });
  }

  /** Remembers the term and vote, and returns whether either differs from the previous write. */
  #isNewTermOrVote({ term, vote }: HardState): boolean {
    const before = this.#writtenTermAndVote;
    if (term === before.term && vote === before.vote) return false;
    this.#writtenTermAndVote = { term, vote };
    return true;
  }

  /**
   * Implements the bug `answer-before-fsync`. Votes and acknowledgements must wait for the fsync (Figure 2, thesis
   * §3.8); sent early, they let a crash lose an acknowledged write.
   */
  #ackEarly(persist: Persist): Persist {
    this.#sendAcks(persist.then);
    return { ...persist, then: persist.then.filter(({ to }) => to === this.#id) };
  }

  #sendAcks(acks: Persist["then"]): void {
    for (const ack of acks) if (ack.to !== this.#id) this.#out.send(ack.to as string as ProcessId, ack);
  }

  #sync(): number {
    this.#tokens += 1;
    this.#out.sync(this.#tokens);
    return this.#tokens;
  }

  #onSynced(token: number): void {
    if (token === this.#awaitedSyncToken) this.#unblock();
    while (this.#writes.length > 0 && (this.#writes[0] as Write).token <= token) {
      this.#onWriteDurable(this.#writes.shift() as Write);
    }
  }

  /** Does the work that was waiting for this write to be durable. */
  #onWriteDurable({ persist, taken, held }: Write): void {
    const { then, written, snapshot } = persist;
    if (taken !== null) {
      this.#onSnapshotDurable(taken.last);
      const upTo = taken.last.index - taken.keep;
      if (upTo >= this.#requirePeer().firstIndex) this.#requirePeer().compact(upTo);
    }
    if (snapshot !== null) {
      this.#onSnapshotDurable(snapshot.last);
      this.#service.restore(snapshot.data);
      this.#applied = snapshot.last;
      this.#emit?.({ type: "machine-restored", last: snapshot.last, summary: this.#service.summary() });
    }
    if (held !== null) this.#sendAll(held);
    this.#sendAcks(then);
    this.#advance({ type: "persisted", then, written });
  }

  #advance(done: Completion): void {
    this.#requirePeer().advance(done);
  }

  // ── the service ──

  #apply(entries: readonly LogEntry[], stamp: Stamp): void {
    for (const entry of entries) {
      if (entry.type !== "normal") {
        this.#applyConfChange(entry, stamp);
      } else if (entry.data.length > 0) {
        this.#applyCommand(entry, stamp);
      }
      this.#applied = { term: entry.term, index: entry.index };
    }
    this.#advance({ type: "applied", entries });
    this.#reads.answer(this.#applied.index, this.#service, stamp);
    const since = this.#applied.index - (this.#snapshot?.index ?? 0);
    if (since >= this.#config.snapshotEntries) this.#takeSnapshot(this.#config.catchUpEntries);
  }

  #applyConfChange(entry: LogEntry, stamp: Stamp): void {
    const peer = this.#requirePeer();
    const change = decodeConfChange(entry.type, entry.data);
    const { conf } = peer;
    const envelope = change.context.length === 0 ? null : decodeEnvelope(change.context);
    const own = { ...change, context: envelope?.command.bytes ?? change.context };
    const taken = !leavesNoVoter(conf.voters, change);
    if (!taken) this.#emit?.({ type: "conf-change-refused", change: own, conf, why: { rule: "last-voter" } });
    const vetoed = this.#service.vetoes?.(own) ?? false;
    this.#emit?.({ type: "conf-change-applied", index: entry.index });
    const after = peer.applyConfChange(taken && !vetoed ? change : withoutSteps(change));
    this.#service.onConfApplied(own, after, this.#proposals.appliedAs(entry, envelope), stamp);
  }

  #applyCommand(entry: LogEntry, stamp: Stamp): void {
    const envelope = envelopeOf(entry);
    const { command } = envelope;
    this.#service.apply(command, this.#proposals.appliedAs(entry, envelope), stamp);
    if (this.#emit !== null) {
      const { index, label } = shownOf(entry, this.#label);
      this.#emit({ type: "command-applied", index, label, summary: this.#service.summary() });
    }
  }

  /** Handles a command addressed to this member. The peer traces any rejection itself. */
  #onCommand(ask: ForwardedCommand, stamp: Stamp): void {
    const peer = this.#requirePeer();
    switch (ask.type) {
      case "membership": {
        const steps = ask.steps.map(({ operation, id }) => ({ operation, id: id as string as NodeId }));
        peer.step({
          type: "propose-conf-change",
          change: { transition: ask.transition, steps, context: new Uint8Array() },
        });
        return;
      }
      case "transfer":
        peer.step({ type: "transfer-leadership", to: ask.to as string as NodeId });
        return;
      case "time-out":
        peer.step({ type: "campaign" });
        return;
      case "snapshot":
        return this.#takeSnapshot(0);
      case "expire-lease":
      case "compact":
      case "stop":
        return this.#service.onCommand?.(ask, stamp);
      case "settings":
        this.#settings = ask.settings;
        applySettings(peer, ask.settings);
        this.#emit?.({ type: "settings-taken", settings: ask.settings });
        return;
      case "write":
      case "read":
      case "console":
      case "hold-back":
      case "outside":
      case "step-client":
      case "fence":
        return;
    }
  }

  // ── snapshots ──

  /** Snapshots the applied state, then compacts all but the last `keep` entries. Only one snapshot runs at a time. */
  #takeSnapshot(keep: number): void {
    const underWay = this.#writes.some(({ taken, persist }) => taken !== null || persist.snapshot !== null);
    if (underWay || this.#applied.index <= (this.#snapshot?.index ?? 0)) return;
    const snapshot = this.#snapshotNow();
    this.#writeSnapshotFile(snapshot);
    this.#wal.write({ hardState: null, entries: [], snapshot: snapshot.last });
    const persist = { then: [], written: null, snapshot: null };
    this.#writes.push({ token: this.#sync(), persist, taken: { last: snapshot.last, keep }, held: null });
    this.#emit?.({ type: "snapshot-taken", last: snapshot.last, bytes: snapshot.data.length });
  }

  /** Sends the current state, because the newest snapshot file may predate the follower's membership. */
  #snapshotToSend(): Snapshot {
    const snapshot = this.#snapshotNow();
    return { ...snapshot, data: flatten(snapshot.data) };
  }

  #snapshotNow(): SnapshotToWrite {
    return { last: this.#applied, conf: this.#requirePeer().status().conf, data: this.#service.snapshot() };
  }

  /** Removes snapshot files left over from a crash, so that a new snapshot at the same index starts an empty file. */
  #removeSnapshotsExcept(kept: EntryId, files: readonly DiskFile[]): void {
    for (const { name } of files) if (isSnapshotFile(name) && name !== snapshotFileName(kept)) this.#out.remove(name);
  }

  #writeSnapshotFile(snapshot: SnapshotToWrite): void {
    this.#out.append(snapshotFileName(snapshot.last), encodeSnapshot(snapshot));
  }

  /** Called once a snapshot is durable. Removes the previous one and the WAL segments that it covers. */
  #onSnapshotDurable(last: EntryId): void {
    if (this.#snapshot !== null) this.#out.remove(snapshotFileName(this.#snapshot));
    this.#snapshot = last;
    this.#wal.release(last.index);
  }
}
