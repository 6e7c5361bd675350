/** Liveness of a lock. A client that is paused, crashed, finished or has given up is not waiting. */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { TraceEvent } from "../../bus/events.ts";
import type { Injector } from "../injector.ts";
import type { PropertyViolation } from "../scenario.ts";
import type { Checker, CheckResult } from "./checker.ts";

export class ProgressChecker implements Checker {
  readonly #injector: Injector;
  readonly #within: Micros;
  /** Ordered by time, so the first client has waited longest. */
  readonly #waitingSince = new Map<ProcessId, Micros>();
  /** The violation that occurs if nothing changes before its time. */
  #next: PropertyViolation | null = null;
  #restartedAt: Micros = 0;

  constructor(injector: Injector, within: Micros) {
    this.#injector = injector;
    this.#within = within;
  }

  /** Counts every wait from `at` at the earliest, for a bound that applies to one turn instead of the whole queue. */
  restartAt(at: Micros): void {
    this.#restartedAt = at;
  }

  /** Stops counting a client's wait until its next change of state. */
  forget(client: ProcessId): void {
    this.#waitingSince.delete(client);
  }

  add({ at, process, event }: TraceEvent): void {
    if (process === null || (event.type !== "program-state" && event.type !== "crashed" && event.type !== "panicked"))
      return;
    if (event.type !== "program-state" || (event.state !== "acquiring" && event.state !== "waiting"))
      this.#waitingSince.delete(process);
    else if (!this.#waitingSince.has(process)) this.#waitingSince.set(process, at);
  }

  onStateChange(now: Micros): boolean {
    if (this.#next !== null && this.#next.at < now) return false;
    const [first] = this.#waitingSince;
    const { healedAt } = this.#injector;
    const within = this.#within;
    this.#next =
      first === undefined || healedAt === null
        ? null
        : {
            rule: "progress",
            process: first[0],
            at: Math.max(first[1], healedAt, this.#restartedAt) + within,
            figures: { within },
          };
    return false;
  }

  result(end: Micros): CheckResult {
    if (this.#next !== null && this.#next.at <= end) return this.#next;
    return this.#waitingSince.size === 0 ? "holds" : "undecided";
  }
}
