/** The lifecycle of simulated machines: boot, crash and resume, plus scheduling of wake-ups and fsyncs. */
import type { Micros } from "../base/units.ts";
import { ProcessClock, WALL_AT_START } from "./clock.ts";
import type { ProcessId } from "./command.ts";
import type { TcpConnections } from "./connections.ts";
import type { SimCore } from "./core.ts";
import type { ForwardedCommand } from "./process.ts";
import { byTimeThenSeq, isUp, NEVER, type Pending, type SimProcess } from "./sim-process.ts";
import { TimerCauses } from "./timers.ts";

/** The only host operation that commands need. */
export interface Stopper {
  stop(id: ProcessId): void;
}

export class Machines {
  readonly #core: SimCore;
  readonly #connections: TcpConnections;
  /** Processes that went down and have not yet been stopped at their host. */
  #ended: ProcessId[] = [];

  constructor(core: SimCore, connections: TcpConnections) {
    this.#core = core;
    this.#connections = connections;
  }

  spawn(proc: SimProcess): void {
    const { now } = this.#core;
    proc.clock = ProcessClock.started(now, WALL_AT_START + now);
    this.#core.emit(proc, { type: "spawned" });
    this.boot(proc);
  }

  restart(proc: SimProcess): void {
    proc.incarnation += 1;
    this.boot(proc);
  }

  boot(proc: SimProcess): void {
    proc.state = "booting";
    this.#connections.onBoot(proc);
    this.#core.push("boot", proc, null, 0, null, this.#core.cause);
  }

  retire(proc: SimProcess): void {
    if (isUp(proc)) this.goDown(proc, "crashed");
    proc.state = "absent";
    proc.incarnation += 1;
    proc.disk.wipe();
    this.#core.emit(proc, { type: "retired" });
  }

  /** @returns the number of unsynced bytes lost */
  goDown(proc: SimProcess, state: "crashed" | "panicked"): number {
    const before = proc.disk.bytes;
    proc.disk.crash(proc.diskQuality.tornWrites, proc.diskRng);
    proc.state = state;
    proc.waiting = [];
    proc.syncEndsAt = this.#core.now;
    proc.wakeAwake = null;
    proc.wakeAt = NEVER;
    proc.wakeQueuedAt = NEVER;
    proc.timers = new TimerCauses();
    // These would run as a round without an event, and a replay could not place a command that follows such a round.
    for (const event of this.#core.queue.data)
      if (event.target === proc && (event.kind === "synced" || event.kind === "thawed")) event.live = false;
    this.#ended.push(proc.id);
    this.#connections.resetAllOf(proc);
    return before - proc.disk.bytes;
  }

  panic(proc: SimProcess, { message, stack }: { readonly message: string; readonly stack: string }): void {
    const lostBytes = this.goDown(proc, "panicked");
    this.#core.emit(proc, { type: "panicked", lostBytes, message, stack });
  }

  stopEnded(host: Stopper): void {
    if (this.#ended.length === 0) return;
    for (const id of this.#ended) host.stop(id);
    this.#ended = [];
  }

  resume(proc: SimProcess): void {
    proc.clock.resume(this.#core.now);
    proc.state = "running";
    this.#core.emit(proc, { type: "resumed" });
    const waiting = proc.waiting;
    proc.waiting = [];
    for (const { from, id, body, cause, input } of waiting) {
      this.#core.push("thawed", proc, from, id, body, cause).input = input;
    }
    // The monotonic clock kept running. Wake the process now, since only it knows which timers have expired.
    if (proc.wakeAwake !== null) this.setWake(proc, proc.clock.stamp(this.#core.now).awake);
  }

  ask(process: ProcessId, ask: ForwardedCommand): void {
    this.#core.push("asked", this.#core.processOf(process), null, 0, ask, this.#core.cause);
  }

  // ── wakes ──

  setWake(proc: SimProcess, awake: Micros | null): void {
    proc.wakeAwake = awake;
    if (awake === null) {
      proc.wakeAt = NEVER;
      return;
    }
    const { now } = this.#core;
    // As after a pause, the process wakes when a skip ends, since only it knows which timers have expired.
    const due = proc.clock.isSkipping(now) ? proc.clock.stamp(now).awake : awake;
    proc.wakeAt = Math.max(now, proc.clock.instantOf(due));
    if (proc.wakeAt < proc.wakeQueuedAt) this.#queueWake(proc);
  }

  #queueWake(proc: SimProcess): void {
    proc.wakeQueuedAt = proc.wakeAt;
    this.#core.push("wake", proc, null, 0, null, 0, proc.wakeAt);
  }

  /** Drops a queued wake that is not due, and queues a new one if the process asked for a later time. */
  postponeWake({ target: proc, at, incarnation }: Pending): void {
    if (at !== proc.wakeQueuedAt || incarnation !== proc.incarnation) return;
    proc.wakeQueuedAt = NEVER;
    if (proc.state === "running" && proc.wakeAt !== NEVER) this.#queueWake(proc);
  }

  // ── the disk ──

  sync(proc: SimProcess, token: number): void {
    proc.disk.beginSync();
    const { fsyncMin, fsyncMax } = proc.diskQuality;
    proc.syncEndsAt = Math.max(this.#core.now, proc.syncEndsAt) + proc.diskRng.between(fsyncMin, fsyncMax);
    const cause = this.#core.emit(proc, { type: "sync-began", token, endsAt: proc.syncEndsAt });
    this.#core.push("synced", proc, null, token, null, cause, proc.syncEndsAt);
  }

  /** Shortens pending fsyncs after the disk was made faster. */
  shortenSyncs(proc: SimProcess): void {
    const latest = this.#core.now + proc.diskQuality.fsyncMax;
    if (proc.syncEndsAt <= latest) return;
    proc.syncEndsAt = latest;
    const own = this.#core.queue.data.filter(
      (event) => event.target === proc && event.incarnation === proc.incarnation,
    );
    for (const event of own
      .filter(({ live, kind, at }) => live && kind === "synced" && at > latest)
      .sort(byTimeThenSeq)) {
      event.live = false;
      this.#core.push("synced", proc, null, event.id, null, event.cause, latest);
    }
  }
}

/** Wake events are not cancelled when a process changes its timer, so each is checked when it fires. */
export function wakeIsDue({ at, target: proc, incarnation }: Pending): boolean {
  return incarnation === proc.incarnation && at === proc.wakeQueuedAt && proc.wakeAt <= at && proc.state === "running";
}
