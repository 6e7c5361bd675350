import { clientName } from "../../../../../engine/index.ts";
import type { EntryShown } from "../../../../../engine/replica/events.ts";
import type { TraceEvent } from "../../../../../engine/bus/events.ts";
import { type TrueMember, Truth } from "../truth.ts";

/** What applying one entry did, on the first server that applied it. */
export interface Effects {
  readonly at: number;
  readonly created: readonly string[];
  readonly deleted: readonly string[];
  /** The clients that any server has sent a watch event for it. */
  readonly woken: Set<string>;
}

/** ZooKeeper's znodes and sessions, as its servers and clients report them. The logs are read from the servers' memory. */
export class ZooKeeperTruth extends Truth {
  /** Every znode that there has been. A client writes its own id into its znode. */
  readonly znodes = new Map<
    string,
    { readonly owner: string; readonly session: string; readonly createdAt: number; deletedAt?: number }
  >();
  readonly sessionOwners = new Map<string, string>();
  /** The sessions that a leader has found to be expired. */
  readonly ranOut = new Set<string>();
  readonly connectedAt = new Map<string, number>();
  /** The clients whose present attempt ended while they had no connection, or that have heard of an expiry in it. */
  readonly stoppedOffline = new Set<string>();
  readonly heardOfExpiry = new Set<string>();
  /** By log index. */
  readonly effects = new Map<number, Effects>();
  /** A server reports these just before the entry that caused them. */
  #pending: TraceEvent["event"][] = [];

  /** Whether the session in which the client made its present znode has run out. */
  override hasExpired(who: string): boolean {
    return this.ranOut.has(this.znodes.get(this.identities.get(who) ?? "")?.session ?? "");
  }

  /** Whether the last znode that a session has made is from one of its client's earlier attempts. */
  isOldSession(session: string): boolean {
    const { owner = "", createdAt } = [...this.znodes.values()].findLast((znode) => znode.session === session) ?? {};
    return createdAt !== undefined && !this.isOfAttempt(owner, createdAt);
  }

  override hasHad(path: string): boolean {
    return this.znodes.has(path);
  }

  /** The label has a znode or a session. A request for a new znode or session names neither. */
  override clientOf({ label }: EntryShown): string | undefined {
    const [, operand = ""] = label.split(" ");
    return this.znodes.get(operand)?.owner ?? this.sessionOwners.get(operand);
  }

  protected override storeOf(): Pick<TrueMember, "history" | "expiries"> {
    return { history: [], expiries: new Map() };
  }

  protected override onAttempt(who: string): void {
    super.onAttempt(who);
    this.stoppedOffline.delete(who);
    this.heardOfExpiry.delete(who);
  }

  protected override add(traced: TraceEvent): void {
    super.add(traced);
    this.#addEffect(traced);
    const { event, at } = traced;
    const who = clientName(String(traced.process));
    if (event.type === "zk-client-connected") this.sessionOwners.set(event.session, clientName(event.client));
    if (event.type === "zk-connected") this.connectedAt.set(who, at);
    if (event.type === "zk-disconnected" || event.type === "crashed") this.connectedAt.delete(who);
    if (event.type === "session-ran-out") this.ranOut.add(event.session);
    if (event.type === "zk-expired") this.heardOfExpiry.add(who);
    if (event.type === "lock-believes")
      this.stoppedOffline[!event.holds && !this.connectedAt.has(who) ? "add" : "delete"](who);
  }

  #addEffect({ event, at }: TraceEvent): void {
    if (event.type === "znode-created" && event.owner !== null && !this.znodes.has(event.path))
      this.znodes.set(event.path, { owner: clientName(event.data), session: event.owner, createdAt: at });
    const deleted = event.type === "znode-deleted" ? this.znodes.get(event.path) : undefined;
    if (deleted !== undefined) deleted.deletedAt ??= at;
    if (["znode-created", "znode-deleted", "watch-fired"].includes(event.type)) this.#pending.push(event);
    if (event.type === "zk-request-answered")
      this.#pending = this.#pending.filter(({ type }) => type !== "watch-fired" || event.xid >= 0);
    if (event.type !== "command-applied") return;
    const events = this.#pending.splice(0);
    const paths = (type: string): string[] =>
      events.flatMap((one) => (one.type === type && "path" in one ? one.path : []));
    const effects = this.effects.get(event.index) ?? {
      at,
      created: paths("znode-created"),
      deleted: paths("znode-deleted"),
      woken: new Set(),
    };
    for (const one of events) if (one.type === "watch-fired") effects.woken.add(clientName(one.client));
    this.effects.set(event.index, effects);
  }
}
