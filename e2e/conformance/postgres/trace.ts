/** The format of PostgreSQL recordings: steps, each with its outcome once the servers are idle. */
import { SIMULATION_NOTICE } from "../../../engine/systems/postgres/core/errors.ts";
import type { PoolConfig } from "../../../engine/systems/postgres/core/pool.ts";
import type { PgNotice, PgResponse, PgResult } from "../../../engine/systems/postgres/core/protocol.ts";

export type PostgresNode = "main" | "replica";

export interface Setup {
  readonly pool?: PoolConfig;
  readonly replica?: "async" | "sync";
}

export type PostgresStep =
  /** The first query on a connection opens it. */
  | {
      readonly op: "query";
      readonly conn: string;
      readonly sql: string;
      readonly node?: PostgresNode;
      readonly direct?: boolean;
    }
  | { readonly op: "cancel" | "close"; readonly conn: string }
  | { readonly op: "restart" | "cut" | "failover" };

export interface StepOutcome {
  /** The responses, by connection. */
  readonly heard: Readonly<Record<string, readonly PgResponse[]>>;
  /**
   * For each session on the primary, what it waits for or else its state, sorted. `queued` is a client that waits for
   * the pool.
   */
  readonly sessions: readonly string[];
}

/** This is short because the recorder lets every wait pass its deadlock check. */
export const DEADLOCK_TIMEOUT_MS = 10;
export const OBSERVER = "observer";
export const ACTIVITY =
  "SELECT pid, state, wait_event_type, wait_event FROM pg_stat_activity WHERE pid <> pg_backend_pid()";

export function sessionsIn({ rows = [] }: PgResult, queued: number): string[] {
  const states = rows.map(([, state, type, event]) =>
    type === "Lock" || event === "SyncRep" || event === "PgSleep" ? `waits: ${event}` : String(state),
  );
  return [...states, ...Array.from({ length: queued }, () => "queued")].sort();
}

/**
 * Removes the simulation's own notices and the numbers that differ between runs. Process ids are numbered in order of
 * first appearance.
 */
export class PostgresNormaliser {
  readonly #pids: string[] = [];

  heard(heard: StepOutcome["heard"]): StepOutcome["heard"] {
    const normalise = (answer: PgResponse): PgResponse => ({
      ...answer,
      said: answer.said
        .filter((one) => !("code" in one) || one.code !== SIMULATION_NOTICE)
        .map((one) => ("tag" in one ? this.#result(one) : this.#notice(one))),
    });
    return Object.fromEntries(
      Object.keys(heard)
        .sort()
        .map((conn) => [conn, heard[conn]?.map(normalise) ?? []]),
    );
  }

  #result(result: PgResult): PgResult {
    const isPid = (i: number): boolean => result.columns?.[i]?.[0].includes("pid") === true;
    const rows = result.rows?.map((row) =>
      row.map((value, i) => (value !== null && isPid(i) ? value.replaceAll(/\d+/g, this.#pid) : value)),
    );
    return { ...result, ...(rows && { rows }) };
  }

  #notice(notice: PgNotice): PgNotice {
    if (notice.code !== "40P01") return notice;
    const detail =
      notice.detail
        ?.replaceAll(/(?<=process )\d+/gi, this.#pid)
        .replaceAll(/(?<=transaction |relation |database |\[|\(0,)\d+/g, "$n") ?? "";
    return { ...notice, detail };
  }

  readonly #pid = (pid: string): string => `$pid:${this.#pids.indexOf(pid) + 1 || this.#pids.push(pid)}`;
}
