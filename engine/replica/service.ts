/**
 * The interface between a replica and the replicated state machine on top of it, such as etcd's server, ZooKeeper's
 * server or the register (`register.ts`).
 *
 * Only `apply` and `onConfApplied` may change the replicated state (`snapshot`), and they must be deterministic. All
 * other state, such as connections and pending requests, is local and lost in a crash.
 *
 * The replica calls the `Service`, and the service calls its `ServiceHost`. Neither blocks. Asynchronous operations are
 * identified by tickets, because callbacks and generators cannot be stored in a checkpoint.
 */
import type { Rng } from "../base/rng.ts";
import type { ByteSequence } from "../base/spliced-bytes.ts";
import type { Micros } from "../base/units.ts";
import type { ConfChange } from "../raft/conf-change.ts";
import type { ProgressView, Reason } from "../raft/events.ts";
import type { PeerStatus } from "../raft/peer.ts";
import type { ConfState, EntryId, LogIndex, NodeId, Term } from "../raft/types.ts";
import type { CommandOf, ProcessId } from "../bus/command.ts";
import type { AnyEvent } from "../bus/events.ts";
import type { LaunchFlags } from "../bus/launch.ts";
import type { ConnectionId, Stamp } from "../bus/process.ts";
import type { LogCommand } from "./command.ts";
import type { Origin } from "./envelope.ts";
import type { RequestKey } from "./events.ts";

/** Identifies a proposal or read. Counts from 1 in each incarnation of a member. */
export type ServiceTicket = number;

/** The position and origin of an entry that is being applied. */
export interface AppliedEntry {
  readonly entry: EntryId;
  /** The ticket that `propose` returned; null if another member or an earlier incarnation proposed the entry. */
  readonly ticket: ServiceTicket | null;
  /** The proposer; null for a membership change that no service proposed. */
  readonly origin: Origin | null;
}

export interface ServiceHost {
  readonly id: NodeId;
  /** Counts this member's starts. */
  readonly incarnation: number;
  /**
   * Proposes a command; its bytes are copied. Proposals made at one instant are batched. The result is `apply` or
   * `onDropped` with this ticket, or nothing if the proposal is lost in transit or with its leader.
   */
  propose(command: Uint8Array): ServiceTicket;
  /**
   * Proposes a membership change, which results in `onConfApplied` or `onDropped`. `context` is for the service's use.
   */
  proposeConfChange(change: ConfChange): ServiceTicket;
  /**
   * Starts a linearizable read. `onReadable` is called once this member has applied everything that was committed at
   * the time of the call. The replica retries as needed. Returns null if no leader is known.
   */
  readIndex(): ServiceTicket | null;
  /** Cancels a pending read. No callback follows for this ticket. */
  forget(ticket: ServiceTicket): void;
  /** The key that identifies this member's proposal in the trace. */
  keyOf(ticket: ServiceTicket): RequestKey;
  /** Requests a leadership transfer to member `to`. */
  transferTo(to: NodeId): void;
  /** Sends a datagram to another member's service. */
  send(to: NodeId, data: unknown): void;
  /** Opens a connection to the service of another member: `onConnect` or `onClose` follows. */
  open(connection: ConnectionId, to: NodeId): void;
  transmit(connection: ConnectionId, data: unknown): void;
  close(connection: ConnectionId): void;
  /** Requests a call to `onWake` at this `awake` time. See `Out.wake`. */
  wakeAt(awake: Micros | null, timers?: readonly Micros[]): void;
  /** The last entry that was applied here. */
  readonly applied: EntryId;
  /** The commit index known to this member. */
  readonly commit: LogIndex;
  readonly term: Term;
  /** Whether the Raft loop has been waiting for the disk for at least this many heartbeat intervals. */
  isStalledFor(heartbeats: number): boolean;
  status(): PeerStatus;
  /** The replication progress of each member. Meaningful only on a leader. */
  progress(): readonly { readonly id: NodeId; readonly progress: ProgressView }[];
  /** Takes a snapshot and compacts the log, as if the snapshot count had been reached. */
  takeSnapshot(): void;
  /** Ends the member's process after this round. */
  exit(): void;
  /** The member's RNG, whose state is checkpointed. */
  readonly rng: Rng;
  /** Null when there is no trace listener. */
  readonly emit: ((event: AnyEvent) => void) | null;
}

export type ServiceCommand = CommandOf<"expire-lease"> | CommandOf<"compact"> | CommandOf<"stop">;

export interface Service {
  /** Set if the real system writes its log on a separate thread, so that a slow disk blocks nothing else. */
  readonly logsAside?: true;
  /**
   * Set if the real system queues forwarded proposals separately from other messages. A leader that resumes from a
   * pause then learns of the new term first, and forwards the proposals to its successor.
   */
  readonly proposesAside?: boolean;
  /** Asked before each batch is proposed. A batch that is withdrawn reaches no log, and no callback follows. */
  withdrawsProposals?(role: PeerStatus["role"]): boolean;
  /** Called first if the member was launched with flags. */
  configure?(flags: LaunchFlags): void;
  /** Called before any input, but after `restore` (if the disk held a snapshot) or `resume`. */
  start(host: ServiceHost): void;
  onAccept(connection: ConnectionId, from: ProcessId): void;
  onData(connection: ConnectionId, data: unknown, stamp: Stamp): void;
  /** A connection that this service asked for is open. */
  onConnect?(connection: ConnectionId, stamp: Stamp): void;
  onClose(connection: ConnectionId, stamp: Stamp): void;
  /** A datagram from another member's service. */
  onMessage(from: NodeId, data: unknown, stamp: Stamp): void;

  /** Applies one committed command. */
  apply(command: LogCommand, applied: AppliedEntry, stamp: Stamp): void;
  /** Whether the service rejects a committed membership change. Raft then applies it as a no-op. */
  vetoes?(change: ConfChange): boolean;
  /** A membership change took effect, resulting in `conf`. */
  onConfApplied(change: ConfChange, conf: ConfState, applied: AppliedEntry, stamp: Stamp): void;
  onReadable(ticket: ServiceTicket, stamp: Stamp): void;
  /** The proposal was dropped and will not be applied. */
  onDropped(ticket: ServiceTicket, why: Reason, stamp: Stamp): void;
  /** The member's role or known leader changed. */
  onRoleChange(status: PeerStatus, stamp: Stamp): void;
  onWake(stamp: Stamp): void;
  /** A command that concerns the service and not Raft. */
  onCommand?(command: ServiceCommand, stamp: Stamp): void;

  /** A short label for the command in the log view. */
  label(command: LogCommand): string;
  /** A short summary of the state for the member view; null if there is none yet. */
  summary(): string | null;
  /** Serializes the replicated state, which is equal on all members at one index. The bytes must not change later. */
  snapshot(): ByteSequence;
  restore(snapshot: Uint8Array): void;
  /** All state, replicated and local, as plain data that can be posted to a worker. Must be cheap. */
  checkpoint(): unknown;
  resume(checkpoint: unknown): void;
}
