/** The oracle for Redis locks: the holder according to the current primary, or to a majority of the servers. */
import { type Micros, MS } from "../../base/units.ts";
import { type ClockState, ProcessClock, WALL_AT_START } from "../../bus/clock.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { TraceEvent } from "../../bus/events.ts";
import type { Expiry } from "../../trace/close-up.ts";
import { rateOf } from "../contract/close-up.ts";
import { clientOf, type LockLossReason, type Oracle, type QueueEntry } from "../contract/oracle.ts";
import { textToBytes } from "./core/bytes.ts";
import type { RedisEvent } from "./core/events.ts";
import { type Primacy, primacyAfter } from "./primary.ts";

interface RedisFacts {
  primary: ProcessId;
  acting: Primacy["acting"];
  chosen: Primacy["chosen"];
  /** The value of the lock key on each server. */
  values: ReadonlyMap<ProcessId, { readonly value: string; readonly expireAt: number | null; readonly at: Micros }>;
  gone: ReadonlyMap<string, LockLossReason>;
  /** In `timestamp` mode: the value that the winner wrote. A loser may have overwritten it since. */
  owner: string | null;
  /** The last GET result on each connection. */
  shown: ReadonlyMap<string, string | null>;
  /** The client that wrote each value. Two primaries can get the same timestamp, so it is also kept by `writtenOn`. */
  writers: ReadonlyMap<string, ProcessId>;
  /** The servers that have been paused, and so may keep a key long after its expiry. */
  paused: readonly ProcessId[];
  /** In `majority` mode: the servers that are down, and whose memory is gone. */
  down: readonly ProcessId[];
  /** The clocks that a fault has changed. A key expires by its server's wall clock. */
  clocks: ReadonlyMap<ProcessId, ClockState>;
}

const writtenOn = (value: string, server: ProcessId): string => `${server} ${value}`;

/**
 * The holder depends on the mode:
 * - `value`: the token on the primary.
 * - `timestamp`: the client that set the key first, or whose GETSET returned what its GET had read, until the time that
 * it wrote.
 * - `majority`: the token on a majority of the servers.
 */
export class RedisOracle implements Oracle {
  readonly deletesLazily: boolean;
  readonly #key: string;
  readonly #mode: "value" | "timestamp" | "majority";
  readonly #servers: readonly ProcessId[];
  #facts: RedisFacts;
  #fallsBack = false;

