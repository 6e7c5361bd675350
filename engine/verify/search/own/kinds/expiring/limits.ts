/** The limits of every lock whose key expires. */
import type { Micros } from "../../../../../base/units.ts";
import { isHolderShown } from "../../../../../labs/own/source.ts";
import type { ProcessId } from "../../../../../bus/command.ts";
import type { Hold } from "../../../../../trace/lab-view.ts";
import { untilOf } from "../../../lab-faults.ts";
import type { LimitKind } from "../../../lab-types.ts";
import { endOf, holdOf, lastRequest, type Run, wasTold } from "../../facts.ts";

/** Whether a fault held the client up, or kept the servers from it, at some time in this span. */
const wasHindered = ({ injected }: Run, client: ProcessId | null, from: Micros, to: Micros): boolean =>
  injected.some(
    (one) =>
      ["pause", "partition", "delayed-request", "leader-crash"].includes(one.fault.kind) &&
      (one.fault.target === "leader" || one.fault.client === client) &&
      one.at <= to &&
      untilOf(one) >= from,
  );

const hasJumped = ({ injected }: Run, target: "client" | "leader", from: Micros, to: Micros): boolean =>
  injected.some(({ fault, at }) => fault.kind === "clock-jump" && fault.target === target && from <= at && at <= to);

/** How a server's faults can end a lock before its time. */
export interface ServerRisks {
  readonly mayHaveForgotten: (run: Run, to: Micros) => boolean;
  /** Expiry follows the wall clock, so a jump of that clock ends a lock. */
  readonly usesWallClock: boolean;
}

export function keyLossOf(risks: ServerRisks, run: Run, section: Hold, at: Micros): LimitKind | null | undefined {
  if (!isHolderShown(run.lab.source)) return presumedLossOf(risks, run, section, at);
  const { client } = section;
  const hold = holdOf(run, section);
  if (hold === undefined) return wasTold(run, section) && risks.mayHaveForgotten(run, at) ? "server-forgot" : undefined;
  const lostAt = endOf(hold);
  if (lostAt > at) return null;
  if (hold.ending === "forgotten") return "server-forgot";
  // The holder left in time, but its write was on the way.
  if (hold.ending === "released") return wasHindered(run, client, lostAt, lostAt) ? "lease-expired" : undefined;
  if (hold.ending !== "expired" && !run.changes.some((one) => one.at === lostAt && one.what === "expired"))
    return undefined;
  if (hasJumped(run, "leader", hold.from, lostAt) && risks.usesWallClock) return "server-clock";
  // `redlock` times its renewals by `Date.now()`.
  const isOwnFault = run.injected.some(({ fault }) => fault.client === client);
  if (isOwnFault && hasJumped(run, "client", 0, lostAt)) return "client-clock";
  return wasHindered(run, client, hold.from, lostAt) ? "lease-expired" : undefined;
}

/** The servers do not show the holder, so only the fault and the measured TTL are known. */
function presumedLossOf(risks: ServerRisks, run: Run, { client, from }: Hold, at: Micros): LimitKind | null {
  if (run.lab.source?.holder === "none") return null;
  // The program may have read its clock before a fault held its request up.
  const askedAt = lastRequest(run, client, from)?.at ?? from;
  const since = Math.min(askedAt, ...run.injected.flatMap((one) => (untilOf(one) >= askedAt ? one.at : [])));
  if (at - since >= 0.9 * run.lab.params.ttl && wasHindered(run, client, since, at)) return "lease-expired";
  if (risks.mayHaveForgotten(run, at)) return "server-forgot";
  return hasJumped(run, "leader", since, at) ? "server-clock" : hasJumped(run, "client", 0, at) ? "client-clock" : null;
}
