/** Which real program has which lock: from the keys that the members applied, and the signs in what it asked. */
import type { Micros } from "../../../base/units.ts";
import type { Bytes } from "../../../etcd/api/bytes.ts";
import { leaseHex, type LeaseId } from "../../../etcd/api/ids.ts";
import type { EtcdEvent } from "../../../etcd/events.ts";
import type { Change } from "../../../etcd/mvcc/history.ts";
import type { ProcessId } from "../../../sim/command.ts";
import { Kept } from "../../../trace/kept.ts";
import { keyText } from "../fold/text.ts";
import type { Sign } from "./signs.ts";
import type { ClaimView, ProgramView } from "./view.ts";

type Owner = Pick<ClaimView, "client" | "name">;

/** A key on a program's lease. It is in the view once it is known to be a lock. */
interface Leased extends Owner {
  readonly id: string;
  readonly key: Bytes;
  readonly lease: LeaseId;
  readonly at: Micros;
  /** From this revision on its program can know where it stands in line. */
  readonly movedAt: number;
  readonly isLetGo: boolean;
}

interface Facts {
  /** In the order in which they were made. */
  readonly leased: Map<Bytes, Leased>;
  readonly lost: Map<string, Leased>;
  readonly owners: Map<LeaseId, Owner>;
  readonly counts: Map<LeaseId, ClaimView["counts"]>;
  readonly guards: Map<Bytes, true>;
  readonly queues: Map<Bytes, true>;
}

export interface ClaimsState extends Facts {
  readonly claims: readonly ClaimView[];
}

/** Of each kind of fact the oldest is forgotten beyond so many. */
const FACTS_KEPT = 300;
const OVER_SHOWN = 100;
const COUNTS_SHOWN = 60;

export class Claims {
  readonly kept: Kept<string, ClaimView>;
  readonly #facts: Facts;
  readonly #onChange: (claim: ClaimView) => void;

  constructor(onChange: (claim: ClaimView) => void, state?: ClaimsState) {
    this.kept = new Kept(state?.claims);
    this.#facts = copyOf(state);
    this.#onChange = onChange;
  }