  constructor(key: string, mode: "value" | "timestamp" | "majority", servers: readonly ProcessId[]) {
    this.#key = textToBytes(key);
    this.#mode = mode;
    this.deletesLazily = mode === "value";
    this.#servers = servers;
    const primary = servers[0] as ProcessId;
    this.#facts = {
      primary,
      acting: [],
      chosen: null,
      values: new Map(),
      gone: new Map(),
      owner: null,
      shown: new Map(),
      writers: new Map(),
      clocks: new Map(),
      paused: [],
      down: [],
    };
  }

  add(traced: TraceEvent): boolean {
    const { process } = traced;
    const event = traced.event;
    if (process === null) return false;
    if (event.type === "clock") {
      const clock = this.#clockOf(process);
      clock.drift(traced.at, event.driftPpm);
      clock.jump(event.jumpUs);
      this.#facts.clocks = new Map(this.#facts.clocks).set(process, clock.state());
      return true;
    }
    if (
      event.type === "redis-role" ||
      event.type === "crashed" ||
      event.type === "sentinel-switch" ||
      event.type === "sentinel-loaded"
    ) {
      const { primary, acting, chosen } = primacyAfter(this.#facts, process, event, this.#fallsBack);
      this.#facts.chosen = chosen;
      this.#facts.acting = acting;
      if (primary === null || primary === this.#facts.primary || this.#mode === "majority") return false;
      const before = this.#facts.values.get(this.#facts.primary);
      this.#facts.primary = primary;
      const now = this.#facts.values.get(primary);
      if (before !== undefined && before.value !== now?.value) this.#recordLoss(before.value, "forgotten");
      this.#facts.owner = now?.value ?? null;
      return true;
    }
    if (event.type === "redis-key" && event.key === this.#key) {
      const before = this.#facts.values.get(process);
      if (before !== undefined && before.value !== event.value && this.#decides(process))
        this.#recordLoss(before.value, "overwritten");
      // A deciding server that has become a replica runs no commands, so the value that it is sent names the owner.
      const isCopy = process === this.#facts.primary && !this.#facts.acting.includes(process);
      if (isCopy && !this.#fallsBack && before?.value !== event.value) this.#facts.owner = event.value;
      const value = { value: event.value, expireAt: event.expireAt, at: traced.at };
      this.#facts.values = new Map(this.#facts.values).set(process, value);
      return true;
    }
    if (event.type === "redis-key-gone" && event.key === this.#key) {
      const before = this.#facts.values.get(process);
      if (before !== undefined && this.#decides(process)) this.#recordLoss(before.value, event.why);
      if (process === this.#facts.primary) this.#clearOwner(event.why);
      // A crashed server still counts for the holder (see `onMemoryLost`), but not once its key is deleted elsewhere.
      const { values, down } = this.#facts;
      const isOver = (server: ProcessId, { value }: { readonly value: string }): boolean =>
        server === process || (down.includes(server) && value === before?.value);
      this.#facts.values = new Map([...values].filter(([server, held]) => !isOver(server, held)));
      return true;
    }
    if (event.type === "redis-command") {
      const isNamed = this.#isWriter(process, event.connection, traced.at);
      const isTaken = this.#mode === "timestamp" && process === this.#facts.primary && this.#command(event, traced.at);
      return isNamed || isTaken;
    }
    if (event.type === "redis-started") {
      this.#facts.down = this.#facts.down.filter((server) => server !== process);
      // Keys loaded from disk were emitted at this same instant.
      return this.#facts.values.get(process)?.at !== traced.at && this.#forget(process);
    }
    return false;
  }

  /** A crashed primary's replica may have the key, so there the failover or the restart decides. */
  onMemoryLost(server: ProcessId): boolean {
    if (this.#mode !== "majority") return this.#servers.length === 1 && this.#forget(server);
    // A server that is down grants nothing to anybody else. So a hold outlasts a minority's crash, until the restart.
    const down = [...new Set([...this.#facts.down, server])];
    this.#facts.down = down;
    if (down.length > this.#servers.length / 2) for (const one of down) this.#forget(one);
    return true;
  }

  allowFallback(): void {
    this.#fallsBack = true;
  }

  onPause(server: ProcessId): void {
    this.#facts.paused = [...new Set([...this.#facts.paused, server])];
  }

  /** In `majority` mode: the value that most servers have, and when too few will be left if nobody deletes it. */
  #majority(): { readonly identity: string; readonly endsAt: Micros } | undefined {
    const needed = Math.floor(this.#servers.length / 2) + 1;
    const ends = new Map<string, Micros[]>();
    for (const [server, held] of this.#facts.values)
      ends.set(held.value, [...(ends.get(held.value) ?? []), this.#endIfPaused(held, server)]);
    const [identity, times] = [...ends].find(([, { length }]) => length >= needed) ?? [];
    const endsAt = times?.toSorted((a, b) => (a === b ? 0 : b - a))[needed - 1];
    return identity === undefined || endsAt === undefined ? undefined : { identity, endsAt };
  }

  #forget(server: ProcessId): boolean {
    const before = this.#facts.values.get(server);
    if (before === undefined) return false;
    if (server === this.#facts.primary) this.#clearOwner("forgotten");
    if (this.#decides(server)) this.#recordLoss(before.value, "forgotten");
    const values = new Map(this.#facts.values);
    values.delete(server);
    this.#facts.values = values;
    return true;
  }

  queue(now: Micros): readonly QueueEntry[] {
    const { values, primary } = this.#facts;
    if (this.#mode === "majority") {
      const most = this.#majority();
      if (most === undefined || most.endsAt <= now) return [];
      return [this.#queueEntry(most.identity, { order: null, expiresAt: null, renewedAt: null, span: null })];
    }
    if (this.#mode === "timestamp") return this.#timestampQueue(now);
    const held = values.get(primary);
    const expiresAt = this.#endOf(held);
    if (held === undefined || (expiresAt !== null && expiresAt <= now)) return [];
    const span = expiresAt === null ? null : expiresAt - held.at;
    return [this.#queueEntry(held.value, { order: null, expiresAt, renewedAt: held.at, span })];
  }

  copies(now: Micros): Readonly<Record<ProcessId, ProcessId>> {
    return Object.fromEntries(
      [...this.#facts.values].flatMap(([server, held]) => {
        const writer = this.#writerOf(held.value, server);
        const isGone = this.#facts.down.includes(server) || this.#endIfPaused(held, server) <= now;
        return writer === undefined || isGone ? [] : [[server, writer]];
      }),
    );
  }

  /** The key as one server has it, even if its time has run out. */
  storedOn(server: ProcessId): { readonly value: string; readonly ttl: Expiry | null } | undefined {
    const held = this.#facts.values.get(server);
    if (held === undefined || this.#facts.down.includes(server)) return undefined;
    const endsAt = this.#endOf(held, server);
    return { value: held.value, ttl: endsAt === null ? null : { endsAt, rate: rateOf(this.#clockOf(server).state()) } };
  }

  decidingServer(): ProcessId {
    return this.#facts.primary;
  }

  endsAt(now: Micros): Micros | null {
    if (this.#mode === "majority") {
      const { endsAt = Infinity } = this.#majority() ?? {};
      return now < endsAt && endsAt < Infinity ? endsAt : null;
    }
    // Redis deletes an expired key later, or never if it is down. No command sees the key after its expiry.
    if (this.#mode === "value") return this.queue(now)[0]?.expiresAt ?? null;
    const end = this.#ownerExpiry();
    return end !== null && end > now ? end : null;
  }

  whyGone(identity: string): LockLossReason | null {
    const { gone, values, primary } = this.#facts;
    if (this.#mode === "value" && values.get(primary)?.value === identity) return "expired";
    if (this.#mode === "majority" && this.#majority()?.identity === identity) return "expired";
    return gone.get(identity) ?? null;
  }

  state(): unknown {
    return { ...this.#facts };
  }

  restore(state: unknown): void {
    this.#facts = { ...(state as RedisFacts) };
  }

  /** A replica only follows: it sees an expiry, for example, as a DEL from its primary. */
  #decides(server: ProcessId): boolean {
    return this.#mode === "majority" || server === this.#facts.primary;
  }

  #endOf(held: { readonly expireAt: number | null } | undefined, server = this.#facts.primary): Micros | null {
    const wall = held?.expireAt ?? null;
    const clock = this.#clockOf(server);
    return wall === null ? null : clock.instantOf(wall * MS - clock.state().wallOffset);
  }

  /** A running server deletes an expired key itself, and the trace says so. */
  #endIfPaused(held: { readonly expireAt: number | null }, server: ProcessId): Micros {
    return (this.#facts.paused.includes(server) ? this.#endOf(held, server) : null) ?? Infinity;
  }

  #clockOf(server: ProcessId): ProcessClock {
    const state = this.#facts.clocks.get(server);
    return state === undefined ? ProcessClock.started(0, WALL_AT_START) : new ProcessClock(state);
  }

  /**
   * Attributes a value to its writer. A command's event follows the events for the changes that it made.
   * @returns whether the writer was not known before
   */
  #isWriter(server: ProcessId, connection: string, at: Micros): boolean {
    const { values, writers } = this.#facts;
    const held = values.get(server);
    if (held === undefined || held.at !== at || writers.has(writtenOn(held.value, server))) return false;
    // Only a timestamp is not unique. A token that is written again has been renewed.
    if (this.#mode !== "timestamp" && writers.has(held.value)) return false;
    const client = clientOf(connection);
    this.#facts.writers = new Map(writers).set(held.value, client).set(writtenOn(held.value, server), client);
    return true;
  }

  #writerOf(value: string, server: ProcessId): ProcessId | undefined {
    const { writers, acting, primary } = this.#facts;
    return writers.get(writtenOn(value, acting.includes(server) ? server : primary)) ?? writers.get(value);
  }

  #queueEntry(identity: string, rest: Omit<QueueEntry, "identity" | "owner">): QueueEntry {
    return { identity, owner: this.#writerOf(identity, this.#facts.primary) ?? null, ...rest };
  }

  // ── the timestamp lock ──

  #command({ connection, args, reply }: Extract<RedisEvent, { readonly type: "redis-command" }>, at: Micros): boolean {
    const { owner, shown } = this.#facts;
    const [name, key, value] = args;
    if (name === "EVAL") {
      // The owner's release found another value and left it, so nobody owns the lock until that value expires.
      if (reply !== "0" || owner === null || !args.includes(owner)) return false;
      this.#clearOwner("overwritten");
      return true;
    }
    if (key !== this.#key) return false;
    if (name === "GET") {
      this.#facts.shown = new Map(shown).set(connection, reply);
      return false;
    }
    const isTaken =
      name === "SET" || (name === "SETNX" && reply === "1") || (name === "GETSET" && reply === shown.get(connection));
    if (!isTaken || value === undefined) return false;
    if (owner !== null) this.#recordLoss(owner, (this.#ownerExpiry() ?? 0) <= at ? "expired" : "overwritten");
    this.#facts.owner = value;
    return true;
  }

  #timestampQueue(now: Micros): readonly QueueEntry[] {
    const { owner, values, primary } = this.#facts;
    const deadline = this.#ownerExpiry();
    if (owner === null || deadline === null || deadline <= now) return [];
    // A client with a fast clock writes a deadline beyond its key's TTL.
    const expiresAt = Math.min(deadline, this.#endOf(values.get(primary)) ?? deadline);
    const renewedAt = values.get(primary)?.at ?? null;
    const span = renewedAt === null ? null : expiresAt - renewedAt;
    return [this.#queueEntry(owner, { order: null, expiresAt, renewedAt, span })];
  }

  #ownerExpiry(): Micros | null {
    const until = Number(this.#facts.owner ?? Number.NaN);
    return Number.isSafeInteger(until) ? until * MS - WALL_AT_START : null;
  }

  #clearOwner(why: LockLossReason): void {
    if (this.#facts.owner !== null) this.#recordLoss(this.#facts.owner, why);
    this.#facts.owner = null;
  }

  #recordLoss(identity: string, why: LockLossReason): void {
    this.#facts.gone = new Map(this.#facts.gone).set(identity, why);
  }
}
