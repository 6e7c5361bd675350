/** Judges a finished run: how it failed, and which properties it could have violated. */
import type { Micros } from "../../../base/units.ts";
import { namesOf } from "../../../labs/catalog.ts";
import type { LabConfig } from "../../../labs/config.ts";
import { lineOfStep } from "../../../labs/own/source.ts";
import { mainThreadOf, variableOf } from "../../../labs/threads.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { TraceEvent } from "../../../bus/events.ts";
import { isDown } from "../../../bus/sim-process.ts";
import type { Hold, LabView, Overlap } from "../../../trace/lab-view.ts";
import { rulesOf } from "../own/kinds/index.ts";
import { isEndless, untilOf } from "../lab-faults.ts";
import { contendersOf } from "./setups.ts";
import { timingOf } from "./timing.ts";
import {
  type ClientTrouble,
  type FailureKind,
  FINAL_STATES,
  type InjectedLabFault,
  type LabFailure,
} from "../lab-types.ts";

interface FinishedRun {
  readonly lab: LabConfig;
  readonly history: LabView;
  readonly injected: readonly InjectedLabFault[];
  /** The contenders' changes of state, and their crashes. */
  readonly events: readonly TraceEvent[];
}

/** The first overlap that the lock could have prevented, or else the first one. */
export function overlapIn(run: FinishedRun): LabFailure | null {
  const { overlaps } = run.history;
  const avoidable = overlaps.find((overlap) => !isUnavoidable(overlap, run));
  const { from: at, first: client, second: other, why: cause } = avoidable ?? overlaps[0] ?? {};
  if (at === undefined || client === undefined || other === undefined || cause === undefined) return null;
  return { kind: "overlap", at, client, other, cause, ...(avoidable === undefined && { isUnavoidable: true }) };
}

/** Both clients were granted the lock, and the one that has lost it was paused when its lease or session ended. */
function isUnavoidable({ first, second, from }: Overlap, { lab, history, injected }: FinishedRun): boolean {
  if (lab.source?.holder === "unknown")
    return injected.some(
      ({ fault, at }) => fault.kind === "pause" && at <= from && [first, second].includes(fault.client),
    );
  const holds = [first, second].map((client) => {
    const belief = history.believed.findLast((one) => one.client === client && one.from <= from);
    return history.held.find((hold) => hold.client === client && hold.from === belief?.grantedAt);
  });
  const wereBothGranted = !holds.includes(undefined);
  const ended = holds.filter((hold) => hold !== undefined).filter(({ to }) => (to ?? Infinity) <= from);
  return wereBothGranted && ended.length > 0 && ended.every((hold) => wasLostInPause(hold, injected));
}

function wasLostInPause({ client, to, ending }: Hold, injected: readonly InjectedLabFault[]): boolean {
  const wasTaken = ending === "expired" || ending === "revoked";
  const endedAt = to ?? 0;
  const coversEnd = ({ at, until }: InjectedLabFault): boolean => at <= endedAt && endedAt <= (until ?? endedAt);
  return (
    wasTaken && injected.some((one) => one.fault.kind === "pause" && one.fault.client === client && coversEnd(one))
  );
}

/**
 * A user's client may give up instead of waiting, which hides a lock that is never freed. So one that is refused counts
 * as blocked, if it arrived more than a TTL after the last fault and after every other client had stopped.
 */
export function shutOutIn({ lab, history, injected, events }: FinishedRun): LabFailure | null {
  if (lab.source === undefined) return null;
  const stateAfter = ({ event }: TraceEvent): string => ("state" in event ? event.state : event.type);
  const timeOf = (id: ProcessId, ...states: string[]): Micros | undefined =>
    events.find((traced) => traced.process === id && states.includes(stateAfter(traced)))?.at;
  const { medium, long } = timingOf(lab);
  // A restarted server or a new leader may count a whole TTL again.
  const wait = injected.every(({ fault }) => fault.kind === "crash") ? medium : long;
  // Without a TTL, a holder that falls silent for ever can block the others, so it counts as having stopped.
  const silence = injected.find(({ fault }) => !rulesOf(lab).hasTtl && isEndless(fault));
  const faultEnds = injected.map((one) => (one === silence ? one.at : untilOf(one)));
  for (const client of contendersOf(lab)) {
    const at = timeOf(client, "gave-up", "failed");
    const hasHadLock = history.believed.some((section) => section.client === client);
    if (at === undefined || hasHadLock) continue;
    const involved = [
      ...injected.map(({ fault }) => fault.client),
      ...history.believed.flatMap((one) => one.client ?? []),
    ];
    const stops = involved
      .filter((id) => id !== silence?.fault.client)
      .map((id) => timeOf(id, "crashed", ...FINAL_STATES) ?? Infinity);
    const quietFrom = Math.max(...stops, ...faultEnds, ...history.held.map(({ from }) => from));
    const arrivedLongAfter = (timeOf(client, "acquiring") ?? 0) >= quietFrom + wait;
    if (involved.length > 0 && arrivedLongAfter)
      return { kind: "no-progress", at, client, other: null, cause: "shut-out" };
  }
  return null;
}

