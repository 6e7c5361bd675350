/** Follows a trial with the ordinary checkers, and decides when it is over and how it failed. */
import { type Micros, SECOND } from "../../../base/units.ts";
import { goalOf, isLock, namesOf } from "../../../labs/catalog.ts";
import type { LabConfig } from "../../../labs/config.ts";
import { LabFold, WHOLE_HISTORY } from "../../../labs/fold/fold.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { TraceEvent } from "../../../bus/events.ts";
import { NEVER } from "../../../bus/sim-process.ts";
import type { LabView } from "../../../trace/lab-view.ts";
import type { Checker } from "../../checkers/checker.ts";
import { counterChecker } from "../../checkers/counter.ts";
import { listingChecker } from "../../checkers/listing.ts";
import { exceptionChecker } from "../../checkers/locks.ts";
import { ProgressChecker } from "../../checkers/progress.ts";
import type { Injector } from "../../injector.ts";
import { contendersOf } from "./setups.ts";
import { timingOf } from "./timing.ts";
import {
  type FailureKind,
  FINAL_STATES,
  type InjectedLabFault,
  type LabFailure,
  type LabTrialResult,
} from "../lab-types.ts";
import { overlapIn, propertiesAtRisk, shutOutIn, staleWriteIn, troublesIn } from "./verdicts.ts";
import { workIn } from "./work.ts";
import { isForLedger, ledgerOf } from "../own/ledger.ts";
import { diagnose, sharedSectionIn } from "../own/mistakes.ts";

export interface MonitorCheckpoint {
  readonly fold: unknown;
  readonly forLedger: readonly TraceEvent[];
  /** The few events that the checkers read. Replaying them restores the checkers. */
  readonly events: readonly TraceEvent[];
}

export function checkedIn({ system }: LabConfig): FailureKind[] {
  if (isLock(system)) return ["stale-write", "overlap", "no-progress"];
  return goalOf(system) === "version" ? ["stale-write", "no-progress"] : ["no-progress"];
}

export class LabMonitor {
  readonly #lab: LabConfig;
  readonly #injector: Injector;
  readonly #fold: LabFold;
  readonly #bound: Micros;
  readonly #patience: Micros;
  readonly #contenders: ReadonlySet<ProcessId>;
  readonly #events: TraceEvent[] = [];
  readonly #progress: ProgressChecker;
  readonly #exception = exceptionChecker();
  readonly #counter: Checker;
  readonly #increments: string | undefined;
  readonly #listings: Checker | null;
  readonly #forLedger: TraceEvent[];
  readonly #unfinished: Set<ProcessId>;
  readonly #abandoned = new Set<ProcessId>();
  /** The last time that a client started, got the lock or finished. */
  #turnAt: Micros;

