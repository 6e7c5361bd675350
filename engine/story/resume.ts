/**
 * What is still to come of a plot, after a past that is on record. The record does not say which of its commands were the
 * story's, nor need it: it may come from a link. The injector goes through that past too, to know what is left to do.
 */
import { assert } from "../base/assert.ts";
import { inMicros, type Micros } from "../base/units.ts";
import type { SystemRegistry } from "../scenario/registry.ts";
import type { Command, Recorded, Refusal } from "../sim/command.ts";
import { isEqual } from "../base/share.ts";
import type { SkippedFault } from "../verify/injector.ts";
import { Simulation } from "../verify/simulation.ts";
import { faultsOf } from "../verify/story-steps.ts";
import type { Plot } from "./story.ts";

export interface Sequel {
  readonly commands: readonly Recorded[];
  readonly leftOut: readonly SkippedFault[];
}

/** @param past up to and with what the reader has just done */
export function resume(registry: SystemRegistry, plot: Plot, past: readonly Recorded[]): Sequel {
  const now = past.at(-1)?.at ?? 0;
  const end = lastDue(plot);
  if (now > plot.startsAt + end) return { commands: [], leftOut: [] };
  const run = new ResumedRun(registry, plot, past);
  run.runUntil(plot.startsAt + end);
  run.injector.finish();
  return { commands: run.commands.slice(past.length), leftOut: run.injector.skipped.filter(({ at }) => at >= now) };
}

/** A reader waits for this, so the run goes no further than a deed can come. */
function lastDue({ steps, endsAt }: Plot): Micros {
  return inMicros(
    Math.max(0, ...steps.map(({ when, deed }) => ("at" in when && !("message" in deed) ? when.at : endsAt))),
  );
}

/** Until its past is used up, just that happens, whatever it is told. */
class ResumedRun extends Simulation {
  readonly #past: readonly Recorded[];

  constructor(registry: SystemRegistry, { spec, startsAt, steps }: Plot, past: readonly Recorded[]) {
    super(registry, { spec, startsAt, faults: faultsOf(steps) });
    this.#past = past;
  }

  get #next(): Recorded | undefined {
    return this.#past[this.commands.length];
  }

  override command(command: Command): Refusal | null {
    for (let next = this.#next; next !== undefined; next = this.#next) {
      // It was not done then. Any reason will do: what was left out in the past is not told.
      if (next.n !== this.world.n || next.at !== this.world.now) return { rule: "no-leader" };
      this.#redo(next);
      if (isEqual(command, next.command)) return null;
    }
    return super.command(command);
  }

  protected override advance(limit: Micros): boolean {
    for (let next = this.#next; next !== undefined && next.at <= limit && next.n <= this.world.n; next = this.#next) {
      // The injector may be about to issue this very command.
      if (next.at === limit && this.world.nextAt > limit) break;
      this.#redo(next);
    }
    return super.advance(limit);
  }

  #redo({ n, at, command }: Recorded): void {
    this.world.idleUntil(at);
    assert(this.world.n === n && super.command(command) === null, "a record fits its run");
  }
}
