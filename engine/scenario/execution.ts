/** One execution of a command log, from the start or from a checkpoint. */
import type { Micros } from "../base/units.ts";
import { Checks, type ChecksState } from "../check/checks.ts";
import type { ProcessId, Recorded } from "../sim/command.ts";
import { InlineHost } from "../sim/host.ts";
import { type Stopper, type TraceListener, World, type WorldSnapshot } from "../sim/world.ts";
import { TraceHash, type TraceHashState } from "../trace/hash.ts";
import type { RunSpec } from "./config.ts";
import { Fold, type FoldState } from "./fold/fold.ts";
import type { LabStepKind, LabSteps } from "./lab-steps.ts";
import type { RunPosition } from "./position.ts";
import type { SystemRegistry } from "./registry.ts";

/**
 * What a debugger step runs to: the next event, message send or arrival, or role change. Lock labs add `LabStepKind`.
 */
export type StepKind = "event" | "message" | "role" | LabStepKind;

export interface Checkpoint {
  readonly position: RunPosition;
  readonly world: WorldSnapshot;
  readonly processes: readonly (readonly [ProcessId, unknown])[];
  readonly fold: FoldState;
  readonly hash: TraceHashState;
  readonly checks: ChecksState;
}

/** Thrown when a replay does not match its recording, which is damaged or comes from another engine version. */
export class Diverged extends Error {
  override readonly name = "Diverged";
}

/** A simulator with its trace consumers (view, hash, invariant checks) and its position in the command log. */
export class RunExecution {
  readonly world: World;
  readonly fold: Fold;
  readonly hash: TraceHash;
  readonly checks: Checks;
  readonly labSteps: LabSteps | null;
  readonly inline: InlineHost;
  /** Number of recorded commands executed. */
  done: number;
  listener: TraceListener | null = null;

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

  get position(): RunPosition {
    return { n: this.world.n, at: this.world.now, commands: this.done };
  }

  /** The next thing to do before `limit`: a recorded command, a round, or nothing. */
  next(commands: readonly Recorded[], limit: RunPosition): Recorded | "round" | null {
    const { world } = this;
    const command = commands[this.done];
    if (command !== undefined && this.done < limit.commands && world.n >= command.n)
      return command.at <= limit.at ? command : null;
    return world.n < limit.n && world.nextAt <= limit.at ? "round" : null;
  }

  /** Executes a recorded command. Throws `Diverged` unless the simulator is exactly at the recorded position. */
  redo({ n, at, command }: Recorded, stopper: Stopper): void {
    const { world } = this;
    if (world.n !== n || at < world.now || at > world.nextAt) {
      throw new Diverged(`the command after event ${n} cannot be replayed: the simulation is at event ${world.n}`);
    }
    world.idleUntil(at);
    const refusal = world.command(command, stopper);
    if (refusal !== null) throw new Diverged(`the command after event ${n} was refused: ${refusal.rule}`);
    this.done += 1;
  }

  /** Executes one command or round in this thread. Returns false if there is none before `limit`. */
  replayOne(commands: readonly Recorded[], limit: RunPosition): boolean {
    const next = this.next(commands, limit);
    if (next === null) return false;
    if (next === "round") this.world.runRoundHere(this.inline);
    else this.redo(next, this.inline);
    return true;
  }

  /** Advances the clock to `at` if no event comes first. */
  idleUntil(at: Micros): void {
    if (at > this.world.now && at <= this.world.nextAt) this.world.idleUntil(at);
  }
}

export function checkpointHere(live: RunExecution): Checkpoint {
  return makeCheckpoint(
    live,
    live.world.living().map(({ id }) => [id, live.inline.get(id).checkpoint()] as const),
  );
}

export function makeCheckpoint(live: RunExecution, processes: Checkpoint["processes"]): Checkpoint {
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

/** Returns a predicate that becomes true once a step of this kind has happened. */
export function happens(kind: StepKind, { fold, labSteps }: RunExecution): () => boolean {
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