  constructor(lab: LabConfig, injector: Injector, from?: MonitorCheckpoint, engine?: number) {
    this.#lab = lab;
    this.#increments = namesOf(lab.system).variables.increments;
    this.#injector = injector;
    this.#fold = new LabFold(lab, from?.fold, { ...WHOLE_HISTORY, hasListings: false }, engine);
    const { progressBound, turnBound, medium } = timingOf(lab);
    this.#patience = medium;
    this.#bound = turnBound;
    this.#contenders = new Set(contendersOf(lab));
    this.#unfinished = new Set(this.#contenders);
    this.#progress = new ProgressChecker(injector, progressBound);
    this.#listings =
      goalOf(lab.system) === "listing" ? listingChecker(() => this.#fold.view(), injector, progressBound) : null;
    this.#counter = counterChecker(() => this.#fold.view(), lab);
    this.#forLedger = [...(from?.forLedger ?? [])];
    this.#turnAt = lab.warmUp + Math.max(...lab.clients.map(({ startAt }) => startAt));
    for (const traced of from?.events ?? []) this.#check(traced);
  }

  checkpoint(): MonitorCheckpoint {
    return { fold: this.#fold.state(), events: [...this.#events], forLedger: [...this.#forLedger] };
  }

  add(traced: TraceEvent): void {
    this.#fold.add(traced);
    if (this.#lab.source !== undefined && isForLedger(this.#lab, traced)) this.#forLedger.push({ ...traced });
    const { event } = traced;
    const { type } = event;
    if (type === "program-state" || type === "program-failed" || type === "crashed" || type === "panicked")
      this.#check(traced);
    else if (type === "program-knows" && event.name === this.#increments) this.#check(traced);
  }

  /** Expects no more progress of a client whose fault never ends. The others must get along without it. */
  abandon(client: ProcessId): void {
    this.#abandoned.add(client);
    this.#unfinished.delete(client);
    this.#progress.forget(client);
  }

  /** Whether a rival was waiting when the fault ended, although no rival was at work. */
  wasBlockedBy({ fault, until }: InjectedLabFault): boolean {
    const states = new Map<ProcessId | null, string>();
    for (const { at, process, event } of this.#events)
      if (process !== fault.client && at < (until ?? NEVER) && event.type === "program-state")
        states.set(process, event.state);
    const isSome = (...wanted: string[]): boolean => [...states.values()].some((state) => wanted.includes(state));
    return isSome("acquiring", "waiting") && !isSome("working");
  }

  onStateChange(now: Micros): void {
    this.#progress.onStateChange(now);
    this.#listings?.onStateChange?.(now);
  }

  /** When the run can end if nothing changes: all clients have finished, or none has had a turn for the whole bound. */
  get endsAt(): Micros {
    const { healedAt } = this.#injector;
    if (healedAt === null) return this.#injector.nextAt === NEVER ? 0 : NEVER;
    // A write that a fault held back is still in flight when the fault ends.
    return Math.max(healedAt, this.#turnAt) + (this.#unfinished.size === 0 ? SECOND : this.#bound + 1);
  }

  /** Where the remaining clients are, if none has moved for longer than any lease lasts, and no fault is active. */
  stuckAt(now: Micros): LabTrialResult["cut"] {
    const since = Math.max(this.#injector.healedAt ?? NEVER, this.#turnAt, this.#events.at(-1)?.at ?? 0);
    if (now - since < this.#patience || this.#unfinished.size === 0) return undefined;
    const states = [...this.#unfinished].map((id) => this.#fold.client(id)?.state);
    if (states.includes("working")) return undefined;
    return states.every((state) => state === "releasing") ? "releasing" : "waiting";
  }

  get primary(): ProcessId | undefined {
    const { independent, primaries } = this.#fold.view();
    return independent ? undefined : primaries.at(-1);
  }

  believes(client: ProcessId): boolean {
    return this.#fold.client(client)?.believes === true;
  }

  history(until: Micros): LabView {
    this.#fold.settle(until);
    return this.#fold.view();
  }

  verdicts(end: Micros, injected: readonly InjectedLabFault[]): Omit<LabTrialResult, "trial" | "status"> {
    const history = this.history(end);
    const run = { lab: this.#lab, history, injected, events: this.#events };
    const ledger = this.#lab.source && ledgerOf(this.#lab, this.#forLedger);
    const safety = isLock(this.#lab.system)
      ? [sharedSectionIn(ledger, injected) ?? overlapIn(run), staleWriteIn(history)]
      : [this.#miscount(end)];
    const stall = this.#stall(end, injected.length > 0) ?? shutOutIn(run);
    return {
      ...(ledger && { diagnosis: diagnose({ ...run, ...ledger, stall, end }) }),
      failures: [...safety, stall].filter((one) => one !== null).sort((a, b) => a.at - b.at),
      atRisk: propertiesAtRisk(run).filter((kind) => checkedIn(this.#lab).includes(kind)),
      troubles: troublesIn(run).filter(({ client, ending }) => ending !== "never" || !this.#abandoned.has(client)),
      work: workIn(this.#lab, history),
    };
  }

  #check(traced: TraceEvent): void {
    const { at, process, event } = traced;
    if (process === null || !this.#contenders.has(process)) return;
    // The simulator reuses the object that it passes to listeners.
    this.#events.push({ ...traced });
    for (const checker of [this.#exception, this.#counter]) checker.add?.(traced);
    if (this.#abandoned.has(process)) return;
    this.#progress.add(traced);
    const isFinal = event.type === "program-state" ? FINAL_STATES.has(event.state) : event.type !== "program-knows";
    if (isFinal) this.#unfinished.delete(process);
    else this.#unfinished.add(process);
    if (!isFinal && event.type === "program-state" && event.state !== "working") return;
    this.#turnAt = Math.max(this.#turnAt, at);
    this.#progress.restartAt(at);
  }

  /**
   * After a fault, an exception is a fair way to end, and a user's lock may also give up with one. It then counts only
   * through the clients that it blocks.
   */
  #stall(end: Micros, hasFault: boolean): LabFailure | null {
    const results = {
      threw: hasFault || this.#lab.source !== undefined ? "holds" : this.#exception.result(end),
      waits: this.#progress.result(end),
      unlisted: this.#listings?.result(end),
    };
    for (const [cause, result] of Object.entries(results))
      if (typeof result === "object" && result.process)
        return { kind: "no-progress", at: result.at, client: result.process, other: null, cause };
    return null;
  }

  #miscount(end: Micros): LabFailure | null {
    const last = this.#events.findLast(
      ({ event }) => event.type === "program-knows" || ("state" in event && event.state === "done"),
    );
    const result = this.#counter.result(end);
    if (typeof result === "string" || !last?.process) return null;
    const cause = Number(result.figures?.["value"]) < Number(result.figures?.["added"]) ? "undercount" : "overcount";
    return { kind: "stale-write", at: last.at, client: last.process, other: null, cause };
  }
}
