/** Finds the limit that explains each violation in a run of a user's program, if there is one. */
import type { Micros } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { Hold } from "../../../trace/lab-view.ts";
import { rulesOf } from "./kinds/index.ts";
import type { LabFailure, LimitKind } from "../lab-types.ts";
import { type Run, sectionOf } from "./facts.ts";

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
  ...(run.stall ? [{ ...run.stall, limit: rulesOf(run.lab).stallOf?.(run, run.stall.at) }] : []),
];

const lossOf = (run: Run, section: Hold | undefined, at: Micros): LimitKind | null | undefined =>
  section && rulesOf(run.lab).lossOf(run, section, at);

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
    const excuse = rulesOf(run.lab).mayHaveForgotten(run, at) ? limit && "server-forgot" : undefined;
    return [{ kind: "stale-write", at, client, limit: token === null ? limit : excuse }];
  });
}
