/**
 * A single-key lock has no queue in the store. A client waits for it while it watches the key after a refused attempt.
 */
import type { Micros } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { Bytes } from "../core/api/bytes.ts";
import { NO_LEASE } from "../core/api/ids.ts";
import { contains, type MvccKeyRange } from "../core/mvcc/span.ts";
import { keyText } from "../key-text.ts";
import { type ClientId, setBounded } from "./calls.ts";
import type { ExternalClaim, LockEvent } from "./claims.ts";

interface Watch extends MvccKeyRange {
  readonly client: ClientId;
  readonly member: ProcessId;
}

export interface WaitersState {
  readonly watches: Map<string, Watch>;
  /** Refused attempts, by claim id. The state is `finished` while no watch covers the key. */
  readonly refused: Map<string, ExternalClaim>;
}

export class Waiters {
  readonly #state: WaitersState;
  readonly #listener: (event: LockEvent) => void;

  constructor(listener: (event: LockEvent) => void, state?: WaitersState) {
    this.#state = copyOf(state);
    this.#listener = listener;
  }

  get all(): ExternalClaim[] {
    return [...this.#state.refused.values()].filter(({ state }) => state === "waits");
  }

  onAcquireRefused(client: ClientId, name: string, key: Bytes, at: Micros): void {
    const [id, lock] = [idOf(client, key), keyText(key)];
    if (this.#state.refused.has(id)) return;
    const fields = { lease: NO_LEASE, created: 0, positionRevision: 0, isStuck: false, ending: null };
    const times = { askedAt: at, heldAt: null, goneAt: null, finishedAt: null };
    const claim: ExternalClaim = { id, client, name, lock, key, state: "finished", ...fields, ...times };
    setBounded(this.#state.refused, id, claim);
    this.#review(claim, at);
  }

  onAcquire(client: ClientId, key: Bytes, at: Micros): void {
    const claim = this.#state.refused.get(idOf(client, key));
    if (claim !== undefined) this.#forget(claim, at);
  }

  onWatchCreated(id: string, watch: Watch, at: Micros): void {
    this.#state.watches.set(id, watch);
    this.#reviewAll(watch, at);
  }

  onWatchEnded(id: string, at: Micros): void {
    const watch = this.#state.watches.get(id);
    this.#state.watches.delete(id);
    if (watch !== undefined) this.#reviewAll(watch, at);
  }

  /** A member that crashes emits no event for its watches. */
  endWatches(isMeant: (watch: Watch) => boolean, at: Micros): void {
    for (const [id, watch] of this.#state.watches) if (isMeant(watch)) this.onWatchEnded(id, at);
  }

  state(): WaitersState {
    return copyOf(this.#state);
  }

  #reviewAll(watch: Watch, at: Micros): void {
    for (const claim of this.#state.refused.values())
      if (claim.client === watch.client && contains(watch, claim.key)) this.#review(claim, at);
  }

  #review(claim: ExternalClaim, at: Micros): void {
    const waits = [...this.#state.watches.values()].some(
      (one) => one.client === claim.client && contains(one, claim.key),
    );
    if (waits === (claim.state === "waits")) return;
    const changed: ExternalClaim = { ...claim, state: waits ? "waits" : "finished", finishedAt: waits ? null : at };
    this.#state.refused.set(claim.id, changed);
    this.#listener({ type: waits ? "waits" : "changed", at, claim: changed });
  }

  #forget(claim: ExternalClaim, at: Micros): void {
    this.#state.refused.delete(claim.id);
    if (claim.state === "waits")
      this.#listener({ type: "changed", at, claim: { ...claim, state: "finished", finishedAt: at } });
  }
}

function idOf(client: ClientId, key: Bytes): string {
  return `${client} ${keyText(key)}`;
}

function copyOf(state: WaitersState | undefined): WaitersState {
  return { watches: new Map(state?.watches), refused: new Map(state?.refused) };
}
