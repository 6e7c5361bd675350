/**
 * The queue of what a guest has asked for, shown in the trace as threads at steps. A step is carried out `stepTime`
 * after it reaches the head, so a fault can fall between a check and the call after it, and between parallel calls.
 *
 *   queued ──► ready (a visit for the search) ── stepTime ──► waiting ── reply ──► the guest's next turn
 */
import type { Micros } from "../../base/units.ts";
import type { LabEvent, Waits } from "../../labs/events.ts";
import { PASSED_MAX } from "../protocol.ts";

export const MAIN = "main";

export interface Order {
  /** `LINE NAME`. Null for what takes no time and is not shown, but must keep its place, such as closing. */
  readonly label: string | null;
  /** The guest's id of the connection, or of the entry. */
  readonly id: number;
  readonly action: "enter" | "close" | { readonly frame: object };
  /** The number of the reply that it waits for. */
  readonly call?: number | undefined;
  /** The guest's turn that asked for it. */
  readonly turn: number;
  /** It comes from a timer that fired while the program slept, as a renewal does. */
  readonly isBackground: boolean;
}

export interface Step extends Order {
  phase: "queued" | "ready" | "waiting";
  thread: string | null;
  readyAt: Micros;
}

export interface StepsState {
  steps: Step[];
  /** The threads that the trace still shows at a step that has ended. */
  freed: readonly string[];
  /** The label of `main` while it only waits. */
  idle: string | null;
  /** The debugger holds `main` back, and has let it pass this many steps. */
  held: boolean;
  passes: number;
  /** The lines that the program has run since `main` last moved. */
  via: readonly number[];
}

const copyOf = (state: StepsState): StepsState => ({ ...state, steps: state.steps.map((step) => ({ ...step })) });

export class Steps {
  #state: StepsState = { steps: [], freed: [], idle: null, held: false, passes: 0, via: [] };
  readonly #stepTime: Micros;
  readonly #emit: ((event: LabEvent) => void) | null;

  constructor(stepTime: Micros, emit: ((event: LabEvent) => void) | null) {
    this.#stepTime = stepTime;
    this.#emit = emit;
  }

  checkpoint(): StepsState {
    return copyOf(this.#state);
  }

  restore(state: StepsState): void {
    this.#state = copyOf(state);
  }

  add(order: Order): void {
    this.#state.steps.push({ ...order, phase: "queued", thread: null, readyAt: 0 });
  }

  /** The next step to carry out. A held step keeps back the rest of its turn, but not a renewal from a later one. */
  head(now: Micros): Step | undefined {
    const { steps, held, passes } = this.#state;
    const stuck = held && passes <= 0 ? steps.find((one) => one.thread === MAIN && one.phase === "ready") : undefined;
    const head = steps.find(({ phase, turn }) => phase !== "waiting" && turn !== stuck?.turn);
    if (head?.phase !== "queued") return head;
    this.#arrive(head, now);
    return this.head(now);
  }

  /** Marks the step as carried out. */
  pass(step: Step): void {
    if (step.thread === MAIN && this.#state.held) this.#state.passes -= 1;
    if (step.call === undefined) return this.remove((one) => one === step);
    step.phase = "waiting";
    this.#show(step);
  }

  /** Ends the oldest step that waits for this reply, and returns it. */
  answer(id: number, call: number): Step | undefined {
    const step = this.#state.steps.find((one) => one.id === id && one.call === call && one.phase === "waiting");
    this.remove((one) => one === step);
    return step;
  }

  remove(matches: (step: Step) => boolean): void {
    const state = this.#state;
    state.freed = [...state.freed, ...state.steps.filter(matches).flatMap(({ thread }) => thread ?? [])];
    state.steps = state.steps.filter((step) => !matches(step));
  }

  holdBack(on: boolean): void {
    const state = this.#state;
    [state.held, state.passes] = [on, 0];
    this.#emit?.({ type: "held-back", on });
    const main = state.steps.find(({ thread }) => thread === MAIN);
    if (main !== undefined) this.#show(main);
  }

  noteLines(lines: readonly number[]): void {
    this.#state.via = [...this.#state.via, ...lines].slice(-PASSED_MAX);
  }

  letPass(): void {
    this.#state.passes += 1;
  }

  /** @param wait where `main` is if it is at no step, or null once the program has ended */
  showIdle(wait: { readonly label: string; readonly waits: Waits } | null): void {
    const state = this.#state;
    const ended = state.freed.filter((name) => wait === null || name !== MAIN);
    if (wait === null && state.idle !== null) ended.push(MAIN);
    for (const thread of ended) this.#emit?.({ type: "program-step", thread, step: null, waits: null });
    state.freed = [];
    if (wait === null) state.idle = null;
    if (wait === null || wait.label === state.idle || state.steps.some(({ thread }) => thread === MAIN)) return;
    state.idle = wait.label;
    for (const waits of [null, wait.waits]) this.#move(MAIN, wait.label, waits);
  }

  #arrive(step: Step, now: Micros): void {
    const state = this.#state;
    step.phase = "ready";
    step.readyAt = now;
    if (step.label === null) return;
    const taken = new Set(state.steps.map(({ thread }) => thread));
    let thread = step.isBackground ? "task-1" : MAIN;
    for (let n = 2; taken.has(thread); n += 1) thread = `task-${n}`;
    step.thread = thread;
    step.readyAt += this.#stepTime;
    state.freed = state.freed.filter((name) => name !== thread);
    if (thread === MAIN) state.idle = null;
    this.#show(step);
  }

  #show({ thread, label, phase }: Step): void {
    const waits: Waits = phase === "waiting" ? "answer" : this.#state.held && thread === MAIN ? "held" : null;
    if (thread !== null) this.#move(thread, label, waits);
  }

  #move(thread: string, step: string | null, waits: Waits): void {
    const via = thread === MAIN && waits !== "answer" ? this.#state.via : [];
    if (via.length > 0) this.#state.via = [];
    this.#emit?.({ type: "program-step", thread, step, waits, ...(via.length > 0 && { via }) });
  }
}
