/** One execution of a command log, from the start or from a checkpoint. */
import { present } from "../base/assert.ts";
import type { Micros } from "../base/units.ts";
import { Checks, type ChecksState } from "../invariants/checks.ts";
import type { Command, ProcessId, Recorded } from "../bus/command.ts";
import { InlineHost } from "../bus/host.ts";
import { type Stopper, type TraceListener, Simulator, type SimulatorSnapshot } from "../bus/simulator.ts";
import type { PartFold } from "../systems/contract/fold.ts";
import { TraceHash, type TraceHashState } from "../trace/hash.ts";
import type { RunSpec } from "./config.ts";
import { Fold, type FoldState } from "./fold/fold.ts";
import type { LabStepKind, LabSteps } from "./lab-steps.ts";
import type { RunPosition } from "./position.ts";
import type { SystemRegistry } from "./registry.ts";

/**
 * What a debugger step runs to: the next event, message send or arrival, role change, or stage of an item.
 * Lock labs add `LabStepKind`.
 */
export type StepKind = "event" | "message" | "role" | StageStep | LabStepKind;
type StageStep = `stage:${string}`;

const isStageStep = (kind: StepKind): kind is StageStep => kind.startsWith("stage:");

export interface Checkpoint {
  readonly position: RunPosition;
  readonly sim: SimulatorSnapshot;
  readonly processes: readonly (readonly [ProcessId, unknown])[];
  readonly fold: FoldState;
  readonly hash: TraceHashState;
  readonly checks: ChecksState;
  /** The number of connections, watches and pending events, as an estimate of the checkpoint's size. */
  readonly copiedItems: number;
}

/** Thrown when a replay does not match its recording, which is damaged or comes from another engine version. */
export class Diverged extends Error {
  override readonly name = "Diverged";
}

/** A simulator with its trace consumers (view, hash, invariant checks) and its position in the command log. */
export class RunExecution {
  readonly sim: Simulator;
  readonly fold: Fold;
  readonly checks: Checks;
  readonly labSteps: LabSteps | null;
  readonly inline: InlineHost;
  /** Number of recorded commands executed. */
  done: number;
  listener: TraceListener | null = null;
  readonly #hash: TraceHash | null;

  /**
   * @param hashes false saves a tenth of the time, in an execution that is neither compared nor checkpointed
   * @param isComplete whether the fold keeps the whole account
   */
  constructor(
    spec: RunSpec,
    from: Checkpoint | null,
    registry: SystemRegistry,
    { hashes = true, isComplete = false } = {},
  ) {
    this.inline = new InlineHost(registry.build);
    const parts = registry.parts(spec.config, from?.fold.parts ?? null, spec.engine);
    this.fold = new Fold(spec.config, parts, from?.fold, isComplete);
    this.#hash = hashes ? new TraceHash(from?.hash) : null;
    this.checks = new Checks(from?.checks, registry.machineCheck);
    this.done = from?.position.commands ?? 0;
    this.labSteps = registry.labSteps(parts);
    const { fold, checks, labSteps } = this;
    const hash = this.#hash;
    this.sim = new Simulator(
      registry.sim(spec),
      (event) => {
        hash?.add(event);
        fold.add(event);
        checks.add(event);
        labSteps?.add(event);
        this.listener?.(event);
      },
      from?.sim ?? null,
    );
    const states = new Map(from?.processes);
    if (from === null) return;
    for (const living of this.sim.living()) {
      this.inline.restore(living, states.get(living.id), this.sim.outOf(living.id));
    }
  }

  get hash(): TraceHash {
    return present(this.#hash, "the hash of an execution that computes one");
  }

  get position(): RunPosition {
    return { n: this.sim.n, at: this.sim.now, commands: this.done };
  }

  /** The next thing to do before `limit`: a recorded command, a round, or nothing. */
  next(commands: readonly Recorded[], limit: RunPosition): Recorded | "round" | null {
    const { sim } = this;
    const command = commands[this.done];
    if (command !== undefined && this.done < limit.commands && sim.n >= command.n)
      return command.at <= limit.at ? command : null;
    return sim.n < limit.n && sim.nextAt <= limit.at ? "round" : null;
  }

  /** Executes a recorded command. Throws `Diverged` unless the simulator is exactly at the recorded position. */
  redo({ n, at, command }: Recorded, stopper: Stopper): void {
    const { sim } = this;
    if (sim.n !== n || at < sim.now || at > sim.nextAt) {
      throw new Diverged(`the command after event ${n} cannot be replayed: the simulation is at event ${sim.n}`);
    }
    sim.idleUntil(at);
    const refusal = sim.command(command, stopper);
    if (refusal !== null) throw new Diverged(`the command after event ${n} was refused: ${refusal.rule}`);
    this.done += 1;
  }

  /** Executes one command or round in this thread. Returns false if there is none before `limit`. */
  replayOne(commands: readonly Recorded[], limit: RunPosition): boolean {
    const next = this.next(commands, limit);
    if (next === null) return false;
    if (next === "round") this.sim.runRoundInline(this.inline);
    else this.redo(next, this.inline);
    return true;
  }

  /** Executes a command without recording it. Only a copy made for looking ahead may do that. */
  tryCommand(command: Command): void {
    this.sim.command(command, this.inline);
  }

  /** Advances the clock to `at` if no event comes first. */
  idleUntil(at: Micros): void {
    if (at > this.sim.now && at <= this.sim.nextAt) this.sim.idleUntil(at);
  }
}

export function checkpointHere(live: RunExecution): Checkpoint {
  return makeCheckpoint(
    live,
    live.sim.living().map(({ id }) => [id, live.inline.get(id).checkpoint()] as const),
  );
}

export function makeCheckpoint(live: RunExecution, processes: Checkpoint["processes"]): Checkpoint {
  const { sim, fold, hash, checks, position } = live;
  fold.settle(sim.now, sim.n, checks.violation);
  const snapshot = sim.state();
  return {
    position,
    sim: snapshot,
    processes,
    fold: fold.state(),
    hash: hash.state(),
    checks: checks.state(),
    copiedItems: snapshot.queue.length + snapshot.connections.connections.length + fold.watchCount,
  };
}

/** Returns a predicate that becomes true once a step of this kind has happened. */
export function stepDetector(kind: StepKind, { fold, labSteps }: RunExecution): () => boolean {
  if (isStageStep(kind)) {
    const id = kind.slice("stage:".length);
    const part = Object.values<PartFold<unknown>>(fold.parts).find((one) => one.stageOf?.(id) !== undefined);
    const before = part?.stageOf?.(id);
    return () => part?.stageOf?.(id) !== before;
  }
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
