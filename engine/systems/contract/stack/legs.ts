/** Keeps the legs of the latest chains, and follows each leg's message through the network. */
import type { Micros } from "../../../base/units.ts";
import type { MessageId, ProcessId } from "../../../bus/command.ts";
import type { SimulatorEvent, TraceEvent } from "../../../bus/events.ts";
import { BEAT, isBeat, type Leg, type LegKind } from "../../../trace/leg.ts";
import { TrackedMap } from "../../../trace/tracked-map.ts";

/** A `sent` event with its sender and time. The trace reuses its envelope, so that cannot be kept. */
export interface Sending {
  readonly at: Micros;
  readonly from: ProcessId;
  readonly sent: SimulatorEvent & { readonly type: "sent" };
}

export interface LegsState {
  readonly legs: readonly Leg[];
  readonly flying: readonly (readonly [MessageId, readonly number[]])[];
  readonly count: number;
}

export const NO_LEGS: LegsState = { legs: [], flying: [], count: 0 };

/** What a leg gets from its chain. */
export type LegLabel = Pick<Leg, "chain" | "cause" | "entry" | "text">;

/** A chain drops further messages. Only a herd of watchers, or copies that are sent again and again, are so many. */
const LEGS_PER_CHAIN = 96;

/** A crash that comes later than this after a cut is another event. */
const STRANDED_WITHIN: Micros = 200_000;

export class LegTracker {
  readonly kept: TrackedMap<number, Leg>;
  readonly #byChain = new Map<number, number[]>();
  /** The legs that travel in each message. One message can carry the entries of several chains. */
  readonly #flying: Map<MessageId, readonly number[]>;
  #count: number;

  constructor({ legs, flying, count }: LegsState) {
    this.kept = new TrackedMap(legs);
    this.#flying = new Map(flying);
    this.#count = count;
    for (const leg of legs) this.#index(leg);
  }

  state(): LegsState {
    return { legs: this.kept.all(), flying: [...this.#flying], count: this.#count };
  }

  get nextId(): number {
    return this.#count + 1;
  }

  send(kind: LegKind, { at, from, sent }: Sending, label: LegLabel): void {
    const { message, to, arrivesAt: end, lost } = sent;
    const leg = { ...label, kind, from, to, start: at, end };
    if (end === null) this.#add({ ...leg, stop: { why: "held", at } }, message);
    else if (lost === null) this.#add(leg, message);
    else this.#add({ ...leg, stop: { why: "lost", at: Math.floor((at + end) / 2) } });
  }

  beat(kind: LegKind, at: Micros, member: ProcessId, label: LegLabel): void {
    this.#add({ ...label, kind, from: member, to: member, start: at, end: at + BEAT });
  }

  /** A request's legs begin before it has an entry. */
  setEntry(chain: number, entry: string): void {
    for (const leg of this.#legsWith(this.#byChain.get(chain))) this.kept.put({ ...leg, entry });
  }

  remove(chain: number): void {
    for (const id of this.#byChain.get(chain) ?? []) this.kept.remove(id);
    this.#byChain.delete(chain);
    for (const [message, ids] of this.#flying) if (this.#legsWith(ids).length === 0) this.#flying.delete(message);
  }

  /** The legs that travel in a message. */
  carriedBy(message: MessageId): Leg[] {
    return this.#legsWith(this.#flying.get(message));
  }

  onNetworkEvent({ at, process, event }: TraceEvent): void {
    if (event.type === "crashed") return this.#onCrash(process, at);
    if (this.#flying.size === 0) return;
    switch (event.type) {
      case "delivered":
        return this.#onDeliver(event.message, at);
      case "lost":
        this.#stop(event.message, "lost", at);
        return void this.#flying.delete(event.message);
      case "held":
      case "stalled":
        return this.#stop(event.message, "held", at);
      case "buffered":
        return this.#stop(event.message, "waiting", at);
      case "released":
        return this.#onRelease(event.message, at, event.arrivesAt);
      default:
    }
  }

  #onCrash(server: ProcessId | null, at: Micros): void {
    const isStranded = ({ from, start, stop }: Leg): boolean =>
      from === server && stop !== undefined && start < stop.at && stop.at <= at && at - stop.at <= STRANDED_WITHIN;
    for (const ids of this.#byChain.values()) {
      const copies = this.#legsWith(ids).filter(({ kind }) => kind === "copy");
      if (copies.every(isStranded)) for (const leg of copies) this.kept.put({ ...leg, strandedAt: at });
    }
  }

  #onDeliver(message: MessageId, at: Micros): void {
    for (const { stop, ...leg } of this.carriedBy(message))
      if (stop !== undefined) this.kept.put({ ...leg, takenAt: at });
    this.#flying.delete(message);
  }

  #stop(message: MessageId, why: NonNullable<Leg["stop"]>["why"], at: Micros): void {
    for (const leg of this.carriedBy(message)) this.kept.put({ ...leg, stop: { why, at: leg.stop?.at ?? at } });
  }

  /** Backdates the start, as `Flights` does, so that the leg continues from where it stopped. */
  #onRelease(message: MessageId, at: Micros, end: Micros): void {
    for (const { stop, ...leg } of this.carriedBy(message)) {
      const done = leg.end === null || stop === undefined ? 0 : (stop.at - leg.start) / (leg.end - leg.start);
      const elapsed = done < 1 ? Math.floor((done / (1 - done)) * (end - at)) : 0;
      this.kept.put({ ...leg, start: at - elapsed, end });
    }
  }

  #add(given: Omit<Leg, "id">, message?: MessageId): void {
    if ((this.#byChain.get(given.chain)?.length ?? 0) >= LEGS_PER_CHAIN && !isBeat(given)) return;
    this.#count += 1;
    const leg = { id: this.#count, ...given };
    this.kept.put(leg);
    this.#index(leg);
    if (message !== undefined) this.#flying.set(message, [...(this.#flying.get(message) ?? []), leg.id]);
  }

  #index({ id, chain }: Leg): void {
    const ids = this.#byChain.get(chain);
    if (ids === undefined) this.#byChain.set(chain, [id]);
    else ids.push(id);
  }

  #legsWith(ids: readonly number[] = []): Leg[] {
    return ids.flatMap((id) => this.kept.get(id) ?? []);
  }
}
