/** Debugger support for lock labs: counts program steps and changes of the believed holder, and detects breakpoints. */
import type { TraceEvent } from "../sim/events.ts";
import type { ProcessId } from "../sim/command.ts";

export interface BreakpointHit {
  readonly client: ProcessId;
  readonly step: string;
  readonly event: number;
}

/** `step:ID`: a step of that client's program. `step:*`: of any client. `lock`: a change of the believed holder. */
export type LabStepKind = "lock" | `step:${string}`;

export class LabSteps {
  readonly #steps = new Map<string, number>();
  #all = 0;
  #locks = 0;
  #hit: BreakpointHit | null = null;
  /** The step labels to break at. */
  breakpoints: ReadonlySet<string> = new Set();

  /** Returns a predicate that becomes true once a step of this kind has happened. */
  happens(kind: LabStepKind): () => boolean {
    if (kind === "lock") {
      const locks = this.#locks;
      return () => this.#locks > locks;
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
    // A step that blocks emits a second event, which must not be counted.
    if (step === null || waits !== null) return;
    this.#all += 1;
    this.#steps.set(process, this.#stepsOf(process) + 1);
    if (this.#hit === null && this.breakpoints.has(step)) this.#hit = { client: process, step, event: id };
  }

  /** Returns the first breakpoint hit since the last call. */
  takeHit(): BreakpointHit | null {
    const hit = this.#hit;
    this.#hit = null;
    return hit;
  }
}
