/**
 * What is still to come of a plot, after a past that is on record. The record does not say which of its commands were the
 * story's, nor need it: it may come from a link. The director goes through that past too, to know what is left to do.
 */
import { assert } from "../base/assert.ts";
import type { Micros } from "../base/units.ts";
import { CuedRun } from "../labs/cued-run.ts";
import { Director, inMicros, type LeftOut } from "../labs/director.ts";
import type { Kit } from "../scenario/kit.ts";
import type { Command, Recorded, Refusal } from "../sim/command.ts";
import { isEqual } from "../base/share.ts";
import type { Plot } from "./story.ts";

export interface Sequel {
  readonly commands: readonly Recorded[];
  readonly leftOut: readonly LeftOut[];
}

/** @param past up to and with what the reader has just done */
export function resume(kit: Kit, plot: Plot, past: readonly Recorded[]): Sequel {
  const now = past.at(-1)?.at ?? 0;
  const end = lastDue(plot);
  if (now > plot.startsAt + end) return { commands: [], leftOut: [] };
  const run = new ResumedRun(kit, plot, past);
  const director = new Director(run, plot.steps);
  director.tell(end);
  return { commands: run.commands.slice(past.length), leftOut: director.leftOut.filter(({ at }) => at >= now) };
}

/** A reader waits for this, so the run goes no further than a deed can come. */
function lastDue({ steps, endsAt }: Plot): Micros {
  return inMicros(
    Math.max(0, ...steps.map(({ when, deed }) => ("at" in when && !("message" in deed) ? when.at : endsAt))),
  );
}

/** Until its past is used up, just that happens, whatever it is told. */
class ResumedRun extends CuedRun {
  readonly #past: readonly Recorded[];

  constructor(kit: Kit, { spec, startsAt }: Plot, past: readonly Recorded[]) {
    super(kit.world(spec), kit.build, startsAt, null, kit.parts(spec.config, null).callIn);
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

  override runTo(to: Micros, stop: (() => boolean) | null = null): boolean {
    const end = this.startsAt + to;
    for (let next = this.#next; next !== undefined && next.at <= end; next = this.#next) {
      if (this.#stopsBefore(next, stop)) return true;
      // This one may be the very deed that the director is coming for.
      if (next.at === end && this.world.nextAt > end) break;
      this.#redo(next);
    }
    return super.runTo(to, stop);
  }

  #stopsBefore({ n, at }: Recorded, stop: (() => boolean) | null): boolean {
    let stopped = false;
    const isThere = (): boolean => {
      stopped = stop?.() ?? false;
      return stopped || this.world.n >= n;
    };
    if (this.world.n < n) super.runTo(at - this.startsAt, isThere);
    return stopped;
  }

  #redo({ n, at, command }: Recorded): void {
    this.world.idleUntil(at);
    assert(this.world.n === n && super.command(command) === null, "a record fits its run");
  }
}
