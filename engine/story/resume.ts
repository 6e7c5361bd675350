/**
 * Computes the remaining scripted commands of a plot after a recorded prefix of its run. The prefix may come from a
 * link and does not mark which commands were scripted, so the fault injector replays it to find out which steps are
 * left.
 */
import { isEqual } from "../base/share.ts";
import { inMicros, type Micros } from "../base/units.ts";
import type { SystemRegistry } from "../run/registry.ts";
import type { Command, CommandRefusal, Recorded } from "../bus/command.ts";
import type { SkippedFault } from "../verify/injector.ts";
import { faultsOf } from "../verify/story-steps.ts";
import { RecordedSimulation } from "./recorded-simulation.ts";
import type { Plot } from "./story.ts";

export interface RemainingSteps {
  readonly commands: readonly Recorded[];
  readonly leftOut: readonly SkippedFault[];
}

/** @param past the commands so far, including the user's latest action */
export function resume(registry: SystemRegistry, plot: Plot, past: readonly Recorded[]): RemainingSteps {
  const now = past.at(-1)?.at ?? 0;
  const end = lastDue(plot);
  if (now > plot.startsAt + end) return { commands: [], leftOut: [] };
  const run = new ResumedRun(past, registry, { ...plot, faults: faultsOf(plot.steps) });
  run.runUntil(plot.startsAt + end);
  run.injector.finish();
  return { commands: run.commands.slice(past.length), leftOut: run.injector.skipped.filter(({ at }) => at >= now) };
}

/** The latest time at which a step can fire. The user waits for this simulation, so it runs no further. */
function lastDue({ steps, endsAt }: Plot): Micros {
  return inMicros(
    Math.max(0, ...steps.map(({ when, action }) => ("at" in when && !("message" in action) ? when.at : endsAt))),
  );
}

/** A simulation that executes only the recorded commands until they are used up, whatever the injector requests. */
class ResumedRun extends RecordedSimulation {
  override command(command: Command): CommandRefusal | null {
    for (let { next } = this; next !== undefined; next = this.next) {
      // The recorded run did not execute this command. Any refusal will do: past skips are not reported.
      if (next.n !== this.sim.n || next.at !== this.sim.now) return { rule: "no-leader" };
      this.redo(next);
      if (isEqual(command, next.command)) return null;
    }
    return super.command(command);
  }

  protected override isDue(next: Recorded, limit: Micros): boolean {
    // The injector may be about to issue this very command.
    return super.isDue(next, limit) && !(next.at === limit && this.sim.nextAt > limit);
  }
}
