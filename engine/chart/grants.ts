/** Accumulates a run's lock grants, leases, overlaps and writes. A lab's view keeps only the latest of each. */
import type { TraceEvent } from "../sim/events.ts";
import type { LeaseChange } from "../systems/contract/system.ts";
import type { Hold, HoldLease, LabView, Overlap, ResourceWrite } from "../trace/lab-view.ts";
import { type Grant, OPEN } from "./chart.ts";
import { type LaneIndex, LEASES } from "./lanes.ts";

type OpenGrant = Grant & { readonly leases: HoldLease[] };

export class Grants {
  overlaps: readonly Overlap[] = [];
  readonly writes: ResourceWrite[] = [];
  /** The ids of the events at which a client began to believe in a lock other than the lab's own. */
  readonly unjudged = new Set<number>();
  readonly #lanes: LaneIndex;
  readonly #open = new Map<string, OpenGrant>();
  readonly #closed: Grant[] = [];
  readonly #seen = new WeakSet<Hold>();

  constructor(lanes: LaneIndex) {
    this.#lanes = lanes;
  }

  get all(): Grant[] {
    return [...this.#closed, ...this.#open.values()].sort((a, b) => a.from - b.from);
  }

  addLab({ held = [], believed = [], overlaps = this.overlaps, resource }: Partial<LabView>): void {
    this.overlaps = overlaps;
    for (const hold of held) if (!this.#seen.has(hold)) this.#addHold(hold);
    for (const { event, otherLock } of believed) if (otherLock === true) this.unjudged.add(event);
    const last = this.writes.at(-1)?.event ?? 0;
    this.writes.push(...(resource?.writes.filter(({ event }) => event > last) ?? []));
  }

  addLease({ id, at }: TraceEvent, change: LeaseChange): void {
    const { name } = change;
    const known = this.#open.get(name);
    if ("left" in change) {
      const lane = this.#lanes.of(LEASES);
      const lease: OpenGrant = known ?? { lane, name, from: at, to: OPEN, began: id, leases: [], expired: false };
      lease.leases.push({ from: at, expiresAt: at + change.left, span: change.left });
      this.#open.set(name, lease);
      this.#lanes.use(lane);
    } else if (known !== undefined) {
      this.#closed.push({ ...known, to: at, expired: change.expired });
      this.#open.delete(name);
    }
  }

  #addHold(hold: Hold): void {
    const { client, identity, from, to, event, expired = false } = hold;
    const key = `${from} ${identity}`;
    const leases = this.#open.get(key)?.leases ?? [];
    const last = leases.at(-1);
    leases.push(...(hold.leases?.slice(last === undefined ? 0 : hold.leases.indexOf(last) + 1) ?? []));
    const lane = this.#lanes.of(client);
    this.#open.set(key, { lane, name: identity ?? "", from, to: to ?? OPEN, began: event, leases, expired });
    this.#seen.add(hold);
  }
}
