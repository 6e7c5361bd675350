/**
 * Who holds a lock and who believes so, without the lab's fold: the holder is the oldest entry that the servers have,
 * and a belief is a client's own `lock-believes` event.
 */
import type { Micros, ProcessId } from "../../../engine/index.ts";
import { isLock } from "../../../engine/labs/catalog.ts";
import { clientIds, type LabConfig } from "../../../engine/labs/config.ts";
import { oracleOf } from "../../../engine/labs/systems.ts";
import type { TraceEvent } from "../../../engine/bus/events.ts";
import type { Oracle } from "../../../engine/systems/contract/oracle.ts";

export class LockTruth {
  readonly believers = new Set<ProcessId>();
  readonly #lab: LabConfig;
  readonly #servers: Oracle;
  /** The client that last reported each identity. */
  readonly #owners = new Map<string, ProcessId>();

  constructor(lab: LabConfig) {
    this.#lab = lab;
    this.#servers = oracleOf(lab);
  }

  add(traced: TraceEvent): void {
    const { process, event } = traced;
    this.#servers.add(traced);
    if (process === null) return;
    if (event.type === "lock-identity" && event.identity !== null) this.#owners.set(event.identity, process);
    if (event.type === "lock-believes" && event.holds) this.believers.add(process);
    else if (["lock-believes", "crashed", "panicked"].includes(event.type)) this.believers.delete(process);
  }

  holderAt(now: Micros): ProcessId | null {
    if (!isLock(this.#lab.system)) return null;
    // ZooKeeper's sequence numbers wrap around at 32 bits.
    const [oldest] = this.#servers.queue(now).toSorted((a, b) => ((a.order ?? 0) - (b.order ?? 0)) | 0);
    const client = oldest && (this.#owners.get(oldest.identity) ?? oldest.owner);
    return clientIds(this.#lab).find((id) => id === client) ?? null;
  }

  get decidingServer(): ProcessId | undefined {
    return this.#servers.decidingServer?.();
  }

  /** When a key expires, which causes no event. */
  expiryAfter(now: Micros): Micros {
    const at = this.#servers.endsAt(now);
    return at !== null && at > now ? at : Infinity;
  }
}
