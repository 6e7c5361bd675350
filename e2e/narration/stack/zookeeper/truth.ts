import { clientName } from "../../../../engine/index.ts";
import type { TraceEvent } from "../../../../engine/sim/events.ts";
import { type TrueMember, Truth } from "../truth.ts";

/** ZooKeeper's znodes and sessions, as its servers and clients report them. The logs are read from the servers' memory. */
export class ZooKeeperTruth extends Truth {
  /** Every znode that there has been. A client writes its own id into its znode. */
  readonly znodes = new Map<string, { readonly owner: string; isDeleted: boolean }>();
  readonly sessionOwners = new Map<string, string>();
  readonly ranOut = new Set<string>();
  readonly connectedAt = new Map<string, number>();
  /** The clients whose last turn with the lock ended while they had no connection. */
  readonly stoppedOffline = new Set<string>();
  readonly heardOfExpiry = new Set<string>();
  readonly firedAt = new Map<string, number>();

  protected override storeOf(): Pick<TrueMember, "history" | "expiries"> {
    return { history: [], expiries: new Map() };
  }

  protected override add(traced: TraceEvent): void {
    super.add(traced);
    const { event, at } = traced;
    const who = clientName(String(traced.process));
    const znode = "path" in event && typeof event.path === "string" ? this.znodes.get(event.path) : undefined;
    if (event.type === "znode-created" && event.owner !== null && !znode)
      this.znodes.set(event.path, { owner: clientName(event.data), isDeleted: false });
    if (event.type === "znode-deleted" && znode) znode.isDeleted = true;
    if (event.type === "zk-connected") {
      this.sessionOwners.set(event.session, who);
      this.connectedAt.set(who, at);
    }
    if (event.type === "zk-disconnected" || event.type === "crashed") this.connectedAt.delete(who);
    if (event.type === "session-ran-out") this.ranOut.add(this.sessionOwners.get(event.session) ?? "");
    if (event.type === "zk-expired") this.heardOfExpiry.add(who);
    if (event.type === "zk-event") this.firedAt.set(who, at);
    if (event.type === "lock-believes")
      this.stoppedOffline[!event.holds && !this.connectedAt.has(who) ? "add" : "delete"](who);
  }
}
