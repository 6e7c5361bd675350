/** Runs a simulation ahead of the page, and records the commands that a script sends to it. */
import { type Micros, MS, SECOND } from "../base/units.ts";
import type { Command, ProcessId, Recorded } from "../bus/command.ts";
import { isDown } from "../bus/sim-process.ts";
import type { RunConfig, RunSpec } from "../run/config.ts";
import { RunExecution } from "../run/execution.ts";
import type { SystemRegistry } from "../run/registry.ts";
import { memberIds } from "../systems/contract/cluster.ts";
import { State } from "../verify/state.ts";

/** How often a condition is tested, and for how long. Two of etcd's longest timeouts may pass before an election. */
const POLL: Micros = 50 * MS;
const PATIENCE: Micros = 240 * SECOND;

export class Director {
  readonly config: RunConfig;
  readonly commands: Recorded[] = [];
  readonly #live: RunExecution;
  readonly #state: State;

  constructor(registry: SystemRegistry, spec: RunSpec) {
    this.config = spec.config;
    this.#live = new RunExecution(spec, null, registry, { hashes: false });
    this.#state = new State(registry.sim(spec));
    this.#live.listener = (event) => this.#state.add(event);
  }

  get now(): Micros {
    return this.#live.sim.now;
  }

  get events(): number {
    return this.#live.sim.n;
  }

  /** The members that the run began with. */
  get members(): readonly ProcessId[] {
    return memberIds(this.config);
  }

  /** Waits for a leader, if there is none. */
  leader(): ProcessId {
    this.waitUntil(() => this.#state.leader !== null);
    if (this.#state.leader === null) throw new Error("the cluster elects no leader");
    return this.#state.leader;
  }

  isDown(process: ProcessId): boolean {
    return isDown(this.#live.sim.stateOf(process));
  }

  send(command: Command): void {
    const { sim, inline } = this.#live;
    const recorded = { n: sim.n, at: sim.now, command };
    const refusal = sim.command(command, inline);
    if (refusal !== null) throw new Error(`${command.type} was refused: ${refusal.rule}`);
    this.commands.push(recorded);
  }

  wait(time: Micros): void {
    const { sim, inline } = this.#live;
    const end = sim.now + time;
    while (sim.nextAt <= end) sim.runRoundInline(inline);
    this.#live.idleUntil(end);
  }

  /** Gives up after `PATIENCE`. */
  waitUntil(isTrue: () => boolean): void {
    for (const end = this.now + PATIENCE; !isTrue() && this.now < end;) this.wait(POLL);
  }
}
