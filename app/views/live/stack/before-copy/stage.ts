/**
 * Stages the worst moment for a crash: the leader has the write that hands over the lock, and no other server does. A
 * crash alone is too late, because a copy that has been sent arrives although its sender is dead.
 */
import { type Leg, type Micros, MS, type ProcessId, SECOND, type SpanKind } from "../../../../../engine/index.ts";
import { laneIds, runsRaft } from "../../../../shared/view/facts.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { linksOf } from "../../../stage/faults.ts";
import { ofKind } from "../../../picture/model/chain.ts";
import { legsOf } from "../../../picture/model/hops.ts";
import type { MovableRun } from "../staged/movable-run.ts";

export type Obstacle = "oneServer" | "noHolder" | "faults" | "unlisted";

/** A server that does not wait for its copies has been heard by then. */
const UNTIL_CRASH: Micros = 40 * MS;
/** After a repair, the servers need about this long to find each other and to catch up. */
const SETTLES: Micros = 2 * SECOND;
const FAULTS: ReadonlySet<SpanKind> = new Set(["down", "paused", "cut"]);

/** When the lock was last granted while every server was well, or else why there is no such time. */
export function lastSoundGrant(view: Mirror): Micros | Obstacle {
  const { lab, memberIds, spans } = view;
  if (memberIds.length < 2) return "oneServer";
  if (lab === null || lab.isHolderUnknown) return "unlisted";
  const isServer = (id: ProcessId | undefined): boolean => id === undefined || laneIds(view).includes(id);
  const faults = [...spans.values()].filter(
    ({ kind, process, other }) => FAULTS.has(kind) && isServer(process) && isServer(other),
  );
  const grants = lab.held.filter(({ isLease }) => !isLease).map(({ from }) => from);
  const isSound = (at: Micros): boolean => faults.every(({ from, to }) => from > at || (to ?? Infinity) + SETTLES < at);
  return grants.findLast(isSound) ?? (grants.length === 0 ? "noHolder" : "faults");
}

/** Records the cut and the crash on a new branch, and returns to the request. @returns false if it had no copies */
export async function stageCrash(run: MovableRun, grantedAt: Micros): Promise<boolean> {
  await run.seek(grantedAt + 1);
  const chainId = legsOf(run.view()).findLast(({ kind, start }) => kind === "apply" && start === grantedAt)?.chain;
  const chain = (): Leg[] => legsOf(run.view()).filter((leg) => leg.chain === chainId);
  // A primary that writes to its disk first sends its copies a little later.
  if (ofKind(chain(), "copy").length === 0) await run.runTo(grantedAt + UNTIL_CRASH);
  const [request] = chain();
  const [copy] = ofKind(chain(), "copy");
  if (request === undefined || copy === undefined) return false;

  await run.seek(copy.start + 1);
  const { from: leader } = copy;
  const arrival = Math.min(...ofKind(chain(), "copy").map(({ end }) => end ?? Infinity));
  // The copy of the previous holder's release may be just ahead, and must not be cut off too.
  const ahead = ofKind(legsOf(run.view()), "copy").filter(({ start }) => start < copy.start && !runsRaft(run.view()));
  const cutAt = Math.max(Math.ceil((copy.start + arrival) / 2), ...ahead.map(({ end }) => (end ?? 0) + 1));
  const { flights, memberIds, network } = run.view();
  for (const { id, from, to, sentAt, arrivesAt } of flights.values())
    if (from === leader && memberIds.includes(to) && sentAt === copy.start && (arrivesAt ?? Infinity) <= cutAt)
      await run.dispatch({ type: "drop", message: id });
  await run.runTo(cutAt);
  await run.dispatch({ type: "cut", links: linksOf(leader, memberIds) });
  await run.release();
  await run.runTo(cutAt + Math.max(UNTIL_CRASH, network.latencyMax));
  await run.dispatch({ type: "crash", process: leader });
  await run.seek(request.start - 1);
  return true;
}
