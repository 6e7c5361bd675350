import type { Micros } from "../base/units.ts";
import type { Recorded } from "../bus/command.ts";
import { NEVER } from "../bus/sim-process.ts";
import { Simulation } from "../verify/simulation.ts";

/** A simulation that executes recorded commands, each after the same event as in the original run. */
export class RecordedSimulation extends Simulation {
  readonly #past: readonly Recorded[];

  /** @param past no fault may fire before the last of these */
  constructor(past: readonly Recorded[], ...simulation: ConstructorParameters<typeof Simulation>) {
    super(...simulation);
    this.#past = past;
  }

  /** The time of the next event, fault or recorded command. */
  get nextAt(): Micros {
    return Math.min(this.sim.nextAt, this.injector.nextAt, this.next?.at ?? NEVER);
  }

  protected get next(): Recorded | undefined {
    return this.#past[this.commands.length];
  }

  /** Whether to execute the next recorded command before the next round. */
  protected isDue({ n, at }: Recorded, limit: Micros): boolean {
    return at <= limit && (n <= this.sim.n || at < this.sim.nextAt);
  }

  protected override advance(limit: Micros): boolean {
    while (this.next !== undefined && this.isDue(this.next, limit)) this.redo(this.next);
    return super.advance(limit);
  }

  protected redo({ n, at, command }: Recorded): void {
    const fits = n === this.sim.n && this.sim.now <= at && at <= this.sim.nextAt;
    if (fits) this.sim.idleUntil(at);
    if (!fits || super.command(command) !== null)
      throw new Error(`commands.${this.commands.length} does not fit the run.`);
  }
}
