/** Debugger support for lock labs: counts program steps and changes of the believed holder, and detects breakpoints. */
import type { LabFold } from "../labs/fold/fold.ts";
import { lineKey, mainThreadOf, moveKey, ownLinesOf } from "../labs/threads.ts";
import type { TraceEvent } from "../bus/events.ts";
import type { ProcessId } from "../bus/command.ts";

export interface BreakpointHit {
  readonly client: ProcessId;
  readonly event: number;
}

/**
 * `step:ID`: a step of that client's program. `step:*`: of any client. `main:ID`: a move of that client's main
 * thread, even if it is held back. `lock`: a change of the believed holder.
 */
export type LabStepKind = "lock" | `step:${string}` | `main:${ProcessId}`;

export class LabSteps {
  readonly #steps = new Map<string, number>();
  #all = 0;
  #locks = 0;
  #hit: BreakpointHit | null = null;
  /** The moves to break at. See `moveKey`. */
  breakpoints: ReadonlySet<string> = new Set();
  /** Must receive each event before `add` does. */
  readonly lab: LabFold;

  constructor(lab: LabFold) {
    this.lab = lab;
  }

  /** Returns a predicate that becomes true once a step of this kind has happened. */
  happens(kind: LabStepKind): () => boolean {
    if (kind === "lock") {
      const locks = this.#locks;
      return () => this.#locks > locks;
    }
    if (kind.startsWith("main:")) {
      const id = kind.slice("main:".length) as ProcessId;
      const arrival = () => mainThreadOf(this.lab.client(id))?.arrival;
      const before = arrival();
      return () => arrival() !== before;
    }
    const client = kind.slice("step:".length);
    const steps = this.#stepsOf(client);
    return () => this.#stepsOf(client) > steps;
  }

  /** The number of steps that a client has reached. `*` counts all clients. */
  #stepsOf(client: string): number {
    return client === "*" ? this.#all : (this.#steps.get(client) ?? 0);
  }

  add({ id, process, event }: TraceEvent): void {
    const { type } = event;
    if (type === "lock-believes") this.#locks += 1;
    if (type !== "program-step" || process === null) return;
    const { step, waits } = event;
    if (this.#hit === null && this.#isBreakpoint(process, id)) this.#hit = { client: process, event: id };
    // A step that blocks emits a second event, which must not be counted.
    if (step === null || waits !== null) return;
    this.#all += 1;
    this.#steps.set(process, this.#stepsOf(process) + 1);
  }

  #isBreakpoint(process: ProcessId, event: number): boolean {
    const client = this.breakpoints.size === 0 ? undefined : this.lab.client(process);
    const moved = client?.threads.find(({ arrival }) => arrival === event);
    if (client === undefined || moved === undefined) return false;
    const keys = moved.name === "main" ? ownLinesOf(moved)?.map(lineKey) : undefined;
    return (keys ?? [moveKey(client.program, moved)]).some((key) => this.breakpoints.has(key));
  }

  /** Returns the first breakpoint hit since the last call. */
  takeHit(): BreakpointHit | null {
    const hit = this.#hit;
    this.#hit = null;
    return hit;
  }
}
