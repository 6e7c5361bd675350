/** One pass through a record, from its start or from a checkpoint. */
import type { Micros } from "../base/units.ts";
import { Checks, type ChecksState } from "../check/checks.ts";
import type { ProcessId, Recorded } from "../sim/command.ts";
import { InlineHost } from "../sim/host.ts";
import { type Listener, type Stopper, World, type WorldState } from "../sim/world.ts";
import { TraceHash, type TraceHashState } from "../trace/hash.ts";
import type { RunSpec } from "./config.ts";
import { Fold, type FoldState } from "./fold/fold.ts";
import type { SystemRegistry } from "./registry.ts";
import type { LabStepKind, LabSteps } from "./lab-steps.ts";
import type { Position } from "./position.ts";

/**
 * What a step runs to: the next event, the next sending or arrival of a message, the next change of a role; in a lab the
 * next change of who believes that it holds the lock, or the next step of a client's program (`step:c1`; `step:*`: of any).
 */
export type StepKind = "event" | "message" | "role" | LabStepKind;

export interface Checkpoint {
  readonly position: Position;
  readonly world: WorldState;
  readonly processes: readonly (readonly [ProcessId, unknown])[];
  readonly fold: FoldState;
  readonly hash: TraceHashState;
  readonly checks: ChecksState;
}

/** A recording that does not come to what it says: it was made by another version, or damaged. */
export class Diverged extends Error {
  override readonly name = "Diverged";
}

/** A world with what is derived from it, and how far it is in its record. */
export class Live {
  readonly world: World;
  readonly fold: Fold;
  readonly hash: TraceHash;
  readonly checks: Checks;
  readonly labSteps: LabSteps | null;
  readonly inline: InlineHost;
  /** Commands of the record that are carried out. */
  done: number;
  listener: Listener | null = null;

  constructor(spec: RunSpec, from: Checkpoint | null, registry: SystemRegistry) {
    this.inline = new InlineHost(registry.build);
    this.fold = new Fold(spec.config, registry.parts(spec.config, from?.fold.parts ?? null, spec.engine), from?.fold);
    this.hash = new TraceHash(from?.hash);
    this.checks = new Checks(from?.checks, registry.machineCheck);
    this.done = from?.position.commands ?? 0;
    this.labSteps = registry.labSteps(spec.config);
    const { fold, hash, checks, labSteps } = this;
    this.world = new World(
      registry.world(spec),
      (event) => {
        hash.add(event);
        fold.add(event);
        checks.add(event);
        labSteps?.add(event);
        this.listener?.(event);
      },
      from?.world ?? null,
    );
    const states = new Map(from?.processes);
    if (from === null) return;
    for (const living of this.world.living()) {
      this.inline.restore(living, states.get(living.id), this.world.outOf(living.id));
    }
  }

  get position(): Position {
    return { n: this.world.n, at: this.world.now, commands: this.done };
  }

  /** What comes next on the way to `limit`: a command of the record, a round, or nothing. */
  next(commands: readonly Recorded[], limit: Position): Recorded | "round" | null {
    const { world } = this;
    const command = commands[this.done];
    if (command !== undefined && this.done < limit.commands && world.n >= command.n)
      return command.at <= limit.at ? command : null;
    return world.n < limit.n && world.nextAt <= limit.at ? "round" : null;
  }

  /** Carries out a command of the record: the world must have come to the very moment that it names. */
  redo({ n, at, command }: Recorded, stopper: Stopper): void {
    const { world } = this;
    if (world.n !== n || at < world.now || at > world.nextAt) {
      throw new Diverged(`the command after event ${n} does not fit: the world is at event ${world.n}`);
    }
    world.idleUntil(at);
    const refusal = world.command(command, stopper);
    if (refusal !== null) throw new Diverged(`the command after event ${n} was refused: ${refusal.rule}`);
    this.done += 1;
  }

  /** One thing of the record, here. False when there is none on the way to `limit`. */
  replayOne(commands: readonly Recorded[], limit: Position): boolean {
    const next = this.next(commands, limit);
    if (next === null) return false;
    if (next === "round") this.world.runRoundHere(this.inline);
    else this.redo(next, this.inline);
    return true;
  }

  /** The clock goes on to `at` if nothing happens before. */
  idleUntil(at: Micros): void {
    if (at > this.world.now && at <= this.world.nextAt) this.world.idleUntil(at);
  }
}

export function checkpointHere(live: Live): Checkpoint {
  return makeCheckpoint(
    live,
    live.world.living().map(({ id }) => [id, live.inline.get(id).checkpoint()] as const),
  );
}

export function makeCheckpoint(live: Live, processes: Checkpoint["processes"]): Checkpoint {
  const { world, fold, hash, checks, position } = live;
  fold.settle(world.now, world.n, checks.violation);
  return {
    position,
    world: world.state(),
    processes,
    fold: fold.state(),
    hash: hash.state(),
    checks: checks.state(),
  };
}

/** Tells, from now on, whether `kind` has happened. */
export function happens(kind: StepKind, { fold, labSteps }: Live): () => boolean {
  const { messages, roles } = fold.counts;
  switch (kind) {
    case "event":
      return () => true;
    case "message":
      return () => fold.counts.messages > messages;
    case "role":
      return () => fold.counts.roles > roles;
    default:
      return labSteps?.happens(kind) ?? (() => false);
  }
}
