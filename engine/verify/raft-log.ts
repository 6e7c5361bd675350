/** A member's Raft log, derived from the trace. It has every entry that the member has not compacted. */
import { Tail } from "../base/tail.ts";
import type { EntryShown } from "../replica/events.ts";
import type { AnyEvent } from "../bus/events.ts";

export class TracedLog {
  /** Grows with every change, so that a reader can skip an unchanged log. */
  version = 0;
  readonly #entries = new Tail<EntryShown>(1);
  /** The last index that survives a crash. */
  #durable = 0;

  /** Earlier entries exist only in a snapshot. */
  get firstIndex(): number {
    return this.#entries.start;
  }

  get lastIndex(): number {
    return this.#entries.last;
  }

  /** A copy of the entries from this index on. */
  entries(from = this.firstIndex): EntryShown[] {
    return this.#entries.from(from);
  }

  at(index: number): EntryShown | undefined {
    return this.#entries.at(index);
  }

  copyFrom(other: TracedLog): void {
    this.#replace(other.firstIndex - 1, other.entries());
    this.#durable = other.#durable;
    this.version += 1;
  }

  add(event: AnyEvent): void {
    switch (event.type) {
      case "stable-advanced":
        this.#durable = event.to;
        return;
      case "entries-shown":
        for (const entry of event.entries) this.#entries.push(entry);
        break;
      case "entries-truncated":
        this.#truncate(event.from);
        break;
      case "crashed":
      case "panicked":
        this.#truncate(this.#durable + 1);
        break;
      case "log-compacted":
        this.#entries.forget(Math.min(event.upTo.index, this.#entries.last));
        break;
      case "recovered":
        this.#replace(event.snapshot.index, event.entries);
        break;
      case "snapshot-restored":
        this.#replace(event.snapshot.index, []);
        break;
      case "wiped":
      case "spawned":
        this.#replace(0, []);
        break;
      default:
        return;
    }
    this.version += 1;
  }

  #truncate(from: number): void {
    this.#entries.cut(from);
    this.#durable = Math.min(this.#durable, from - 1);
  }

  #replace(snapshotIndex: number, entries: readonly EntryShown[]): void {
    this.#entries.restart(snapshotIndex + 1);
    for (const entry of entries) this.#entries.push(entry);
    this.#durable = this.#entries.last;
  }
}
