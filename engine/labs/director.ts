/**
 * Does a story's deeds, each when it is due, and a reader's between them. Whatever the reader has changed, the rest stay
 * due by their `when`; one that makes no sense any more is left out.
 */
import { type Micros, SECOND } from "../base/units.ts";
import type { Command, MessageId, Refusal } from "../sim/command.ts";
import type { CuedRun, MessageMatch } from "./cued-run.ts";
import type { Deed, StoryStep } from "./story-data.ts";

/** What a reader did, in the run's own time, after all events of that instant. */
export interface OwnDeed {
  readonly at: Micros;
  readonly command: Command;
}

export interface LeftOut {
  /** In the run's own time. */
  readonly at: Micros;
  readonly deed: Deed;
  /** `no-cue`: the step of a program, or the message, that it waited for did not come. */
  readonly why: Refusal | { readonly rule: "no-cue"; readonly step?: StoryStep };
}

const NEVER = Number.POSITIVE_INFINITY;

export function inMicros(seconds: number): Micros {
  return Math.round(seconds * SECOND);
}

export class Director {
  readonly leftOut: LeftOut[] = [];
  /** Those of the reader's that were carried out. */
  readonly done: OwnDeed[] = [];
  /** Why the last of the reader's was not. */
  refused: Refusal | null = null;
  readonly #run: CuedRun;
  /** What is still to do, the next first. */
  readonly #steps: StoryStep[];
  readonly #own: OwnDeed[];
  readonly #kept: { readonly message: MessageId; readonly until: Micros }[] = [];
  /** Deeds that wait for their message. */
  readonly #armed: (Deed & { readonly message: MessageMatch })[] = [];

  constructor(run: CuedRun, steps: readonly StoryStep[], own: readonly OwnDeed[] = []) {
    this.#run = run;
    this.#steps = [...steps];
    this.#own = [...own];
    if (steps.some(({ deed }) => "message" in deed && deed.message.answer === true)) run.followAnswers();
  }

  /** @param end on the story's clock */
  tell(end: Micros): void {
    for (;;) {
      const due = Math.min(this.#keptDue, this.#stepDue, this.#ownDue);
      const watches = this.#armed.length > 0 || "step" in (this.#steps[0]?.when ?? {});
      if (this.#run.runTo(Math.max(this.#run.now, Math.min(due, end)), watches ? () => this.#look() : null)) continue;
      if (due > end) break;
      if (due === this.#keptDue) this.#release();
      else if (due === this.#stepDue) this.#nextStep();
      else this.#nextOwn();
    }
    for (const step of this.#steps.splice(0)) if ("step" in step.when) this.#leave(step.deed, { rule: "no-cue", step });
    for (const deed of this.#armed.splice(0)) this.#leave(deed, { rule: "no-cue" });
  }

  get #keptDue(): Micros {
    return this.#kept[0]?.until ?? NEVER;
  }

  /** One that waits for a cue does so until a later one has its instant. */
  get #stepDue(): Micros {
    for (const { when } of this.#steps) if ("at" in when) return inMicros(when.at);
    return NEVER;
  }

  get #ownDue(): Micros {
    return (this.#own[0]?.at ?? NEVER) - this.#run.startsAt;
  }

  /** After a round. @returns whether something was done, so that another may be due sooner */
  #look(): boolean {
    const caught = this.#catchMessage();
    const [step] = this.#steps;
    if (step === undefined || !this.#isCued(step)) return caught;
    this.#steps.shift();
    this.#act(step.deed);
    return true;
  }

  #isCued({ when }: StoryStep): boolean {
    return "step" in when && this.#run.now > inMicros(when.from) && this.#run.cameTo(when.client, when.step);
  }

  #catchMessage(): boolean {
    for (const [i, deed] of this.#armed.entries()) {
      const message = this.#run.justSent(deed.message);
      if (message === null) continue;
      this.#armed.splice(i, 1);
      if (deed.do === "lose") this.#order({ type: "drop", message, swallow: true });
      else if (deed.do === "keep" && this.#order({ type: "hold", message })) {
        this.#kept.push({ message, until: inMicros(deed.until) });
        this.#kept.sort((a, b) => a.until - b.until);
      }
      return true;
    }
    return false;
  }

  #release(): void {
    for (const { message } of this.#kept.splice(0, 1)) this.#order({ type: "release", message });
  }

  #nextStep(): void {
    const step = this.#steps.shift() as StoryStep;
    if ("at" in step.when) this.#act(step.deed);
    else this.#leave(step.deed, { rule: "no-cue", step });
  }

  #nextOwn(): void {
    const own = this.#own.shift() as OwnDeed;
    this.refused = this.#run.command(own.command);
    if (this.refused === null) this.done.push(own);
  }

  #act(deed: Deed): void {
    const process = this.#run.leader;
    if (deed.do === "command") this.#order(deed.command);
    else if (deed.do === "lose" || deed.do === "keep") this.#armed.push(deed);
    else if (process === null) this.#leave(deed, { rule: "no-leader" });
    else if (deed.do === "to-leader") this.#order({ type: deed.type, process });
    else this.#order({ type: "clock", process, driftPpm: deed.driftPpm, jumpUs: deed.jumpUs });
  }

  #order(command: Command): boolean {
    const refusal = this.#run.command(command);
    if (refusal !== null) this.#leave({ do: "command", command }, refusal);
    return refusal === null;
  }

  #leave(deed: Deed, why: LeftOut["why"]): void {
    this.leftOut.push({ at: this.#run.world.now, deed, why });
  }
}
