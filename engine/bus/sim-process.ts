/** The simulator's record for each process (`SimProcess`) and for each queued event (`Pending`). */
import { assert } from "../base/assert.ts";
import type { Rng, RngState } from "../base/rng.ts";
import type { Micros } from "../base/units.ts";
import type { ClockState, ProcessClock } from "./clock.ts";
import type { DiskQuality, ProcessId } from "./command.ts";
import type { Disk, DiskState } from "./disk.ts";
import type { LaunchFlags } from "./launch.ts";
import type { NetworkLink } from "./network.ts";
import type { Out, ProcessInput, ProcessSpec } from "./process.ts";
import type { TimerCauses, TimerCausesState } from "./timers.ts";

export const NEVER = Number.POSITIVE_INFINITY;

/**
 * `running`: handles inputs. `paused`: inputs are buffered. `crashed`, `panicked`: only the disk is left. `booting`:
 * about to run. `absent`: the machine has not been spawned, or was retired.
 */
export type LifecycleState = "absent" | "booting" | "running" | "paused" | "crashed" | "panicked";

/** A cached destination process and the link that leads to it. */
export interface PeerRoute {
  readonly to: SimProcess;
  readonly link: NetworkLink;
}

export interface SimProcess {
  readonly id: ProcessId;
  readonly spec: ProcessSpec;
  readonly out: Out;
  /** Routes by destination id, so that a send takes one lookup. */
  readonly routes: Map<ProcessId, PeerRoute>;
  state: LifecycleState;
  incarnation: number;
  flags?: LaunchFlags | undefined;
  clock: ProcessClock;
  disk: Disk;
  diskQuality: DiskQuality;
  readonly diskRng: Rng;
  /** When the last requested fsync completes. Fsyncs run one after another. */
  syncEndsAt: Micros;
  /**
   * When the process asked to be woken, as a reading of its `awake` clock, which stops during a pause (see `Stamp`).
   * Null if no timer is set. `wakeAt` is the same deadline in virtual time.
   */
  wakeAwake: Micros | null;
  /** The same wake-up in virtual time, or NEVER. A wake event queued for an earlier time is requeued when it fires. */
  wakeAt: Micros;
  /**
   * The time of the current `wake` event in the queue, or NEVER. It is earlier than `wakeAt` if the process has since
   * postponed or cancelled its wake-up. Queued wakes for any other time are stale and are ignored.
   */
  wakeQueuedAt: Micros;
  timers: TimerCauses;
  /** Inputs that arrived while the process was paused. */
  waiting: Pending[];
  /** Inputs for the current round. */
  batch: Pending[];
}

/**
 * - `datagram`: a connectionless message arrives.
 * - `segment`: a TCP segment arrives on a connection.
 * - `wake`: the process's timer fires, unless the process has changed it (see `wakeIsDue`).
 * - `synced`: an fsync completes.
 * - `boot`: the process starts a new incarnation.
 * - `asked`: a command is forwarded to the process (see `ForwardedCommand`).
 * - `thawed`: a prepared input is delivered: an input buffered during a pause, or the result of a launch request.
 */
export type PendingKind = "datagram" | "segment" | "wake" | "synced" | "boot" | "asked" | "thawed";

/** A queued event. All kinds share one object shape, which keeps the queue fast. */
export interface Pending {
  readonly at: Micros;
  readonly seq: number;
  readonly kind: PendingKind;
  /** The target process: the receiver of a message or the owner of a timer. */
  readonly target: SimProcess;
  /** The incarnation of the target when the event was queued. Ignored for messages. */
  readonly incarnation: number;
  /** The sender of a message; null for other events. */
  readonly from: SimProcess | null;
  /** The message id, or the token of a sync. */
  readonly id: number;
  readonly body: unknown;
  /** The id of the trace event that caused it. For a wake, it is filled in when the wake is due. */
  cause: number;
  /** The input passed to the process; null until the event is due. */
  input: ProcessInput | null;
  /** False once cancelled. A cancelled event stays in the queue and is skipped. */
  live: boolean;
}

export interface PendingState extends Omit<Pending, "target" | "from"> {
  readonly target: ProcessId;
  readonly from: ProcessId | null;
}

export function savePending(event: Pending): PendingState {
  return { ...event, target: event.target.id, from: event.from?.id ?? null };
}

/** Whether the machine exists but its process has died. */
export function isDown(state: LifecycleState | null | undefined): state is "crashed" | "panicked" {
  return state === "crashed" || state === "panicked";
}

export function isUp(proc: SimProcess): boolean {
  return proc.state === "running" || proc.state === "paused";
}

export function byTimeThenSeq(a: Pending, b: Pending): number {
  return a.at - b.at || a.seq - b.seq;
}

/** The fields that a checkpoint omits, or stores in another form. */
type LiveField = "spec" | "out" | "routes" | "batch" | "clock" | "disk" | "diskRng" | "timers" | "waiting";

export interface SavedProcess extends Readonly<Omit<SimProcess, LiveField>> {
  readonly clock: ClockState;
  readonly disk: DiskState;
  readonly diskRng: RngState;
  readonly timers: TimerCausesState;
  readonly waiting: readonly PendingState[];
}

export function saveProcess(proc: SimProcess): SavedProcess {
  assert(proc.batch.length === 0, "the simulator can be saved only between rounds");
  return {
    id: proc.id,
    state: proc.state,
    incarnation: proc.incarnation,
    flags: proc.flags,
    clock: proc.clock.state(),
    disk: proc.disk.state(),
    diskQuality: proc.diskQuality,
    diskRng: proc.diskRng.state(),
    syncEndsAt: proc.syncEndsAt,
    wakeAwake: proc.wakeAwake,
    wakeAt: proc.wakeAt,
    wakeQueuedAt: proc.wakeQueuedAt,
    timers: proc.timers.state(),
    waiting: proc.waiting.map(savePending),
  };
}