export function staleWriteIn({ resource }: LabView): LabFailure | null {
  const write = resource?.writes.find(({ fate, miscount }) => fate === "stale" || miscount);
  if (write === undefined) return null;
  if (write.miscount)
    return { kind: "stale-write", at: write.at, client: write.client, other: null, cause: "miscount" };
  const earlier = resource?.writes.findLast(({ fate, event }) => fate !== "refused" && event < write.event);
  const cause = write.count === undefined ? "overwrite" : "lost-increment";
  return { kind: "stale-write", at: write.at, client: write.client, other: earlier?.client ?? null, cause };
}

interface StateChange {
  readonly at: Micros;
  readonly client: ProcessId | null;
  readonly state: string;
}

/** A property that no client put to the test has not held: it was not tested. */
export function propertiesAtRisk(run: FinishedRun): FailureKind[] {
  const changes = run.events.flatMap(({ at, process: client, event }) => {
    const state = event.type === "program-state" ? event.state : event.type === "program-knows" ? null : "crashed";
    return state === null ? [] : { at, client, state };
  });
  const risks: Readonly<Record<FailureKind, boolean>> = {
    overlap: hasRivalCompeted(run, changes),
    "stale-write": hasTwoWriters(run, changes),
    "no-progress": hasRivalFinished(run, changes),
  };
  return (Object.keys(risks) as FailureKind[]).filter((kind) => risks[kind]);
}

/** Whether a client wanted the lock, during or after the fault, behind another that believed that it held it. */
function hasRivalCompeted({ history, injected }: FinishedRun, changes: readonly StateChange[]): boolean {
  const { at: since = 0, fault } = injected[0] ?? {};
  return changes.some(({ at, client, state }, i) => {
    if (state !== "acquiring" && state !== "waiting") return false;
    const until = changes.find((next, k) => k > i && next.client === client)?.at ?? Infinity;
    // A rival that acquires the lock after a fault has competed too, even if the holder had noticed by then.
    const from = fault ? since : at;
    const isAhead = (hold: LabView["believed"][number]): boolean => {
      const isRival = hold.client !== client && !hold.otherLock;
      return isRival && hold.from <= until && (hold.to ?? Infinity) >= from;
    };
    return until >= since && history.believed.some(isAhead);
  });
}

function hasTwoWriters({ history: { goal, resource } }: FinishedRun, changes: readonly StateChange[]): boolean {
  const writers =
    goal === "version"
      ? changes.filter(({ state }) => state === "acquiring")
      : (resource?.counter?.reads ?? resource?.writes ?? []);
  return new Set(writers.map(({ client }) => client)).size > 1;
}

/** Without a fault, the rivals are those of the first client. A fault of a server makes every client a rival. */
function hasRivalFinished({ injected }: FinishedRun, changes: readonly StateChange[]): boolean {
  const { at: since = 0, fault } = injected[0] ?? {};
  const victim = fault === undefined ? changes[0]?.client : fault.target === "client" ? fault.client : undefined;
  return changes.some(({ at, client, state }) => state === "done" && at > since && client !== victim);
}

export function troublesIn({ lab, history, events }: FinishedRun): ClientTrouble[] {
  const contenders = contendersOf(lab);
  return history.clients.flatMap((view): ClientTrouble[] => {
    const { id: client, state, liveness } = view;
    if (!contenders.includes(client) || isDown(liveness)) return [];
    const error = view.error ?? variableOf(view, namesOf(lab.system).variables.error) ?? null;
    const failure = events.find(({ process, event }) => process === client && event.type === "program-failed")?.event;
    if (failure?.type === "program-failed" && failure.line !== undefined)
      return [{ client, ending: "threw", error, line: failure.line, isRefusal: failure.isRefusal === true }];
    if (error !== null) return [{ client, ending: view.error ? "threw" : "error", error }];
    if (state === "gave-up") return [{ client, ending: state, error }];
    if (FINAL_STATES.has(state)) return [];
    const line = lab.source && lineOfStep(mainThreadOf(view)?.step ?? "");
    const place = { ...(line && { line }), ...(state === "releasing" && { isReleasing: true as const }) };
    return [{ client, ending: "never", error, ...place }];
  });
}
