/** A recording of PostgreSQL: steps, each with what came of it once everything had come to rest. */
import { SIMULATION_NOTICE } from "../../../systems/postgres/core/errors.ts";
import type { PoolConfig } from "../../../systems/postgres/core/pool.ts";
import type { Answer, Notice, Result } from "../../../systems/postgres/core/protocol.ts";

export type Node = "main" | "replica";

export interface Setup {
  readonly pool?: PoolConfig;
  readonly replica?: "async" | "sync";
}

export type Step =
  /** The first on a connection opens it. */
  | {
      readonly op: "query";
      readonly conn: string;
      readonly sql: string;
      readonly node?: Node;
      readonly direct?: boolean;
    }
  | { readonly op: "cancel" | "close"; readonly conn: string }
  | { readonly op: "restart" | "cut" | "failover" };

export interface Outcome {
  /** By connection. */
  readonly heard: Readonly<Record<string, readonly Answer[]>>;
  /** Of each session of the primary: what it waits for, or else its state. `queued`: a client that waits for the pool. Sorted. */
  readonly sessions: readonly string[];
}

/** Short, as every wait lasts until its check is over. */
export const DEADLOCK_TIMEOUT_MS = 10;
export const OBSERVER = "observer";
export const ACTIVITY =
  "SELECT pid, state, wait_event_type, wait_event FROM pg_stat_activity WHERE pid <> pg_backend_pid()";

export function sessionsIn({ rows = [] }: Result, queued: number): string[] {
  const states = rows.map(([, state, type, event]) =>
    type === "Lock" || event === "SyncRep" || event === "PgSleep" ? `waits: ${event}` : String(state),
  );
  return [...states, ...Array.from({ length: queued }, () => "queued")].sort();
}

/** Takes out the simulation's own notices, and the numbers that no two runs share. Process ids are counted in the order in which they are first seen. */
export class Normaliser {
  readonly #pids: string[] = [];

  heard(heard: Outcome["heard"]): Outcome["heard"] {
    const alike = (answer: Answer): Answer => ({
      ...answer,
      said: answer.said
        .filter((one) => !("code" in one) || one.code !== SIMULATION_NOTICE)
        .map((one) => ("tag" in one ? this.#result(one) : this.#notice(one))),
    });
    return Object.fromEntries(
      Object.keys(heard)
        .sort()
        .map((conn) => [conn, heard[conn]?.map(alike) ?? []]),
    );
  }

  #result(result: Result): Result {
    const isPid = (i: number): boolean => result.columns?.[i]?.[0].includes("pid") === true;
    const rows = result.rows?.map((row) =>
      row.map((value, i) => (value !== null && isPid(i) ? value.replaceAll(/\d+/g, this.#pid) : value)),
    );
    return { ...result, ...(rows && { rows }) };
  }

  #notice(notice: Notice): Notice {
    if (notice.code !== "40P01") return notice;
    const detail =
      notice.detail
        ?.replaceAll(/(?<=process )\d+/gi, this.#pid)
        .replaceAll(/(?<=transaction |relation |database |\[|\(0,)\d+/g, "$n") ?? "";
    return { ...notice, detail };
  }

  readonly #pid = (pid: string): string => `$pid:${this.#pids.indexOf(pid) + 1 || this.#pids.push(pid)}`;
}
