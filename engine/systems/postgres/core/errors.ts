/** SQL errors. Like `ereport`, they are thrown from any depth; `database.ts` turns them into responses. */
import { isEngine8 } from "./engine8.ts";
import type { PgNotice } from "./protocol.ts";

type NoticeDetails = Pick<PgNotice, "detail" | "hint">;

export class SqlError extends Error {
  readonly notice: PgNotice;

  constructor(notice: PgNotice) {
    super(notice.message);
    this.notice = notice;
  }
}

export function error(code: string, message: string, more: NoticeDetails = {}): PgNotice {
  return { severity: "ERROR", code, message, ...more };
}

export function fatal(code: string, message: string): PgNotice {
  return { severity: "FATAL", code, message };
}

export function fail(code: string, message: string, more: NoticeDetails = {}): never {
  throw new SqlError(error(code, message, more));
}

/**
 * Fails with "not supported". Used for real features that are not simulated, so that they do not look like user errors.
 */
export function unsupported(what: string, hint?: string): never {
  return fail(
    "0A000",
    isEngine8() ? `Lockstep's PostgreSQL leaves out ${what}` : `not supported in this simulation: ${what}`,
    hint === undefined ? {} : { hint },
  );
}

/** The SQLSTATE of notices about the simulation itself. A real server never sends it. */
export const SIMULATION_NOTICE = "01LS0";

export const TERMINATED = fatal("57P01", "terminating connection due to administrator command");
