/** Records the number of leases over time and their extensions by new leaders, for story expectations. */
import { type Micros, SECOND } from "../../base/units.ts";
import type { TraceEvent } from "../../bus/events.ts";
import type { LeaseFacts } from "../contract/system.ts";

export class EtcdLeaseFacts implements LeaseFacts {
  readonly extended: Micros[] = [];
  #index = 0;
  /** A step function: each count holds from its time on. */
  readonly #counts: { readonly at: Micros; readonly count: number }[] = [];

  add({ at, event }: TraceEvent): void {
    if (event.type === "etcd-lease-counted" && event.by === "leader-change")
      this.extended.push(event.expiresIn - event.ttl * SECOND);
    if (event.type !== "etcd-applied" || event.index <= this.#index) return;
    this.#index = event.index;
    const change = (event.granted === null ? 0 : 1) - (event.ended === null ? 0 : 1);
    if (change !== 0) this.#counts.push({ at, count: this.countAt(at) + change });
  }

  countAt(at: Micros): number {
    return this.#counts.findLast((one) => one.at <= at)?.count ?? 0;
  }
}