  sign({ id: client, name }: ProgramView, sign: Sign, at: Micros): void {
    const facts = this.#facts;
    switch (sign.is) {
      case "uses":
        return remember(facts.owners, sign.lease, { client, name });
      case "guards":
        return remember(facts.guards, sign.key, true);
      case "queues":
        remember(facts.queues, sign.key, true);
        return facts.leased.forEach((one) => one.key.startsWith(sign.key) && this.#show(one));
      case "deletes":
        return this.#letGo((one) => one.client === client && one.key === sign.key, at);
      case "revokes":
        return this.#letGo((one) => one.client === client && one.lease === sign.lease, at);
    }
  }

  /** It has no connection any more. */
  left(client: ProcessId, at: Micros): void {
    this.#endLost((one) => one.client === client, at);
  }

  changed({ tombstone, kv: { key, lease }, main }: Change, at: Micros, mayMiss: (claim: ClaimView) => boolean): void {
    const { leased, owners } = this.#facts;
    const before = leased.get(key);
    if (before !== undefined) {
      if (!tombstone && before.lease === lease) return;
      this.#gone(before, main, at, mayMiss);
    }
    const owner = owners.get(lease);
    if (tombstone || owner === undefined) return;
    if (leased.size >= FACTS_KEPT) leased.delete([...leased.values()].find(({ id }) => !this.kept.get(id))?.key ?? "");
    if (leased.size >= FACTS_KEPT) return;
    const one = { ...owner, id: `${main} ${keyText(key)}`, key, lease, at, movedAt: main, isLetGo: false };
    leased.set(key, one);
    this.#show(one);
  }

  /** The program was answered as of this revision. */
  answered(client: ProcessId, revision: number, at: Micros): void {
    const taken = new Set<string>();
    for (const { id, movedAt } of this.#facts.leased.values()) {
      const claim = this.kept.get(id);
      if (claim === undefined || taken.has(claim.lock)) continue;
      taken.add(claim.lock);
      if (claim.client === client && claim.state === "waits" && movedAt <= revision)
        this.#put({ ...claim, state: "holds", heldAt: at });
    }
  }

  counted({ lease, expiresIn, by }: EtcdEvent & { type: "etcd-lease-counted" }, at: Micros): void {
    const count = { at, left: expiresIn, renewed: by === "keep-alive" };
    const counts = [...(this.#facts.counts.get(lease) ?? []), count].slice(-COUNTS_SHOWN);
    remember(this.#facts.counts, lease, counts);
    for (const one of this.#facts.leased.values()) {
      const claim = one.lease === lease ? this.kept.get(one.id) : undefined;
      if (claim !== undefined) this.kept.put({ ...claim, counts });
    }
  }

  state(): ClaimsState {
    return { ...copyOf(this.#facts), claims: this.kept.all() };
  }

  #show({ id, client, name, key, lease, at }: Leased): void {
    const { queues, guards, counts } = this.#facts;
    // A key's own folder, so that one who lists everything by age makes no line of it.
    const folder = key.slice(0, key.lastIndexOf("/") + 1);
    const queue = [...queues.keys()].find((prefix) => key.startsWith(prefix) && prefix.length >= folder.length - 1);
    if (queue === undefined && !guards.has(key)) return;
    const lock = keyText(queue?.replace(/\/$/, "") ?? key);
    if (this.kept.get(id)?.lock === lock) return;
    const times = { askedAt: at, heldAt: null, goneAt: null, overAt: null, counts: counts.get(lease) ?? [] };
    this.kept.put({ id, client, name, lock, lease: leaseHex(lease), state: "waits", ...times });
  }

  #gone(one: Leased, revision: number, at: Micros, mayMiss: (claim: ClaimView) => boolean): void {
    const { leased, lost } = this.#facts;
    leased.delete(one.key);
    const claim = this.kept.get(one.id);
    if (claim === undefined) return;
    for (const other of leased.values())
      if (this.kept.get(other.id)?.lock === claim.lock) leased.set(other.key, { ...other, movedAt: revision });
    if (one.isLetGo || !mayMiss(claim) || lost.size >= FACTS_KEPT)
      return this.#put({ ...claim, state: "over", goneAt: at, overAt: at });
    lost.set(one.id, one);
    this.#put({ ...claim, state: "lost", goneAt: at });
  }

  #letGo(isMeant: (one: Leased) => boolean, at: Micros): void {
    const { leased } = this.#facts;
    for (const one of leased.values()) if (isMeant(one)) leased.set(one.key, { ...one, isLetGo: true });
    this.#endLost(isMeant, at);
  }

  #endLost(isMeant: (one: Leased) => boolean, at: Micros): void {
    for (const { id } of [...this.#facts.lost.values()].filter(isMeant)) {
      this.#facts.lost.delete(id);
      const claim = this.kept.get(id);
      if (claim !== undefined) this.#put({ ...claim, state: "over", overAt: at });
    }
  }

  #put(claim: ClaimView): void {
    this.kept.put(claim);
    this.#onChange(claim);
    const over = this.kept.all().filter(({ state }) => state === "over");
    for (const { id } of over.slice(0, -OVER_SHOWN)) this.kept.remove(id);
  }
}

function remember<Key, Value>(map: Map<Key, Value>, key: Key, value: Value): void {
  map.delete(key);
  map.set(key, value);
  if (map.size > FACTS_KEPT) map.delete(map.keys().next().value as Key);
}

function copyOf(facts: Facts | undefined): Facts {
  return {
    leased: new Map(facts?.leased),
    lost: new Map(facts?.lost),
    owners: new Map(facts?.owners),
    counts: new Map(facts?.counts),
    guards: new Map(facts?.guards),
    queues: new Map(facts?.queues),
  };
}
