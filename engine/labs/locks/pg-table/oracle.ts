/** The oracle: the holder is the owner in the primary's row, until the row expires on that server's wall clock. */
import type { Micros } from "../../../base/units.ts";
import { type ClockState, ProcessClock } from "../../../bus/clock.ts";
import type { LockLossReason, QueueEntry } from "../../../systems/contract/oracle.ts";
import { rowName } from "../../../systems/postgres/core/events.ts";
import { instantFrom } from "../../../systems/postgres/core/time.ts";
import { ownerOf, type PgServerState, PostgresOracle } from "../../../systems/postgres/oracle.ts";
import type { LabConfig } from "../../config.ts";

/** Tolerates an invalid value, because a psql user may have created a different table with this name. */
export function wallIn(until: string): Micros {
  try {
    return Number(instantFrom(until));
  } catch {
    return 0;
  }
}

/** The instant at which a server's wall clock shows this time. */
export const expiryOf = (wall: Micros, clock: ClockState): Micros =>
  new ProcessClock(clock).instantOf(wall - clock.wallOffset);

class TableOracle extends PostgresOracle {
  /** The last expiry that was parsed. Most events leave the row as it is. */
  #expiry = { text: "", wall: 0 };

  override queue(now: Micros): readonly QueueEntry[] {
    return this.facts.places.filter(({ expiresAt }) => (expiresAt ?? 0) > now);
  }

  override endsAt(now: Micros): Micros | null {
    return this.queue(now)[0]?.expiresAt ?? null;
  }

  override whyGone(identity: string): LockLossReason | null {
    return this.facts.places[0]?.identity === identity ? "expired" : super.whyGone(identity);
  }

  protected queueOn({ row, clock }: PgServerState, now: Micros): readonly QueueEntry[] {
    const [, identity = null, until] = row ?? [];
    if (identity === null) return [];
    if (this.#expiry.text !== until) this.#expiry = { text: until ?? "", wall: wallIn(until ?? "") };
    const expiresAt = expiryOf(this.#expiry.wall, clock);
    const same = this.facts.places.find((place) => place.identity === identity && place.expiresAt === expiresAt);
    return [
      same ?? { identity, owner: ownerOf(identity), order: null, expiresAt, renewedAt: now, span: expiresAt - now },
    ];
  }

  protected whyLost({ expiresAt }: QueueEntry, _before: PgServerState, now: Micros): LockLossReason {
    if ((expiresAt ?? 0) <= now) return "expired";
    return this.primary.row?.[1] ? "overwritten" : "deleted";
  }
}

export const oracle = ({ lock }: LabConfig): PostgresOracle => new TableOracle(rowName("locks", lock));
