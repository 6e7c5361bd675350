/** Tracks how far each entry of a Raft log has come, from its proposal until a member applies it or it is lost. */
import type { EntryShown } from "../../../replica/events.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { AnyEvent } from "../../../bus/events.ts";
import { TrackedMap } from "../../../trace/tracked-map.ts";
import { LOG_WINDOW } from "../../../trace/view.ts";
import { entryId, type LogEntryView } from "./view.ts";

export interface StagesState<Entry> {
  readonly entries: readonly Entry[];
  readonly open: readonly (readonly [string, readonly ProcessId[]])[];
  readonly applied: { readonly term: number; readonly index: number };
  readonly leaders: readonly ProcessId[];
}

export const NO_STAGES: StagesState<never> = { entries: [], open: [], applied: { term: 0, index: 0 }, leaders: [] };

export type EntryPlace = Pick<LogEntryView, "id" | "term" | "index" | "stage">;

/** Adds what a new entry means to the store. */
type Describe<Entry> = (shown: EntryShown, place: EntryPlace) => Entry;

export class EntryStages<Entry extends LogEntryView> {
  readonly kept: TrackedMap<string, Entry>;
  readonly #describe: Describe<Entry>;
  readonly #onEvict: ((entry: Entry) => void) | undefined;
  /** The entries that no member has applied, each with the members whose log has it. */
  readonly #open: Map<string, readonly ProcessId[]>;
  #applied: StagesState<Entry>["applied"];
  /** The members that act as leaders, including the deposed ones. */
  readonly #leaders: Set<ProcessId>;

  constructor(
    { entries, open, applied, leaders }: StagesState<Entry>,
    describe: Describe<Entry>,
    onEvict?: (entry: Entry) => void,
  ) {
    this.kept = new TrackedMap(entries);
    this.#describe = describe;
    this.#onEvict = onEvict;
    this.#open = new Map(open);
    this.#applied = applied;
    this.#leaders = new Set(leaders);
  }

  state(): StagesState<Entry> {
    return { entries: this.kept.all(), open: [...this.#open], applied: this.#applied, leaders: [...this.#leaders] };
  }

  clear(): void {
    this.kept.clear();
    this.#open.clear();
    this.#applied = NO_STAGES.applied;
  }

  /** The entry at this index of a member's log, unless a member has applied it already. */
  unapplied(member: ProcessId, index: number): Entry | undefined {
    return this.#heldBy(member, index).find((one) => one.index === index);
  }

  add(process: ProcessId, event: AnyEvent): void {
    switch (event.type) {
      case "role-changed":
        return void this.#leaders[event.role === "leader" ? "add" : "delete"](process);
      case "entries-shown":
        return this.#onAppend(process, event.entries);
      case "entries-truncated":
        return this.#onTruncate(process, event.from);
      case "recovered":
        return this.#onRecover(process, event.entries);
      case "stable-advanced":
        return this.#onDurable(process, event.to);
      case "commit-advanced":
        return this.#onCommit(process, event.to);
      case "applied":
        return this.#onAppliedUpTo(process, event.to);
      default:
    }
  }

  #onAppend(member: ProcessId, entries: readonly EntryShown[]): void {
    for (const entry of entries) {
      const id = entryId(entry);
      // A follower that catches up appends entries that were applied long ago, and may have been dropped here.
      // But a leader appends only new ones, even if it is deposed and another has applied that index.
      const isNew = this.#leaders.has(member) || entry.index > this.#applied.index || entry.term > this.#applied.term;
      if (isNew && this.kept.get(id) === undefined) this.#propose(entry);
      const holders = this.#open.get(id);
      if (holders?.includes(member) === false) this.#open.set(id, [...holders, member]);
    }
  }

  #onTruncate(member: ProcessId, from: number): void {
    for (const { id, index } of this.#heldBy(member, Infinity))
      if (index >= from) this.#open.set(id, this.#open.get(id)?.filter((other) => other !== member) ?? []);
  }

  /** A restarted member has only the entries that reached its disk. */
  #onRecover(member: ProcessId, entries: readonly EntryShown[]): void {
    this.#leaders.delete(member);
    this.#onTruncate(member, 0);
    this.#onAppend(member, entries);
    this.#onDurable(member, Infinity);
  }

  #onDurable(member: ProcessId, to: number): void {
    for (const entry of this.#heldBy(member, to))
      if (entry.stage === "proposed") this.kept.put({ ...entry, stage: "stored" });
  }

  #onCommit(member: ProcessId, to: number): void {
    const committed = this.#heldBy(member, to);
    if (committed.length === 0) return;
    for (const entry of committed) this.kept.put({ ...entry, stage: "committed" });
    const term = Math.max(...committed.map((entry) => entry.term));
    for (const id of this.#open.keys()) {
      const entry = this.kept.get(id);
      // Terms never decrease along a log, so an older term's entry cannot follow these either.
      if (entry === undefined || entry.stage === "committed" || (entry.index > to && entry.term >= term)) continue;
      this.#open.delete(id);
      this.kept.put({ ...entry, stage: "lost" });
    }
  }

  /** For the entries that the store does not report: no-ops and membership changes. */
  #onAppliedUpTo(member: ProcessId, to: number): void {
    for (const entry of this.#heldBy(member, to)) this.close(entry);
  }

  #propose(shown: EntryShown): void {
    const { term, index } = shown;
    const id = entryId(shown);
    // A deposed leader that is cut off still appends to its own log.
    const stage = term < this.#applied.term ? "lost" : "proposed";
    this.kept.put(this.#describe(shown, { id, term, index, stage }));
    if (stage === "proposed") this.#open.set(id, []);
    this.kept.limit(LOG_WINDOW, (oldest) => {
      this.#open.delete(oldest.id);
      this.#onEvict?.(oldest);
    });
  }

  /** Marks the entry as applied. */
  close(entry: Entry): void {
    const { id, term, index } = entry;
    this.#open.delete(id);
    this.kept.put({ ...entry, stage: "applied" });
    if (term > this.#applied.term || index > this.#applied.index) this.#applied = { term, index };
  }

  #heldBy(member: ProcessId, upTo: number): Entry[] {
    const found: Entry[] = [];
    for (const [id, holders] of this.#open) {
      const entry = this.kept.get(id);
      if (entry !== undefined && entry.index <= upTo && holders.includes(member)) found.push(entry);
    }
    return found;
  }
}
