/** The lifecycle of simulated machines: boot, crash and resume, plus scheduling of wake-ups and fsyncs. */
import type { Micros } from "../base/units.ts";
import { ProcessClock, WALL_AT_START } from "./clock.ts";
import type { ProcessId } from "./command.ts";
import type { TcpConnections } from "./connections.ts";
import type { SimCore } from "./core.ts";
import type { ForwardedCommand } from "./process.ts";
import { earlier, isUp, NEVER, type Pending, type SimProcess } from "./sim-process.ts";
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

  spawn(cell: SimProcess): void {
    const { now } = this.#core;
    cell.clock = ProcessClock.started(now, WALL_AT_START + now);
    this.#core.emit(cell, { type: "spawned" });
    this.boot(cell);
  }

  restart(cell: SimProcess): void {
    cell.incarnation += 1;
    this.boot(cell);
  }

  boot(cell: SimProcess): void {
    cell.state = "booting";
    this.#core.push("boot", cell, null, 0, null, this.#core.cause);
  }

  retire(cell: SimProcess): void {
    if (isUp(cell)) this.goDown(cell, "crashed");
    cell.state = "absent";
    cell.incarnation += 1;
    cell.disk.wipe();
    this.#core.emit(cell, { type: "retired" });
  }

  /** @returns the number of unsynced bytes lost */
  goDown(cell: SimProcess, state: "crashed" | "panicked"): number {
    const before = cell.disk.bytes;
    cell.disk.crash(cell.diskQuality.tornWrites, cell.diskRng);
    cell.state = state;
    cell.waiting = [];
    cell.syncEndsAt = this.#core.now;
    cell.wakeAwake = null;
    cell.wakeAt = NEVER;
    cell.wakeQueuedAt = NEVER;
    cell.timers = new TimerCauses();
    // These would run as a round without an event, and a replay could not place a command that follows such a round.
    for (const event of this.#core.queue.data)
      if (event.cell === cell && (event.kind === "synced" || event.kind === "thawed")) event.live = false;
    this.#ended.push(cell.id);
    this.#connections.resetAllOf(cell);
    return before - cell.disk.bytes;
  }

  panic(cell: SimProcess, { message, stack }: { readonly message: string; readonly stack: string }): void {
    const lostBytes = this.goDown(cell, "panicked");
    this.#core.emit(cell, { type: "panicked", lostBytes, message, stack });
  }

  stopEnded(host: Stopper): void {
    if (this.#ended.length === 0) return;
    for (const id of this.#ended) host.stop(id);
    this.#ended = [];
  }

  resume(cell: SimProcess): void {
    cell.clock.resume(this.#core.now);
    cell.state = "running";
    this.#core.emit(cell, { type: "resumed" });
    const waiting = cell.waiting;
    cell.waiting = [];
    for (const { from, id, body, cause, input } of waiting) {
      this.#core.push("thawed", cell, from, id, body, cause).input = input;
    }
    // The monotonic clock kept running. Wake the process now, since only it knows which timers have expired.
    if (cell.wakeAwake !== null) this.setWake(cell, cell.clock.stamp(this.#core.now).awake);
  }

  ask(process: ProcessId, ask: ForwardedCommand): void {
    this.#core.push("asked", this.#core.cell(process), null, 0, ask, this.#core.cause);
  }

  // ── wakes ──

  setWake(cell: SimProcess, awake: Micros | null): void {
    cell.wakeAwake = awake;
    if (awake === null) {
      cell.wakeAt = NEVER;
      return;
    }
    cell.wakeAt = Math.max(this.#core.now, cell.clock.instantOf(awake));
    if (cell.wakeAt < cell.wakeQueuedAt) this.#queueWake(cell);
  }

  #queueWake(cell: SimProcess): void {
    cell.wakeQueuedAt = cell.wakeAt;
    this.#core.push("wake", cell, null, 0, null, 0, cell.wakeAt);
  }

  /** Drops a queued wake that is not due, and queues a new one if the process asked for a later time. */
  postponeWake({ cell, at, incarnation }: Pending): void {
    if (at !== cell.wakeQueuedAt || incarnation !== cell.incarnation) return;
    cell.wakeQueuedAt = NEVER;
    if (cell.state === "running" && cell.wakeAt !== NEVER) this.#queueWake(cell);
  }

  // ── the disk ──

  sync(cell: SimProcess, token: number): void {
    cell.disk.syncBegins();
    const { fsyncMin, fsyncMax } = cell.diskQuality;
    cell.syncEndsAt = Math.max(this.#core.now, cell.syncEndsAt) + cell.diskRng.between(fsyncMin, fsyncMax);
    const cause = this.#core.emit(cell, { type: "sync-began", token, endsAt: cell.syncEndsAt });
    this.#core.push("synced", cell, null, token, null, cause, cell.syncEndsAt);
  }

  /** Shortens pending fsyncs after the disk was made faster. */
  shortenSyncs(cell: SimProcess): void {
    const latest = this.#core.now + cell.diskQuality.fsyncMax;
    if (cell.syncEndsAt <= latest) return;
    cell.syncEndsAt = latest;
    const own = this.#core.queue.data.filter((event) => event.cell === cell && event.incarnation === cell.incarnation);
    for (const event of own.filter(({ live, kind, at }) => live && kind === "synced" && at > latest).sort(earlier)) {
      event.live = false;
      this.#core.push("synced", cell, null, event.id, null, event.cause, latest);
    }
  }
}

/** Wake events are not cancelled when a process changes its timer, so each is checked when it fires. */
export function wakeIsDue({ at, cell, incarnation }: Pending): boolean {
  return incarnation === cell.incarnation && at === cell.wakeQueuedAt && cell.wakeAt <= at && cell.state === "running";
}
