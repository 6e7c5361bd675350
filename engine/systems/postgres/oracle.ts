/**
 * The base oracle for PostgreSQL locks. It tracks each server's sessions and one row, and trusts the latest promoted
 * primary.
 */
import type { Micros } from "../../base/units.ts";
import { type ClockState, ProcessClock, WALL_AT_START } from "../../bus/clock.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { TraceEvent } from "../../bus/events.ts";
import { clientOf, type LockLossReason, type Oracle, type QueueEntry } from "../contract/oracle.ts";
import type { ReportedSession } from "./core/events.ts";
import type { TextRow } from "./core/protocol.ts";

export interface PgServerState {
  readonly sessions: readonly ReportedSession[];
  readonly row: TextRow | null;
  readonly clock: ClockState;
}

interface Facts {
  readonly primary: ProcessId | null;
  readonly timeline: number;
  readonly servers: ReadonlyMap<ProcessId, PgServerState>;
  readonly places: readonly QueueEntry[];
  readonly gone: ReadonlyMap<string, LockLossReason>;
}

const NEW_SERVER: PgServerState = { sessions: [], row: null, clock: ProcessClock.started(0, WALL_AT_START).state() };

/** A program's application_name begins with its client id. Any other name belongs to a terminal. */
export const ownerOf = (name: string): ProcessId | null => (/^c\d+\//.test(name) ? clientOf(name) : null);

export abstract class PostgresOracle implements Oracle {
  /** The row or advisory lock, as trace events name it. */
  protected readonly lock: string;
  protected facts: Facts = { primary: null, timeline: 0, servers: new Map(), places: [], gone: new Map() };

  constructor(lock: string) {
    this.lock = lock;
  }

  protected abstract queueOn(server: PgServerState, now: Micros): readonly QueueEntry[];
  /** Why the holder lost the lock when the primary's state changed from `before`. */
  protected abstract whyLost(place: QueueEntry, before: PgServerState, now: Micros): LockLossReason;

  protected get primary(): PgServerState {
    return this.stateOn(this.facts.primary);
  }

  add(traced: TraceEvent): boolean {
    const { process, event, at } = traced;
    if (process === null) return false;
    const before = this.primary;
    if (event.type === "pg-role" && event.role === "primary" && event.timeline > this.facts.timeline)
      this.facts = { ...this.facts, primary: process, timeline: event.timeline };
    else {
      const server = this.#stateAfter(this.stateOn(process), traced);
      if (server === null) return false;
      this.facts = { ...this.facts, servers: new Map(this.facts.servers).set(process, server) };
      // A server that boots emits all its rows again at this instant.
      if (event.type === "booted") return false;
    }
    const [places, [first]] = [this.queueOn(this.primary, at), this.facts.places];
    let { gone } = this.facts;
    if (first !== undefined && first.identity !== places[0]?.identity) {
      const isOwnDoing = event.type === "pg-sessions" || event.type === "pg-rows";
      gone = new Map(gone).set(first.identity, isOwnDoing ? this.whyLost(first, before, at) : "forgotten");
    }
    this.facts = { ...this.facts, places, gone };
    return true;
  }

  queue(_now: Micros): readonly QueueEntry[] {
    return this.facts.places;
  }

  endsAt(_now: Micros): Micros | null {
    return null;
  }

  whyGone(identity: string): LockLossReason | null {
    return this.facts.gone.get(identity) ?? null;
  }

  copies(): Readonly<Record<ProcessId, ProcessId>> {
    const owners = [...this.facts.servers].map(([id, server]) => [id, this.queueOn(server, 0)[0]?.owner] as const);
    return Object.fromEntries(owners.flatMap(([id, owner]) => (owner ? [[id, owner]] : [])));
  }

  state(): unknown {
    return this.facts;
  }

  restore(state: unknown): void {
    this.facts = state as Facts;
  }

  get primaryId(): ProcessId | null {
    return this.facts.primary;
  }

  stateOn(id: ProcessId | null): PgServerState {
    return (id && this.facts.servers.get(id)) ?? NEW_SERVER;
  }

  /** The server's state after the event, or null if the event is irrelevant. */
  #stateAfter(server: PgServerState, { event, at }: TraceEvent): PgServerState | null {
    switch (event.type) {
      case "pg-sessions": {
        const all = new Map([...server.sessions, ...event.changed].map((session) => [session.pid, session]));
        return { ...server, sessions: [...all.values()].filter(({ pid }) => !event.gone.includes(pid)) };
      }
      case "pg-rows": {
        const row = event.changed.find((one) => one.row === this.lock)?.values ?? null;
        return row !== null || event.gone.includes(this.lock) ? { ...server, row } : null;
      }
      case "clock": {
        const clock = new ProcessClock(server.clock);
        clock.drift(at, event.driftPpm);
        clock.jump(event.jumpUs);
        return { ...server, clock: clock.state() };
      }
      case "crashed":
      case "panicked":
        return { ...server, sessions: [] };
      case "booted":
        return { ...server, row: null };
      default:
        return null;
    }
  }
}
