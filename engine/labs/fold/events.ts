/**
 * Adds a lock's notable events, each with its cause, to the account: the summary of a run. `story/narrator` turns them
 * into sentences.
 */
import { present } from "../../base/assert.ts";
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { TraceEvent } from "../../bus/events.ts";
import type { AccountWriter } from "../../systems/contract/fold.ts";
import type { Hold, LabClientView, Overlap, ResourceView, ResourceWrite } from "../../trace/lab-view.ts";
import type { Note } from "../../trace/view.ts";

/** Why a holder still has the lock after a pause. */
export type Survival =
  /** Its lease had not run out. */
  | "in-time"
  /** A new leader had restarted the lease's TTL. */
  | "new-leader"
  /** The TTL was up, and no leader could revoke the lease. */
  | "no-quorum"
  | "no-leader"
  /** The TTL was up, and the leader had not revoked the lease yet. */
  | "overdue";

const WRITE_EVENTS = { accepted: "resource-written", stale: "update-lost", refused: "resource-refuses" } as const;

const hasTtl = ({ leases = [] }: Hold): boolean => leases.some(({ span }) => span !== null);

export class LockEvents {
  readonly #account: AccountWriter;

  constructor(account: AccountWriter) {
    this.#account = account;
  }

  /**
   * A client has begun to believe that it holds the lock.
   *
   * @param held the holds that the servers have granted so far
   */
  onBelief({ client, token, from, event, otherLock }: Hold, overlap: Overlap | undefined, held: readonly Hold[]): void {
    const when = { process: client, at: from, event };
    if (overlap !== undefined) return this.#add("lock-overlap", when, { first: overlap.first, why: overlap.why });
    if (otherLock === true) return this.#add("lock-other", when);
    const latest = held.at(-1);
    const isGranted = latest?.to === null && latest.client === client;
    if (!isGranted) return this.#add("lock-believed", when);
    const previous = held.at(-2);
    const expired = previous?.ending === "expired" && previous.client !== client ? previous.client : null;
    this.#add("lock-taken", when, { token, expired });
  }

  /**
   * The servers have ended a hold. That is notable only if the hold expired, or if its owner still relies on it.
   *
   * @param owner the holder as it was before the end
   */
  onEnd({ from, to, ending }: Hold, owner: LabClientView, believed: readonly Hold[], event: number): void {
    const believes = owner.standing === "holder";
    if (ending !== "expired" && !believes) return;
    // A lock can pass to a waiter that has crashed. That waiter never learns of the lock, and so never uses it.
    const used = believed.some((belief) => belief.client === owner.id && (belief.to ?? Infinity) > from);
    const fault = this.#account.faultOf(owner.id)?.kind ?? null;
    const figures = { ending: ending ?? null, believes: Number(believes), used: Number(used), fault };
    this.#add(
      ending === "expired" ? "lock-expired" : "lock-gone",
      { process: owner.id, at: to ?? from, event },
      figures,
    );
  }

  /** Consecutive writes to the file by one client with the same token and fate are one notable event. */
  onWrite({ writes, counter }: ResourceView): void {
    const write = writes.at(-1) as ResourceWrite;
    const previous = writes.at(-2);
    const { client, at, event, fate, token, greatest, count } = write;
    const isFile = counter === undefined;
    const isRepeat = isFile && previous?.client === client && previous.fate === fate && previous.token === token;
    const victim = writes.findLast((other) => other.fate !== "refused" && other.client !== client)?.client ?? null;
    this.#add(
      isFile ? WRITE_EVENTS[fate] : `counter-${fate}`,
      { process: client, at, event },
      { token, greatest, victim, ...count },
      isRepeat ? "log" : "both",
    );
  }

  onRead({ counter, greatest }: ResourceView): void {
    const { client, at, event, token, value } = present(counter?.reads.at(-1), "a read");
    this.#add(
      value === null ? "counter-refused" : "counter-read",
      { process: client, at, event },
      { token, greatest, value },
    );
  }

  /** @param deciding another server, if this one is a former primary that has restarted */
  onPromotion(process: ProcessId, deciding: ProcessId, at: Micros, event: number): void {
    this.#add("became-primary", { process, at, event }, deciding === process ? {} : { replacedBy: deciding });
  }

  onDemotion(process: ProcessId, at: Micros, event: number): void {
    this.#add("became-replica", { process, at, event });
  }

  onClientEvent({ process, at, id, event }: TraceEvent, { standing }: LabClientView, holder: Hold | null): void {
    const when = { process, at, event: id };
    if (event.type === "lock-believes" && !event.holds) this.#add("lock-let-go", when);
    else if (event.type === "notified") this.#add("lab-woken", when, { what: event.what }, "log");
    else if (event.type === "program-failed") this.#add("lab-failed", when, { error: event.error });
    else if (event.type === "resumed" && standing === "holder" && holder !== null && hasTtl(holder))
      this.#add("lock-kept", when, { why: this.#survivalOf(holder, at) }, "account");
  }

  #survivalOf({ client, leases = [] }: Hold, now: Micros): Survival {
    const pausedAt = (client && this.#account.faultOf(client)?.from) ?? now;
    const { leader, since, hasQuorum } = this.#account.status();
    const expiryAsOf = (time: Micros): Micros =>
      leases.findLast(({ from, expiresAt }) => from <= time && expiresAt !== null)?.expiresAt ?? Infinity;
    if (expiryAsOf(now) > now) {
      const isSavedByElection = since > pausedAt && expiryAsOf(since - 1) <= now;
      return isSavedByElection ? "new-leader" : "in-time";
    }
    if (leader !== null) return "overdue";
    return hasQuorum ? "no-leader" : "no-quorum";
  }

  #add(
    what: string,
    when: Pick<Note, "process" | "at" | "event">,
    figures: Note["figures"] = {},
    where: Parameters<AccountWriter["note"]>[1] = "both",
  ): void {
    this.#account.note({ ...when, what, figures, means: "news" }, where);
  }
}
