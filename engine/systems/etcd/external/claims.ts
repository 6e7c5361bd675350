/** Tracks external clients' claims on locks: who waits, who holds, and who has lost a lock without releasing it. */
import type { Micros } from "../../../base/units.ts";
import type { Bytes } from "../core/api/bytes.ts";
import type { LeaseId } from "../core/api/ids.ts";
import { contains } from "../core/mvcc/span.ts";
import { keyText } from "../key-text.ts";
import { byCreation, type OwnedKey, type OwnershipChange, type OwnershipEnding } from "../ownership.ts";
import { type ClientId, remember } from "./calls.ts";
import type { Intent } from "./intent.ts";

export interface ExternalClaim {
  readonly id: string;
  readonly client: ClientId;
  readonly name: string;
  readonly lock: string;
  readonly key: Bytes;
  readonly lease: LeaseId;
  readonly created: number;
  /**
   * `holds`: the claim is first in the queue, and its client has had a response since. `lost`: its key is gone, and its
   * client has not released it.
   */
  readonly state: "waits" | "holds" | "lost" | "over";
  /** The revision from which the client can know its place in the queue. */
  readonly movedAt: number;
  readonly isStuck: boolean;
  readonly ending: OwnershipEnding | null;
  readonly askedAt: Micros;
  readonly heldAt: Micros | null;
  readonly goneAt: Micros | null;
  readonly overAt: Micros | null;
}

export interface LockEvent {
  /**
   * `write`: the client changed `key` after losing the lock. `let-go`: it tried to release or reacquire a lost lock.
   */
  readonly type: "waits" | "acquired" | OwnershipEnding | "stuck" | "write" | "let-go" | "changed";
  readonly at: Micros;
  readonly claim: ExternalClaim;
  /** The name of the client that caused it. */
  readonly by?: string | undefined;
  readonly key?: string;
}

export interface ClaimsState {
  /** By key. */
  readonly live: Map<Bytes, ExternalClaim>;
  /** By id. */
  readonly lost: Map<string, ExternalClaim>;
  readonly prefixes: Map<Bytes, true>;
}

export class Claims {
  readonly #state: ClaimsState;
  readonly #nameOf: (client: ClientId) => string;
  readonly #listener: (event: LockEvent) => void;
  /** The live claims of each lock, oldest first. */
  readonly #queues = new Map<string, Bytes[]>();
  /** The keys that are first in their queue and do not hold the lock yet. */
  readonly #heads = new Set<Bytes>();

