/** Tracks watches: their client, member and key range, and the events delivered. */
import { type Micros, SECOND } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { TrackedMap } from "../../../trace/tracked-map.ts";
import type { WatcherEvent } from "../core/client/events.ts";
import type { EtcdEvent } from "../core/events.ts";
import { spanText } from "../core/mvcc/span.ts";
import { keyText } from "../key-text.ts";
import { type Delivered, DELIVERED_SHOWN, type WatchView } from "../view.ts";

export interface WatchesState {
  readonly watches: readonly WatchView[];
  readonly ended: readonly (readonly [string, Micros])[];
  readonly behind: readonly (readonly [string, Micros])[];
  readonly targets: readonly (readonly [string, string])[];
}

export const NO_WATCHES: WatchesState = { watches: [], ended: [], behind: [], targets: [] };

const WATCHES_SHOWN = 100;
const VISIBLE_AFTER_END: Micros = 30 * SECOND;
/** A member syncs lagging watches ten times a second, so a watch with no events after this long has caught up. */
const CAUGHT_UP_AFTER: Micros = SECOND;

export class WatchTracker {
  readonly kept: TrackedMap<string, WatchView>;
  /** The end time of each ended watch. */
  readonly #ended: Map<string, Micros>;
  /** When each unsynced watch fell behind. */
  readonly #behind: Map<string, Micros>;
  /** The range of each watch that a client library has open, by client and the library's own watch number. */
  readonly #targets: Map<string, string>;

  constructor({ watches, ended, behind, targets }: WatchesState) {
    this.#targets = new Map(targets);
    this.kept = new TrackedMap(watches);
    this.#ended = new Map(ended);
    this.#behind = new Map(behind);
  }

  /** @param revision the store's current revision */
  onCreate(member: ProcessId, at: Micros, revision: number, event: EtcdEvent & { type: "etcd-watch-created" }): void {
    const { watch: id, client, watchId, startRevision, synced } = event;
    this.#ended.delete(id);
    this.kept.putLast({
      id,
      client: client as ProcessId,
      member,
      watchId,
      target: spanText(event, keyText),
      startRevision,
      firstRevision: startRevision || revision + 1,
      since: at,
      state: synced ? "synced" : "unsynced",
      why: null,
      delivered: [],
      deliveredCount: 0,
      receivedRevision: 0,
    });
    if (!synced) this.#behind.set(id, at);
    this.kept.limit(WATCHES_SHOWN);
  }

  onDeliver(at: Micros, { watch, events }: EtcdEvent & { type: "etcd-watch-told" }): void {
    const known = this.kept.get(watch);
    if (known === undefined) return;
    this.#behind.delete(watch);
    const fresh = events.slice(-DELIVERED_SHOWN).map(
      ({ type, key, revision }): Delivered => ({
        type: type === "PUT" ? "put" : "delete",
        key: keyText(key),
        revision,
        at,
      }),
    );
    this.kept.put({
      ...known,
      state: known.state === "slow" ? "slow" : "synced",
      delivered: [...known.delivered, ...fresh].slice(-DELIVERED_SHOWN),
      deliveredCount: known.deliveredCount + events.length,
    });
  }

  /** An event that a member has sent may never arrive, so the client's side is tracked too. */
  onClientEvent(client: ProcessId, event: WatcherEvent & { type: "watch-opened" | "watch-delivered" }): void {
    const key = `${client} ${event.watch}`;
    if (event.type === "watch-opened") {
      this.#targets.delete(key);
      this.#targets.set(key, spanText(event, keyText));
      const [oldest = key] = this.#targets.keys();
      if (this.#targets.size > WATCHES_SHOWN) this.#targets.delete(oldest);
      return;
    }
    const target = this.#targets.get(key);
    const watch = this.kept.all().findLast((one) => one.client === client && one.target === target);
    if (watch !== undefined) this.kept.put({ ...watch, receivedRevision: event.revision });
  }

  onSlowChange(at: Micros, { watch, slow }: EtcdEvent & { type: "etcd-watch-slowed" }): void {
    const known = this.kept.get(watch);
    if (known === undefined || known.state === "cancelled") return;
    // Once the stream has room again, the watch catches up on what it missed.
    if (slow) this.kept.put({ ...known, state: "slow" });
    else this.#fallBehind(known, at);
  }

  /** After a member restores a snapshot, its watches must catch up, except those that start at a future revision. */
  onRestore(member: ProcessId, revision: number, at: Micros): void {
    for (const watch of this.kept.all()) {
      const next = Math.max(watch.startRevision, (watch.delivered.at(-1)?.revision ?? 0) + 1);
      if (watch.member === member && watch.state === "synced" && next <= revision) this.#fallBehind(watch, at);
    }
  }

  #fallBehind(watch: WatchView, at: Micros): void {
    this.#behind.set(watch.id, at);
    this.kept.put({ ...watch, state: "unsynced" });
  }

  onEnd(id: string, why: string | null, at: Micros): void {
    const known = this.kept.get(id);
    if (known === undefined || known.state === "cancelled") return;
    this.#ended.set(id, at);
    this.kept.put({ ...known, state: "cancelled", why });
  }

  /** Watches are kept in memory, so a member's crash ends them. */
  onMemberDown(member: ProcessId, at: Micros): void {
    for (const watch of this.kept.all()) if (watch.member === member) this.onEnd(watch.id, null, at);
  }

  settle(at: Micros): void {
    for (const [id, since] of this.#ended) {
      if (since + VISIBLE_AFTER_END > at) break;
      this.#ended.delete(id);
      this.kept.remove(id);
    }
    for (const [id, since] of this.#behind) {
      if (since + CAUGHT_UP_AFTER > at) continue;
      this.#behind.delete(id);
      const watch = this.kept.get(id);
      if (watch?.state === "unsynced") this.kept.put({ ...watch, state: "synced" });
    }
  }

  state(): WatchesState {
    return {
      watches: this.kept.all(),
      ended: [...this.#ended],
      behind: [...this.#behind],
      targets: [...this.#targets],
    };
  }
}
