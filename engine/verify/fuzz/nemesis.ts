/**
 * Generates a cluster's faults and the register's workload while it runs.
 *
 * Each seed enables a random subset of the generators (swarm testing: a run with few kinds of fault reaches states that
 * a run with all of them does not). Phases of faults alternate with quiet phases, which begin by repairing everything.
 */
import type { Rng } from "../../base/rng.ts";
import type { Micros } from "../../base/units.ts";
import type { RunConfig } from "../../run/config.ts";
import type { Command, ProcessId } from "../../bus/command.ts";
import { pick, type RandomFault, type RandomFaultContext } from "../../bus/commands/random-fault.ts";
import { NEVER } from "../../bus/sim-process.ts";
import { commandsAt, type Fault } from "../fault.ts";
import type { DynamicFaultSource } from "../run.ts";
import { drawGenerator, type FaultGenerator, generatorContext, GENERATORS, repairs } from "./generators.ts";

type Labelled = readonly [label: string, commands: readonly Command[]];

/** Other systems' clients generate their own requests, and etcd changes its membership through its API. */
const REGISTER_ONLY: readonly Command["type"][] = ["membership", "spawn", "write", "read"];

export class Nemesis implements DynamicFaultSource {
  readonly #context: RandomFault;
  readonly #length: Micros;
  readonly #excluded: readonly Command["type"][];
  readonly #generators: readonly FaultGenerator[];
  readonly #faultEvery: Micros;
  readonly #requestEvery: Micros;
  #nextFault: Micros = NEVER;
  #nextRequest: Micros;
  /** The first phase is quiet, so that there is a leader to attack. */
  #phaseEnds: Micros;
  #requests = 0;

  /**
   * @param length when the last quiet phase begins
   * @param own the system's own generators, which are all enabled
   */
  constructor(rng: Rng, config: RunConfig, length: Micros, own: readonly FaultGenerator[] = []) {
    this.#context = generatorContext(rng, config);
    const { election } = this.#context;
    this.#length = length;
    this.#excluded = config.system === "etcd" || config.lab !== undefined ? REGISTER_ONLY : [];
    this.#generators = [
      ...GENERATORS.filter(({ always, isOptIn }) => !isOptIn && (always ?? rng.below(2) === 0)),
      ...own,
    ];
    this.#faultEvery = Math.floor(election / (1 + rng.below(8)));
    this.#requestEvery = Math.floor(election / (1 + rng.below(12)));
    this.#nextRequest = rng.below(election);
    this.#phaseEnds = Math.min(length, rng.between(election, 4 * election));
  }

  get nextAt(): Micros {
    return Math.min(this.#nextRequest, this.#phaseEnds, this.#nextFault);
  }

  next(sim: RandomFaultContext): Fault {
    const at = this.nextAt;
    const [label, commands] =
      at === this.#nextRequest
        ? this.#drawRequest(at)
        : at === this.#phaseEnds
          ? this.#nextPhase(at)
          : this.#drawFault(at, sim);
    const fault = commandsAt(at, ...commands.filter(({ type }) => !this.#excluded.includes(type)));
    // Without the last repairs and the requests after them, any cluster would fail to recover.
    return { label, ...fault, ...(this.#context.isOver && { pinned: true }) };
  }

  #drawFault(at: Micros, sim: RandomFaultContext): Labelled {
    const { rng } = this.#context;
    this.#nextFault = at + 1 + rng.below(2 * this.#faultEvery);
    const generator = drawGenerator(rng, this.#generators);
    return [generator.name, generator.commands(this.#context, sim)];
  }

  #drawRequest(at: Micros): Labelled {
    const { rng, clients, members, isOver } = this.#context;
    this.#nextRequest = at + 1 + rng.below(2 * this.#requestEvery);
    this.#requests += 1;
    const drawn = rng.below(4) === 0 ? pick(rng, members) : null;
    // At the end every member is also tried in turn, because a client's usual member may have been removed.
    const inTurn = isOver && this.#requests % 2 === 0;
    const member = inTurn ? (members[(this.#requests / 2) % members.length] as ProcessId) : drawn;
    const client = pick(rng, clients);
    return rng.below(4) === 0
      ? ["read", [{ type: "read", client, member, serializable: rng.below(4) === 0 }]]
      : ["write", [{ type: "write", client, member, value: `w${this.#requests}` }]];
  }

  #nextPhase(at: Micros): Labelled {
    const context = this.#context;
    const { rng, election } = context;
    context.isOver = at >= this.#length;
    const isQuiet = context.isOver || this.#nextFault !== NEVER;
    const [min, max] = isQuiet ? [2, 8] : [4, 20];
    this.#phaseEnds = context.isOver ? NEVER : Math.min(this.#length, at + rng.between(min * election, max * election));
    this.#nextFault = isQuiet ? NEVER : at + 1;
    return ["calm", isQuiet ? repairs(context) : []];
  }
}
