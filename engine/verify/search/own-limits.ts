/** Finds the limit that explains each violation in a run of a user's program, if there is one. */
import type { Micros } from "../../base/units.ts";
import { isHolderShown } from "../../labs/own/source.ts";
import type { ProcessId } from "../../sim/command.ts";
import type { Hold } from "../../trace/lab-view.ts";
import type { LabFailure, LimitKind } from "./lab-types.ts";
import { untilOf } from "./lab-verdicts.ts";
import { isOwnAdvisory } from "./own-advisory.ts";
import { endOf, holdOf, lastRequest, type Run, sectionOf, wasTold } from "./own-facts.ts";
import { sessionLossOf, sessionStallOf } from "./own-sessions.ts";

/** `limit` is undefined if nothing explains it. */
interface Violation {
  readonly kind: LabFailure["kind"];
  readonly at: Micros;
  readonly client: ProcessId;
  readonly limit?: LimitKind | undefined;
}

export const violationsOf = (run: Run): Violation[] => [
  ...overlaps(run),
  ...lostIncrements(run),
  ...(run.stall
    ? [{ ...run.stall, limit: isOwnAdvisory(run.lab) ? sessionStallOf(run, run.stall.at) : undefined }]
    : []),
];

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

const mayHaveForgotten = ({ injected, lab }: Run, to: Micros): boolean =>
  lab.system !== "own-etcd" &&
  injected.some(({ fault, at }) => fault.target === "leader" && fault.kind !== "clock-jump" && at <= to);

/** Why the section had no lock at this time. Null if it had one, and undefined if no limit explains it. */
function lossOf(run: Run, section: Hold | undefined, at: Micros): LimitKind | null | undefined {
  if (section === undefined) return undefined;
  if (isOwnAdvisory(run.lab)) return sessionLossOf(run, section, at);
  if (!isHolderShown(run.lab.source)) return presumedLossOf(run, section, at);
  const { client } = section;
  const hold = holdOf(run, section);
  if (hold === undefined) return wasTold(run, section) && mayHaveForgotten(run, at) ? "server-forgot" : undefined;
  const lostAt = endOf(hold);
  if (lostAt > at) return null;
  if (hold.ending === "forgotten") return "server-forgot";
  // The holder left in time, but its write was on the way.
  if (hold.ending === "released") return wasHindered(run, client, lostAt, lostAt) ? "lease-expired" : undefined;
  if (hold.ending !== "expired" && !run.changes.some((one) => one.at === lostAt && one.what === "expired"))
    return undefined;
  if (hasJumped(run, "leader", hold.from, lostAt) && run.lab.system !== "own-etcd") return "server-clock";
  // `redlock` times its renewals by `Date.now()`.
  const isOwnFault = run.injected.some(({ fault }) => fault.client === client);
  if (isOwnFault && hasJumped(run, "client", 0, lostAt)) return "client-clock";
  return wasHindered(run, client, hold.from, lostAt) ? "lease-expired" : undefined;
}

/** The servers do not show the holder, so only the fault and the measured TTL are known. */
function presumedLossOf(run: Run, { client, from }: Hold, at: Micros): LimitKind | null {
  if (run.lab.source?.holder === "none") return null;
  // The program may have read its clock before a fault held its request up.
  const askedAt = lastRequest(run, client, from)?.at ?? from;
  const since = Math.min(askedAt, ...run.injected.flatMap((one) => (untilOf(one) >= askedAt ? one.at : [])));
  if (at - since >= 0.9 * run.lab.params.ttl && wasHindered(run, client, since, at)) return "lease-expired";
  if (mayHaveForgotten(run, at)) return "server-forgot";
  return hasJumped(run, "leader", since, at) ? "server-clock" : hasJumped(run, "client", 0, at) ? "client-clock" : null;
}

/** Some party must have lost the lock, and each loss must be explained. */
const limitAmong = (losses: readonly (LimitKind | null | undefined)[]): LimitKind | undefined =>
  losses.includes(undefined) ? undefined : (losses.find((loss) => loss !== null) ?? undefined);

function overlaps(run: Run): Violation[] {
  return run.history.overlaps.map(({ first, second, from: at }) => ({
    kind: "overlap",
    at,
    client: second,
    limit: limitAmong([first, second].map((client) => lossOf(run, sectionOf(run, client, at), at))),
  }));
}

function lostIncrements(run: Run): Violation[] {
  const writes = run.history.resource?.writes.filter(({ fate }) => fate !== "refused") ?? [];
  return writes.flatMap(({ fate, at, client, token }, i): Violation[] => {
    if (fate !== "stale") return [];
    const parties = writes.slice(Math.max(0, i - 1), i + 1);
    const limit = limitAmong(parties.map((one) => lossOf(run, sectionOf(run, one.client, one.at), one.at)));
    // Fencing exists to survive an expiry. Only a server that forgets its tokens excuses it.
    const excuse = mayHaveForgotten(run, at) ? limit && "server-forgot" : undefined;
    return [{ kind: "stale-write", at, client, limit: token === null ? limit : excuse }];
  });
}
