/**
 * Session expiry on the leader (ZooKeeper's ExpiryQueue).
 *
 * Sessions are grouped in buckets one tick wide, aligned on the leader's monotonic clock. A session touched at `t`
 * expires at the first tick boundary after `t + timeout`, so up to one tick late. A new leader gives every session its
 * full timeout.
 */
import type { Micros } from "../../../base/units.ts";
import type { SessionId } from "./api.ts";

export class ExpiryQueue {
  readonly #tick: Micros;
  readonly #ends = new Map<SessionId, Micros>();

  constructor(tick: Micros) {
    this.#tick = tick;
  }

  /** The session's expiry time; null if it is not tracked. */
  endOf(session: SessionId): Micros | null {
    return this.#ends.get(session) ?? null;
  }

  /** Starts tracking a session, as if touched at `now`. */
  track(session: SessionId, timeout: Micros, now: Micros): void {
    this.#ends.set(session, (Math.floor((now + timeout) / this.#tick) + 1) * this.#tick);
  }

  /** Renews a session. An untracked session is ignored, because its close may already be proposed. */
  touch(session: SessionId, timeout: Micros, now: Micros): void {
    if (this.#ends.has(session)) this.track(session, timeout, now);
  }

  /** Applies a follower's report of a touch at `at`. It never moves the expiry earlier. */
  touchPast(session: SessionId, timeout: Micros, at: Micros): void {
    const end = this.#ends.get(session);
    if (end === undefined) return;
    this.track(session, timeout, at);
    this.#ends.set(session, Math.max(end, this.#ends.get(session) ?? end));
  }

  remove(session: SessionId): void {
    this.#ends.delete(session);
  }

  clear(): void {
    this.#ends.clear();
  }

  /** The expiry time of the earliest non-empty bucket; Infinity if there is none. */
  get nextAt(): Micros {
    let next = Number.POSITIVE_INFINITY;
    for (const end of this.#ends.values()) next = Math.min(next, end);
    return next;
  }

  /** Removes and returns the expired sessions. */
  expire(now: Micros): readonly SessionId[] {
    const over = [...this.#ends].filter(([, end]) => end <= now).map(([session]) => session);
    for (const session of over) this.#ends.delete(session);
    return over;
  }

  state(): readonly (readonly [SessionId, Micros])[] {
    return [...this.#ends];
  }

  load(state: readonly (readonly [SessionId, Micros])[]): void {
    this.#ends.clear();
    for (const [session, end] of state) this.#ends.set(session, end);
  }
}
