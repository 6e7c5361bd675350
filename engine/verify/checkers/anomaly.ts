/** Detects the visible consequence of a broken Raft rule in a register cluster, such as a lost write. */
import type { Micros } from "../../base/units.ts";
import type { EntryShown } from "../../replica/events.ts";
import type { Anomaly } from "../../run/cases/case.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { TraceEvent } from "../../bus/events.ts";
import type { State } from "../state.ts";
import type { Checker, CheckResult } from "./checker.ts";

interface Replica {
  /** The label of each entry, by log index. */
  readonly log: string[];
  applied: number;
  value: string | null;
}

export class AnomalyChecker implements Checker {
  readonly #anomaly: Anomaly;
  readonly #state: State;
  readonly #elected: { readonly leader: ProcessId; readonly term: number }[] = [];
  readonly #replicas = new Map<ProcessId, Replica>();
  readonly #acknowledged: string[] = [];
  /** For each client, the values that had been overwritten when it last began a read. */
  readonly #overwritten = new Map<ProcessId, readonly string[]>();
  readonly #staleReads = new Set<string>();
  #openReads = 0;

  constructor(anomaly: Anomaly, state: State) {
    this.#anomaly = anomaly;
    this.#state = state;
  }

  add({ process, event }: TraceEvent): void {
    if (event.type === "command" && event.command.type === "read")
      this.#overwritten.set(
        event.command.client,
        this.#acknowledged.filter((value, _, all) => value !== all.at(-1)),
      );
    if (process === null) return;
    const replica = this.#replica(process);
    switch (event.type) {
      case "role-changed":
        if (event.role === "leader") this.#elected.push({ leader: process, term: event.term });
        return;
      case "recovered":
        Object.assign(replica, { applied: event.snapshot.index, value: event.summary });
        return overwrite(replica, event.snapshot.index + 1, event.entries);
      case "entries-shown":
        return overwrite(replica, event.entries[0]?.index ?? replica.log.length, event.entries);
      case "applied":
        replica.applied = event.to;
        return;
      case "command-applied":
      case "machine-restored":
        replica.value = event.summary;
        return;
      case "write-done":
        return void this.#acknowledged.push(event.value);
      case "read-asked":
        this.#openReads += 1;
        return;
      case "read-done":
        this.#openReads -= 1;
        if (event.value !== null && this.#overwritten.get(process)?.includes(event.value))
          this.#staleReads.add(event.value);
        return;
      default:
    }
  }

  result(at: Micros): CheckResult {
    return this.#hasOccurred(this.#anomaly) ? { rule: this.#anomaly.type, at } : "holds";
  }

  #hasOccurred(anomaly: Anomaly): boolean {
    const elected = this.#elected;
    const running = this.#state.members.filter(({ status }) => status === "running");
    switch (anomaly.type) {
      case "two-leaders-of-a-term":
        return elected.some((a) => elected.some((b) => a.term === b.term && a.leader !== b.leader));
      case "no-leader":
        return elected.length === 0;
      case "leader-deposed":
        return elected.length > 1;
      case "lost-write": {
        const [newest] = running.filter(({ role }) => role === "leader").sort((a, b) => b.term - a.term);
        const { value } = anomaly;
        return (
          newest !== undefined && this.#acknowledged.includes(value) && !this.#replica(newest.id).log.includes(value)
        );
      }
      case "machines-differ": {
        const replicas = running.map(({ id }) => this.#replica(id));
        return replicas.some((a) => replicas.some((b) => a.applied === b.applied && a.value !== b.value));
      }
      case "unanswered-read":
        return this.#openReads > 0 && this.#state.leader !== null;
      case "stale-read":
        return this.#staleReads.has(anomaly.value);
    }
  }

  #replica(id: ProcessId): Replica {
    const replica = this.#replicas.get(id) ?? { log: [], applied: 0, value: null };
    this.#replicas.set(id, replica);
    return replica;
  }
}

function overwrite({ log }: Replica, from: number, entries: readonly EntryShown[]): void {
  log.length = from;
  for (const { label } of entries) log.push(label);
}
