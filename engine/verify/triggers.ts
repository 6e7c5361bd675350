/** Tracks when each kind of trigger is due. Times are the simulation's. */
import { type Micros, MS } from "../base/units.ts";
import type { TraceEvent } from "../bus/events.ts";
import { NEVER } from "../bus/sim-process.ts";
import { type ClientCall, matchesCall } from "./client-call.ts";
import type { Trigger } from "./fault.ts";
import { holds } from "./predicate.ts";
import type { State } from "./state.ts";

/** Two repeating faults that trigger each other would otherwise stop the clock. */
const REPEAT_GAP = 1 * MS;

export class ArmedTrigger {
  /** Whether the trigger will not fire again. */
  isSpent = false;
  dueAt: Micros = NEVER;
  /** The call that fired this trigger, or that fired the one before a `previous` trigger. */
  call: ClientCall | undefined;
  readonly #trigger: Trigger;
  readonly #origin: Micros;
  #isTrue = false;
  #matchingCalls = 0;
  #notBefore: Micros = 0;

  /** @param origin the time that the trigger's own times count from */
  constructor(trigger: Trigger, origin: Micros) {
    this.#trigger = trigger;
    this.#origin = origin;
    if (trigger.on === "time") this.dueAt = origin + trigger.at;
    if (trigger.on === "interval") this.dueAt = origin + Math.max(REPEAT_GAP, trigger.every);
    if (trigger.on === "previous") this.dueAt = origin + trigger.delay;
  }

  /** Whether an event sets it off, in which case it fires before the remaining rounds of that instant. */
  get isEventDriven(): boolean {
    return this.#trigger.on === "state" || this.#trigger.on === "step";
  }

  onEvent({ at, process, event }: TraceEvent): void {
    const trigger = this.#trigger;
    if (trigger.on !== "step" || event.type !== "program-step") return;
    if (process === trigger.client && event.step === trigger.step && at > this.#origin + trigger.from) this.dueAt = at;
  }

  /** Returns whether the call fires the trigger. */
  onCall(call: ClientCall, now: Micros): boolean {
    const trigger = this.#trigger;
    if (trigger.on !== "call" || !matchesCall(trigger.call, call)) return false;
    this.#matchingCalls += 1;
    if (trigger.repeats !== true && this.#matchingCalls !== (trigger.nth ?? 1)) return false;
    this.call = call;
    this.dueAt = now + (trigger.delay ?? 0);
    return true;
  }

  onStateChange(state: State, now: Micros): void {
    const trigger = this.#trigger;
    if (trigger.on !== "state" || holds(trigger.predicate, state) === this.#isTrue) return;
    const { heldFor = 0 } = trigger;
    this.#isTrue = !this.#isTrue;
    if (this.#isTrue) this.dueAt = Math.max(Math.max(now, this.#origin) + heldFor, this.#notBefore);
    // A state that came and went since the last attempt still fires once.
    else if (heldFor > 0 || now < this.#origin || this.dueAt < now) this.dueAt = NEVER;
  }

  /** The action was impossible. A state trigger stays due only while its predicate holds. */
  onBlocked(): void {
    if (this.#trigger.on === "state" && !this.#isTrue) this.dueAt = NEVER;
  }

  onFire(now: Micros): void {
    const trigger = this.#trigger;
    this.dueAt = NEVER;
    this.#notBefore = now + REPEAT_GAP;
    if (trigger.on === "interval") this.dueAt = now + Math.max(REPEAT_GAP, trigger.every);
    else this.isSpent = !("repeats" in trigger && trigger.repeats);
  }
}
