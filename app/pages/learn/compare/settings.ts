/** The settings that a verdict depends on. Another story of the same lock may use others, and end differently. */
import { lockNamed } from "../../../../engine/index.ts";
import type { COMPARE_EN } from "./en.ts";
import { type ComparedCase, outagesOf } from "./compared.ts";

export function describeExpiry({ account, program }: ComparedCase, strings: typeof COMPARE_EN): string | null {
  const span = account.holds.flatMap(({ leases = [] }) => leases).find((lease) => lease.span !== null)?.span ?? null;
  if (program && lockNamed(program.lock).lastsForSession === true)
    return span === null ? strings.noExpiry : strings.idleTimeout(span);
  return span === null ? null : strings.expires(span);
}

/** Describes write durability, if a server fails in this run and the system offers a choice. */
export function describeDurability(run: ComparedCase, strings: typeof COMPARE_EN): string | null {
  const [{ program }, { setup, servers }] = [run, run.summary];
  if (outagesOf(run).length === 0) return null;
  if (program?.system === "postgres" && servers > 1)
    return setup.options?.["synchronous"] === true ? strings.synchronous : strings.asynchronous;
  if (program?.system !== "redis") return null;
  if (servers > 1 && program.lock !== "redlock") return strings.asynchronous;
  return setup.durable === true ? strings.durable : strings.volatile;
}
