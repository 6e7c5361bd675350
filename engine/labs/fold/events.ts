/** Adds a lock's notable events to the account, each with its cause. `story/narrator` words them. */
import { present } from "../../base/assert.ts";
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../sim/command.ts";
import type { TraceEvent } from "../../sim/events.ts";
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

export class LockEvents {
  readonly #account: AccountWriter;

  constructor(account: AccountWriter) {
    this.#account = account;
  }

  /** @param held the holds so far, of which the last may be the one that the belief rests on */
  onBelief({ client, token, from, event, otherLock }: Hold, overlap: Overlap | undefined, held: readonly Hold[]): void {
    const [before, hold] = [held.at(-2), held.at(-1)];
    const when = { process: client, at: from, event };
    if (overlap !== undefined) return this.#add("lock-overlap", when, { first: overlap.first, why: overlap.why });
    if (otherLock === true) return this.#add("lock-other", when);
    if (hold?.to !== null || hold.client !== client) return this.#add("lock-believed", when);
    const expired = before?.ending === "expired" && before.client !== client ? before.client : null;
    this.#add("lock-taken", when, { token, expired });
  }

  /** @param owner the holder as it was before the end */
  onEnd({ from, to, ending }: Hold, owner: LabClientView, believed: readonly Hold[], event: number): void {
    const believes = owner.standing === "holder";
    if (ending !== "expired" && !believes) return;
    // A lock can pass to a waiter that has crashed, and never learns of it.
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
    const [last, write] = [writes.at(-2), writes.at(-1) as ResourceWrite];
    const { client, at, event, fate, token, greatest, count } = write;
    const isRepeat = counter === undefined && last?.client === client && last.fate === fate && last.token === token;
    const victim = writes.findLast((other) => other.fate !== "refused" && other.client !== client)?.client ?? null;
    this.#add(
      counter === undefined ? WRITE_EVENTS[fate] : `counter-${fate}`,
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

  onPromotion(process: ProcessId, at: Micros, event: number): void {
    this.#add("became-primary", { process, at, event });
  }

  onClientEvent({ process, at, id, event }: TraceEvent, { standing }: LabClientView, holder: Hold | null): void {
    const when = { process, at, event: id };
    if (event.type === "lock-believes" && !event.holds) this.#add("lock-let-go", when);
    else if (event.type === "notified") this.#add("lab-woken", when, { what: event.what }, "log");
    else if (event.type === "program-failed") this.#add("lab-failed", when, { error: event.error });
    else if (event.type === "resumed" && standing === "holder" && holder?.leases?.some(({ span }) => span !== null))
      this.#add("lock-kept", when, { why: this.#survivalOf(holder, at) }, "account");
  }

  #survivalOf({ client, leases = [] }: Hold, now: Micros): Survival {
    const pausedAt = (client && this.#account.faultOf(client)?.from) ?? now;
    const { leader, since, hasQuorum } = this.#account.status();
    const isUp = (until: Micros): boolean =>
      (leases.findLast(({ from, expiresAt }) => from <= until && expiresAt !== null)?.expiresAt ?? Infinity) <= now;
    if (!isUp(now)) return since > pausedAt && isUp(since - 1) ? "new-leader" : "in-time";
    return leader !== null ? "overdue" : hasQuorum ? "no-leader" : "no-quorum";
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
