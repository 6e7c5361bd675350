/** Notices when another client acquires a lock that was lost, and when it releases that lock. */
import type { Micros } from "../base/units.ts";
import type { TraceEvent } from "../bus/events.ts";
import { setBounded } from "../systems/etcd/external/calls.ts";
import { keyText } from "../systems/etcd/key-text.ts";
import type { Takeover } from "../verify/fault.ts";

const NAMES_MAX = 1_000;

/** A name is that of a recognised lock, or a key that went with an expired lease. Each maps to the time of its loss. */
export class Takeovers {
  readonly latest: Record<Takeover["milestone"], Micros | null> = { acquired: null, released: null };
  readonly #lost = new Map<string, Micros>();
  readonly #taken = new Map<string, Micros>();
  /** Every member applies every entry. Only the first to do so counts. */
  #appliedIndex = 0;

  /** Follows the keys, for a lock that is not recognised. Call it before `onLost` for the same event. */
  add({ event }: TraceEvent): void {
    if (event.type !== "etcd-applied" || event.index <= this.#appliedIndex) return;
    this.#appliedIndex = event.index;
    if (this.#lost.size + this.#taken.size === 0) return;
    for (const { tombstone, kv } of event.changes)
      if (tombstone) this.onReleased(keyText(kv.key));
      else this.onAcquired(keyText(kv.key));
  }

  onLost(name: string, at: Micros): void {
    this.onReleased(name);
    setBounded(this.#lost, name, at, NAMES_MAX);
  }

  onAcquired(name: string): void {
    const lostAt = this.#lost.get(name);
    if (lostAt === undefined) return;
    this.#lost.delete(name);
    setBounded(this.#taken, name, lostAt, NAMES_MAX);
    this.latest.acquired = lostAt;
  }

  onReleased(name: string): void {
    this.latest.released = this.#taken.get(name) ?? this.latest.released;
    this.#taken.delete(name);
  }
}
