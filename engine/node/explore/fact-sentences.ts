/** Chooses the facts that followed a fault, and words them. */
import { keyFigures } from "../../systems/etcd/expiries.ts";
import { describeExpiry, describeLockEvent } from "../log.ts";
import type { Fact, Evidence } from "./evidence/types.ts";

/** Of each kind of fact, so that a flood of one kind does not hide the others. */
const FACTS_MAX = 3;
/** If nothing went wrong in etcd, this many ordinary events show what went on during the fault. */
const ROUTINE_MAX = 2;

export interface Moment {
  /** Seconds since the first connection. */
  readonly time: number;
  readonly sentence: string;
}

interface FaultSpan {
  readonly began: number;
  readonly ended: number;
  readonly worker: string;
  /** The process that was paused. */
  readonly paused: string | null;
}

export function factMoments({ facts, waits }: Evidence, fault: FaultSpan, isHang: boolean): Moment[] {
  // A worker that still waits does not know that its key is first.
  const later = facts.filter(
    (fact) =>
      fact.time >= fault.began &&
      !(isHang && fact.is === "lock" && fact.type === "acquired" && waits.some(({ worker }) => worker === fact.worker)),
  );
  const notable = notableFacts(later, fault);
  const shown = notable.length > 0 ? notable : later.filter(({ is }) => is === "lock").slice(0, ROUTINE_MAX);
  return shown.map((fact) => ({ time: fact.time, sentence: sentenceOf(fact, fault) }));
}

/** Losses, each with the acquisition that followed it, and everything that came too late or was missed. */
function notableFacts(facts: readonly Fact[], { worker: victim, ended }: FaultSpan): Fact[] {
  const successors = new Set<string>();
  const [vacated, described, counts] = [new Set<string>(), new Set<string>(), new Map<string, number>()];
  return facts.filter((fact, i) => {
    const [before, kind] = [facts[i - 1], fact.is === "lock" ? fact.type : fact.is];
    if (fact.is === "expired" && fact.keys.length === 0 && fact.worker !== victim) return false;
    if (fact.is === "lock") {
      // Deleting another client's key is a stale write too, and is described once.
      const isRepeat =
        kind === "stale-write" && before?.is === "lock" && before.by === fact.worker && before.time === fact.time;
      if (isRepeat || (kind === "acquired" && !vacated.delete(fact.lock))) return false;
      if (kind === "released" && !(fact.time <= ended && successors.delete(fact.worker))) return false;
      if (kind === "acquired") successors.add(fact.worker);
      else if (kind !== "released" && kind !== "stale-write" && fact.held) vacated.add(fact.lock);
    }
    if (fact.is === "blind-delete") vacated.add(fact.key);
    const id = `${kind} ${fact.worker} ${"key" in fact ? fact.key : ""} ${"lock" in fact ? fact.lock : ""}`;
    if (described.has(id)) return false;
    described.add(id);
    return (counts.set(kind, (counts.get(kind) ?? 0) + 1).get(kind) ?? 0) <= FACTS_MAX;
  });
}

function sentenceOf(fact: Fact, { paused, ended }: FaultSpan): string {
  const { time, worker } = fact;
  const wasPaused = paused !== null && time < ended && (worker === paused || worker.startsWith(`${paused} (`));
  const during = wasPaused ? " while it was paused" : "";
  const overwritten = "after" in fact && fact.after ? ` The key had last been written by ${fact.after}.` : "";
  switch (fact.is) {
    case "lock": {
      const { type, lock, keys = [] } = fact;
      const gone = keys.some((key) => key !== lock) ? ` etcd deleted ${keyFigures(keys).keys}.` : "";
      const event = describeLockEvent({ ...fact, client: worker, seconds: 0 });
      return `${event}${type === "expired" ? during : ""}.${gone}${overwritten}`;
    }
    case "expired":
      return describeExpiry({ ...fact, type: "lease-expired", client: worker, seconds: 0 }).replace(
        ". ",
        `${during}. `,
      );
    case "wrote-next":
      return describeExpiry({ ...fact, type: "wrote-next", client: worker, seconds: 0 });
    case "late-write":
      return fact.expired === worker
        ? `${worker} changed ${fact.key} after its lease had expired.${overwritten}`
        : `A worker of ${worker} changed ${fact.key} after the lease of ${fact.expired} had expired.`;
    case "false-release":
      return `${worker} tried to release ${fact.key}, which it had not acquired: its last attempt was refused at ${fact.refusedAt.toFixed(3)} s.`;
    case "behind":
      return `${worker} waited for ${fact.lock} behind ${fact.key}, an older key under the same prefix.`;
    case "blind-delete":
      return `A worker of ${worker} deleted ${fact.key} without a comparison, while ${fact.holder} held it. The cluster cannot tell which one, but ${fact.loser} had lost that lock before.`;
    case "missed-event": {
      const earlier = fact.count > 1 ? `${fact.count} events, the last of them ` : "";
      return `The watch of ${worker} on ${fact.watched} began at revision ${fact.start}, so it missed ${earlier}the ${fact.isDelete ? "deletion" : "put"} of ${fact.key} in revision ${fact.revision}.`;
    }
  }
}
