/** Strikes a run as its faults say. Their time begins with the first connection: a test may compile for long before. */
import { type Micros, SECOND } from "../../base/units.ts";
import type { Run } from "../../scenario/run.ts";
import type { Command } from "../../sim/command.ts";
import type { Deed } from "./deeds.ts";
import type { Fault } from "./file.ts";
import type { Scene } from "./scene.ts";

export interface Strike {
  readonly seconds: number;
  /** As it was written. */
  readonly fault: string;
  /** Members by id, programs by name. */
  readonly struck: readonly string[];
}

interface Armed {
  readonly fault: Fault;
  /** Since when its condition holds. */
  since: Micros | null;
  isSpent: boolean;
  hasStruck: boolean;
}

export class Striker {
  readonly strikes: Strike[] = [];
  readonly #run: Run;
  readonly #scene: Scene;
  readonly #tell: ((strike: Strike) => void) | undefined;
  readonly #armed: readonly Armed[];
  readonly #undoings = new Set<{ readonly at: Micros; readonly command: Command }>();

  constructor(run: Run, scene: Scene, faults: readonly Fault[], tell?: (strike: Strike) => void) {
    this.#run = run;
    this.#scene = scene;
    this.#tell = tell;
    this.#armed = faults.map((fault) => ({ fault, since: null, isSpent: false, hasStruck: false }));
  }

  get unstruck(): Fault[] {
    return this.#armed.flatMap(({ fault, hasStruck }) => (hasStruck ? [] : [fault]));
  }

  /** Whether a fact is waited for: it may hold only for a moment. */
  get isWatching(): boolean {
    return this.#armed.some(({ isSpent, fault }) => !isSpent || fault.again === "anew");
  }

  /** Looks at the run, and does what is due. */
  look(): void {
    for (const undoing of this.#undoings)
      if (undoing.at <= this.#run.position.at && this.#undoings.delete(undoing)) this.#run.command(undoing.command);
    this.#scene.look(this.#run.delta());
    if (this.#scene.programs.length === 0) return;
    for (const [i, armed] of this.#armed.entries()) this.#judge(armed, this.#armed[i + 1]);
  }

  /** @returns null when it cannot be done now: nobody is meant, or it is so already */
  strike({ text, target, blows, lasts }: Deed): Strike | null {
    const scene = this.#scene;
    const ids = target(scene);
    const done = blows(ids, scene).filter(([command]) => this.#run.command(command) === null);
    if (done.length === 0) return null;
    for (const [, command] of done)
      if (command !== undefined && lasts !== null) this.#undoings.add({ at: scene.at + lasts, command });
    const known = [...scene.members.map(({ id }) => ({ id, name: id })), ...scene.programs];
    const strike = {
      seconds: scene.at / SECOND,
      fault: text,
      struck: known.flatMap(({ id, name }) => (ids.includes(id) ? [name] : [])),
    };
    scene.look(this.#run.delta());
    this.strikes.push(strike);
    this.#tell?.(strike);
    return strike;
  }

  #judge(armed: Armed, next: Armed | undefined): void {
    const { condition, delay, again, deed } = armed.fault;
    const { at } = this.#scene;
    if (armed.isSpent && again === "never") return;
    if (condition !== null) armed.since = condition(this.#scene) ? (armed.since ?? at) : null;
    if (armed.since === null) armed.isSpent = false;
    else if (!armed.isSpent && at >= armed.since + delay && this.strike(deed) !== null) {
      [armed.since, armed.isSpent, armed.hasStruck] = [at, again !== "at-once", true];
      if (next?.fault.condition === null && (next.isSpent || next.since === null))
        [next.since, next.isSpent] = [at, false];
    }
  }
}
