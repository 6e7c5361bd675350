/**
 * The oracle for a session-held lock. The holder is the client that took it, even if the pool has reassigned the
 * session.
 */
import { ProcessClock } from "../../bus/clock.ts";
import type { SessionView } from "../../trace/lab-view.ts";
import { clientOf, type LockLossReason, type QueueEntry } from "../contract/oracle.ts";
import type { ReportedSession } from "./core/events.ts";
import { ownerOf, type PgServerState, PostgresOracle } from "./oracle.ts";

const NO_EXPIRY = { order: null, expiresAt: null, renewedAt: null, span: null };

export class SessionOracle extends PostgresOracle {
  override whyGone(identity: string): LockLossReason | null {
    return this.primary.sessions.some((session) => this.#acquirers(session).indexOf(identity) > 0)
      ? "same-session"
      : super.whyGone(identity);
  }

  sessions(): readonly SessionView[] {
    return this.primary.sessions.map((session) => ({
      id: session.pid,
      client: session.connection === null ? null : clientOf(session.connection),
      isPooled: session.isPooled,
      state: session.state,
      takenBy: this.#acquirers(session).map(ownerOf),
      waits: session.waits?.lock === this.lock,
    }));
  }

  protected queueOn({ sessions, clock }: PgServerState): readonly QueueEntry[] {
    const holder = sessions.find((session) => this.#acquirers(session).length > 0);
    if (holder === undefined) return [];
    const waiters = sessions
      .flatMap(({ waits }) => (waits?.lock === this.lock ? [waits] : []))
      .sort((a, b) => a.since - b.since);
    const [first = "", ...rest] = new Set([...this.#acquirers(holder).slice(0, 1), ...waiters.map(({ by }) => by)]);
    const own = new ProcessClock(clock);
    const ends = holder.timeout && {
      expiresAt: own.instantOf(holder.timeout.at),
      renewedAt: own.instantOf(holder.timeout.at - holder.timeout.span),
      span: holder.timeout.span,
    };
    const placeOf = (identity: string): QueueEntry => {
      const connection = [holder, ...sessions].find(({ name }) => name === identity)?.connection;
      return { ...NO_EXPIRY, identity, owner: ownerOf(identity) ?? (connection ? clientOf(connection) : null) };
    };
    return [{ ...placeOf(first), ...ends }, ...rest.map(placeOf)];
  }

  protected whyLost({ identity }: QueueEntry, before: PgServerState): LockLossReason {
    const had = before.sessions.find((session) => this.#acquirers(session).includes(identity));
    return this.primary.sessions.some(({ pid }) => pid === had?.pid) ? "released" : "session-ended";
  }

  #acquirers({ holds }: ReportedSession): string[] {
    return holds.filter(({ lock }) => lock === this.lock).map(({ by }) => by);
  }
}
