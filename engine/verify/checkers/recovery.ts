/** Liveness of a cluster: after the faults it has a leader, answers clients, and every member catches up. */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { TraceEvent } from "../../bus/events.ts";
import type { State } from "../state.ts";
import type { Checker, CheckResult } from "./checker.ts";

/** The etcd workload includes serializable reads, which succeed without a quorum, so one answer shows little. */
const OPERATIONS_REQUIRED = 5;

export class RecoveryChecker implements Checker {
  readonly counts = { elections: 0, commits: 0, writes: 0, snapshots: 0 };
  readonly #state: State;
  readonly #from: Micros;
  readonly #deadline: Micros;
  readonly #applied = new Map<string, number>();
  #commitToReach = 0;
  readonly #answered = { writes: 0, operations: 0 };
  #hasRecovered = false;

  constructor(state: State, from: Micros, within: Micros) {
    this.#state = state;
    this.#from = from;
    this.#deadline = from + within;
  }

  add({ at, process, event }: TraceEvent): void {
    if (process === null) return;
    const { counts } = this;
    switch (event.type) {
      case "role-changed":
        if (event.role === "leader") counts.elections += 1;
        return;
      case "recovered":
        return void this.#applied.set(process, event.snapshot.index);
      case "applied":
        return void this.#applied.set(process, event.to);
      case "commit-advanced":
        counts.commits = Math.max(counts.commits, event.to);
        if (at <= this.#from) this.#commitToReach = counts.commits;
        return;
      case "snapshot-restored":
        counts.snapshots += 1;
        return;
      case "write-done":
        counts.writes += 1;
        if (at > this.#from) this.#answered.writes += 1;
        return;
      case "operation-answered":
        if (at > this.#from) this.#answered.operations += 1;
        return;
      default:
    }
  }

  onStateChange(now: Micros): boolean {
    const { writes, operations } = this.#answered;
    if (now > this.#deadline || (writes === 0 && operations < OPERATIONS_REQUIRED)) return false;
    this.#hasRecovered ||= this.#leaders().length > 0 && this.#laggingMembers().length === 0;
    return this.#hasRecovered;
  }

  result(end: Micros): CheckResult {
    if (this.#hasRecovered) return "holds";
    if (end < this.#deadline) return "undecided";
    const figures = {
      leading: this.#leaders(),
      ...this.#answered,
      commit: this.#commitToReach,
      behind: this.#laggingMembers(),
    };
    return { rule: "liveness", at: this.#deadline, figures };
  }

  #leaders(): ProcessId[] {
    return this.#state.members.filter(({ role }) => role === "leader").map(({ id }) => id);
  }

  #laggingMembers(): string[] {
    return this.#leaders()
      .flatMap((id) => this.#state.processes.get(id)?.conf ?? [])
      .flatMap(({ voters, votersOutgoing, learners }) => [...voters, ...votersOutgoing, ...learners])
      .filter((id) => (this.#applied.get(id) ?? this.#commitToReach) < this.#commitToReach);
  }
}
