/** The lifecycle of simulated machines: boot, crash and resume, plus scheduling of wake-ups and fsyncs. */
import type { Micros } from "../base/units.ts";
import { type Cell, earlier, isUp, NEVER, type Pending } from "./cell.ts";
import { Clock, WALL_AT_START } from "./clock.ts";
import type { ProcessId } from "./command.ts";
import type { Connections } from "./connections.ts";
import type { Core } from "./core.ts";
import type { Ask } from "./process.ts";
import { Timers } from "./timers.ts";

/** The only host operation that commands need. */
export interface Stopper {
  stop(id: ProcessId): void;
}

export class Machines {
  readonly #core: Core;
  readonly #connections: Connections;
  /** Processes that went down and have not yet been stopped at their host. */
  #ended: ProcessId[] = [];

  constructor(core: Core, connections: Connections) {
    this.#core = core;
    this.#connections = connections;
  }

  spawn(cell: Cell): void {
    const { now } = this.#core;
    cell.clock = Clock.started(now, WALL_AT_START + now);
    this.#core.tell(cell, { type: "spawned" });
    this.boot(cell);
  }

  restart(cell: Cell): void {
    cell.incarnation += 1;
    this.boot(cell);
  }

  boot(cell: Cell): void {
    cell.state = "booting";
    this.#core.push("boot", cell, null, 0, null, this.#core.cause);
  }

  retire(cell: Cell): void {
    if (isUp(cell)) this.goDown(cell, "crashed");
    cell.state = "absent";
    cell.incarnation += 1;
    cell.disk.wipe();
    this.#core.tell(cell, { type: "retired" });
  }

  /** @returns the number of unsynced bytes lost */
  goDown(cell: Cell, state: "crashed" | "panicked"): number {
    const before = cell.disk.bytes;
    cell.disk.crash(cell.diskQuality.tornWrites, cell.diskRng);
    cell.state = state;
    cell.waiting = [];
    cell.syncEndsAt = this.#core.now;
    cell.wakeAwake = null;
    cell.wakeAt = NEVER;
    cell.wakeQueuedAt = NEVER;
    cell.timers = new Timers();
    // These would run as a round without an event, and a replay could not place a command that follows such a round.
    for (const event of this.#core.queue.data)
      if (event.cell === cell && (event.kind === "synced" || event.kind === "thawed")) event.live = false;
    this.#ended.push(cell.id);
    this.#connections.endDies(cell);
    return before - cell.disk.bytes;
  }

  panic(cell: Cell, { message, stack }: { readonly message: string; readonly stack: string }): void {
    const lostBytes = this.goDown(cell, "panicked");
    this.#core.tell(cell, { type: "panicked", lostBytes, message, stack });
  }

  stopEnded(host: Stopper): void {
    if (this.#ended.length === 0) return;
    for (const id of this.#ended) host.stop(id);
    this.#ended = [];
  }

  resume(cell: Cell): void {
    cell.clock.resume(this.#core.now);
    cell.state = "running";
    this.#core.tell(cell, { type: "resumed" });
    const waiting = cell.waiting;
    cell.waiting = [];
    for (const { from, id, body, cause, input } of waiting) {
      this.#core.push("thawed", cell, from, id, body, cause).input = input;
    }
    // The monotonic clock kept running. Wake the process now, since only it knows which timers have expired.
    if (cell.wakeAwake !== null) this.setWake(cell, cell.clock.stamp(this.#core.now).awake);
  }

  ask(process: ProcessId, ask: Ask): void {
    this.#core.push("asked", this.#core.cell(process), null, 0, ask, this.#core.cause);
  }

  // ── wakes ──

  setWake(cell: Cell, awake: Micros | null): void {
    cell.wakeAwake = awake;
    if (awake === null) {
      cell.wakeAt = NEVER;
      return;
    }
    cell.wakeAt = Math.max(this.#core.now, cell.clock.instantOf(awake));
    if (cell.wakeAt < cell.wakeQueuedAt) this.#queueWake(cell);
  }

  #queueWake(cell: Cell): void {
    cell.wakeQueuedAt = cell.wakeAt;
    this.#core.push("wake", cell, null, 0, null, 0, cell.wakeAt);
  }

  /** Drops a queued wake that is not due, and queues a new one if the process asked for a later time. */
  putOffWake({ cell, at, incarnation }: Pending): void {
    if (at !== cell.wakeQueuedAt || incarnation !== cell.incarnation) return;
    cell.wakeQueuedAt = NEVER;
    if (cell.state === "running" && cell.wakeAt !== NEVER) this.#queueWake(cell);
  }

  // ── the disk ──

  sync(cell: Cell, token: number): void {
    cell.disk.syncBegins();
    const { fsyncMin, fsyncMax } = cell.diskQuality;
    cell.syncEndsAt = Math.max(this.#core.now, cell.syncEndsAt) + cell.diskRng.between(fsyncMin, fsyncMax);
    const cause = this.#core.tell(cell, { type: "sync-began", token, endsAt: cell.syncEndsAt });
    this.#core.push("synced", cell, null, token, null, cause, cell.syncEndsAt);
  }

  /** Shortens pending fsyncs after the disk was made faster. */
  hastenSyncs(cell: Cell): void {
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