  constructor(nameOf: (client: ClientId) => string, listener: (event: LockEvent) => void, state?: ClaimsState) {
    this.#state = copyOf(state);
    this.#nameOf = nameOf;
    this.#listener = listener;
    for (const claim of this.#state.live.values()) this.#enqueue(claim);
  }

  get all(): ExternalClaim[] {
    return [...this.#state.live.values(), ...this.#state.lost.values()];
  }

  at(key: Bytes): ExternalClaim | undefined {
    return this.#state.live.get(key);
  }

  /** Whether the claim is first in its queue and only the response to the client is missing. */
  isGranted({ id, key }: ExternalClaim): boolean {
    return this.#heads.has(key) && this.at(key)?.id === id;
  }

  /** From now on the leased keys under the prefix are one lock's queue. */
  learnQueue(prefix: Bytes, keys: ReadonlyMap<Bytes, OwnedKey<ClientId>>, at: Micros): void {
    const isNew = !this.#state.prefixes.has(prefix);
    remember(this.#state.prefixes, prefix, true);
    if (!isNew) return;
    for (const [key, owned] of [...keys].filter(([key]) => key.startsWith(prefix))) {
      const [lock, claim] = [this.#queueOf(key), this.at(key)];
      if (lock === null || lock === claim?.lock) continue;
      if (claim === undefined) this.#add(key, owned, lock, at);
      else this.#move(claim, lock, at);
    }
  }

  /** @param isAcquire whether the request put this key only because it did not exist */
  changed(
    { key, after, ending, by }: OwnershipChange<ClientId>,
    revision: number,
    isAcquire: boolean,
    at: Micros,
  ): void {
    const claim = this.at(key);
    const byName = by === null ? undefined : this.#nameOf(by);
    if (claim !== undefined && ending !== null) this.#end(claim, ending, byName, revision, at);
    if (after === null) return;
    if (claim === undefined || ending !== null) {
      const lock = claim?.lock ?? this.#queueOf(key) ?? (isAcquire ? keyText(key) : null);
      if (lock !== null) this.#add(key, after, lock, at);
    } else if (after.lease !== claim.lease) {
      const { lease, isStuck } = after;
      this.#update(isStuck ? "stuck" : "changed", { ...claim, lease, isStuck }, at, byName);
    }
  }

  wrote(client: ClientId, keys: readonly Bytes[], at: Micros): void {
    for (const claim of this.#state.lost.values())
      if (claim.client === client && claim.heldAt !== null)
        for (const key of keys) this.#listener({ type: "write", at, claim, key: keyText(key) });
  }

  /** The client received a response as of this revision. */
  answered(client: ClientId, revision: number, intents: readonly Intent[], at: Micros): void {
    if (intents.length > 0) this.#letGo(client, (claim) => intents.some((intent) => givesUp(intent, claim)), at);
    for (const key of this.#heads) {
      const claim = this.at(key);
      if (claim?.client !== client || claim.movedAt > revision) continue;
      this.#heads.delete(key);
      this.#update("acquired", { ...claim, state: "holds", heldAt: at }, at);
    }
  }

  state(): ClaimsState {
    return copyOf(this.#state);
  }

  /** Only a key's own directory counts, so that listing all keys by age does not turn them into one queue. */
  #queueOf(key: Bytes): string | null {
    for (let length = Math.max(1, key.lastIndexOf("/")); length <= Math.min(key.length, PREFIX_MAX); length += 1)
      if (this.#state.prefixes.has(key.slice(0, length))) return keyText(key.slice(0, length).replace(/\/$/, ""));
    return null;
  }

  #add(
    key: Bytes,
    { owner: client, lease, created, modified, isStuck }: OwnedKey<ClientId>,
    lock: string,
    at: Micros,
  ): void {
    if (client === null) return;
    this.#letGo(client, (lost) => lost.lock === lock, at);
    const names = { id: `${modified} ${keyText(key)}`, client, name: this.#nameOf(client), lock, key };
    const times = { askedAt: at, heldAt: null, goneAt: null, overAt: null };
    const claim: ExternalClaim = {
      ...names,
      lease,
      created,
      state: "waits",
      movedAt: modified,
      isStuck,
      ending: null,
      ...times,
    };
    this.#update("waits", claim, at);
    this.#enqueue(claim);
  }

  /** The key looked like a lock of its own until its prefix was read. */
  #move(claim: ExternalClaim, lock: string, at: Micros): void {
    this.#dequeue(claim);
    this.#state.live.set(claim.key, { ...claim, lock });
    this.#enqueue({ ...claim, lock });
    for (const [place, key] of (this.#queues.get(lock) ?? []).entries()) {
      const one = this.at(key) as ExternalClaim;
      this.#update("changed", place === 0 ? one : { ...one, state: "waits", heldAt: null }, at);
    }
  }

  #end(claim: ExternalClaim, ending: OwnershipEnding, by: string | undefined, revision: number, at: Micros): void {
    const { live, lost } = this.#state;
    const wasFirst = this.#queues.get(claim.lock)?.[0] === claim.key;
    this.#dequeue(claim);
    live.delete(claim.key);
    const next = wasFirst ? this.at(this.#queues.get(claim.lock)?.[0] ?? "") : undefined;
    if (next !== undefined) live.set(next.key, { ...next, movedAt: revision });
    const isLost = ending !== "released";
    const ended: ExternalClaim = {
      ...claim,
      state: isLost ? "lost" : "over",
      ending,
      goneAt: at,
      overAt: isLost ? null : at,
    };
    if (isLost) remember(lost, claim.id, ended);
    this.#listener({ type: ending, at, claim: ended, by });
  }

  #letGo(client: ClientId, isMeant: (claim: ExternalClaim) => boolean, at: Micros): void {
    for (const claim of this.#state.lost.values()) {
      if (claim.client !== client || !isMeant(claim)) continue;
      this.#state.lost.delete(claim.id);
      this.#listener({ type: "let-go", at, claim: { ...claim, state: "over", overAt: at } });
    }
  }

  #update(type: LockEvent["type"], claim: ExternalClaim, at: Micros, by?: string): void {
    this.#state.live.set(claim.key, claim);
    this.#listener({ type, at, claim, by });
  }

  #enqueue(claim: ExternalClaim): void {
    const queue = this.#queues.get(claim.lock) ?? [];
    const place = queue.findLastIndex((key) => byCreation(this.at(key) as ExternalClaim, claim) <= 0) + 1;
    this.#setQueue(claim.lock, queue.toSpliced(place, 0, claim.key));
  }

  #dequeue({ lock, key }: ExternalClaim): void {
    this.#setQueue(lock, this.#queues.get(lock)?.filter((other) => other !== key) ?? []);
  }

  #setQueue(lock: string, queue: Bytes[]): void {
    const [head] = queue;
    this.#heads.delete(this.#queues.get(lock)?.[0] ?? "");
    if (head === undefined) return void this.#queues.delete(lock);
    this.#queues.set(lock, queue);
    if (this.at(head)?.state === "waits") this.#heads.add(head);
  }
}

/** Bounds the search for a key's prefix. */
const PREFIX_MAX = 4_096;

function givesUp(intent: Intent, { key, lease }: ExternalClaim): boolean {
  if (intent.is === "delete") return contains(intent.span, key);
  return intent.is === "revoke" ? intent.lease === lease : intent.is === "acquire" && intent.key === key;
}

function copyOf(state: ClaimsState | undefined): ClaimsState {
  return { live: new Map(state?.live), lost: new Map(state?.lost), prefixes: new Map(state?.prefixes) };
}
