/** The settings that a verdict depends on. Another story of the same lock may use others, and end differently. */
import type { COMPARE_EN } from "./en.ts";
import type { LabCase } from "./compared.ts";

/** These locks have no expiry of their own. Their programs get one by setting a timeout for idle sessions. */
const SESSION_LOCKS: ReadonlySet<string | undefined> = new Set(["pg-row", "pg-advisory"]);

export function expiryWords({ course, program }: LabCase, words: typeof COMPARE_EN): string | null {
  const span = course.leases.find((lease) => lease.span !== null)?.span ?? null;
  if (SESSION_LOCKS.has(program?.lock)) return span === null ? words.noExpiry : words.idleTimeout(span);
  return span === null ? null : words.expires(span);
}

/** How the servers keep a write, where a server fails and the system offers a choice. */
export function durabilityWords({ course, program }: LabCase, words: typeof COMPARE_EN): string | null {
  const { setup, servers, outages } = course;
  if (outages.length === 0) return null;
  if (program?.system === "postgres" && servers > 1)
    return setup.options?.["synchronous"] === true ? words.synchronous : words.asynchronous;
  if (program?.system !== "redis") return null;
  if (servers > 1 && program.lock !== "redlock") return words.asynchronous;
  return setup.durable === true ? words.durable : words.volatile;
}

/** A matrix cell has room only for what its verdict does not lead one to expect. */
export function cellWords(run: LabCase, words: typeof COMPARE_EN): string {
  const expiry =
    SESSION_LOCKS.has(run.program?.lock) && run.course.outages.length === 0 ? expiryWords(run, words) : null;
  return [expiry, durabilityWords(run, words)].filter(Boolean).join(" · ");
}
