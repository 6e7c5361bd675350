/** Judges a finished run: how it failed, and which properties it could have violated. */
import type { Micros } from "../../base/units.ts";
import { namesOf } from "../../labs/catalog.ts";
import type { LabConfig } from "../../labs/config.ts";
import { variableOf } from "../../labs/threads.ts";
import type { ProcessId } from "../../sim/command.ts";
import type { TraceEvent } from "../../sim/events.ts";
import { isDown } from "../../sim/sim-process.ts";
import type { LabView, Overlap } from "../../trace/lab-view.ts";
import { contendersOf } from "./lab-setups.ts";
import type { ClientTrouble, FailureKind, InjectedLabFault, LabFailure } from "./lab-types.ts";

export const FINAL_STATES: ReadonlySet<string> = new Set(["done", "gave-up", "failed"]);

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
function isUnavoidable({ first, second, from }: Overlap, { history, injected }: FinishedRun): boolean {
  const holds = [first, second].map((client) => {
    const belief = history.believed.findLast((one) => one.client === client && one.from <= from);
    return history.held.find((hold) => hold.client === client && hold.from === belief?.grantedAt);
  });
  const ended = holds.filter((hold) => (hold?.to ?? Infinity) <= from);
  const wasPaused = (client: ProcessId | null, at: Micros): boolean =>
    injected.some(
      (one) => one.fault.kind === "pause" && one.fault.client === client && one.at <= at && at <= (one.until ?? at),
    );
  return (
    !holds.includes(undefined) &&
    ended.length > 0 &&
    ended.every(
      (hold) => ["expired", "revoked"].includes(hold?.ending ?? "") && wasPaused(hold?.client ?? null, hold?.to ?? 0),
    )
  );
}

export function staleWriteIn({ resource }: LabView): LabFailure | null {
  const write = resource?.writes.find(({ fate }) => fate === "stale");
  if (write === undefined) return null;
  const earlier = resource?.writes.findLast(({ fate, event }) => fate !== "refused" && event < write.event);
  const cause = write.count === undefined ? "overwrite" : "lost-increment";
  return { kind: "stale-write", at: write.at, client: write.client, other: earlier?.client ?? null, cause };
}

/** A property that no client put to the test has not held: it was not tested. */
export function propertiesAtRisk({ history, injected, events }: FinishedRun): FailureKind[] {
  const { at: since = 0, fault } = injected[0] ?? {};
  const states = events.flatMap(({ at, process: client, event }) => {
    const state = event.type === "program-state" ? event.state : event.type === "program-knows" ? null : "crashed";
    return state === null ? [] : { at, client, state };
  });
  const hasCompeted = states.some(({ at, client, state }, i) => {
    if (state !== "acquiring" && state !== "waiting") return false;
    const until = states.find((next, k) => k > i && next.client === client)?.at ?? Infinity;
    // A rival that acquires the lock after a fault has competed too, even if the holder had noticed by then.
    const isAhead = (hold: LabView["believed"][number]): boolean =>
      hold.client !== client && !hold.otherLock && hold.from <= until && (hold.to ?? Infinity) >= (fault ? since : at);
    return until >= since && history.believed.some(isAhead);
  });
  const writers =
    history.goal === "version"
      ? states.filter(({ state }) => state === "acquiring")
      : (history.resource?.counter?.reads ?? history.resource?.writes ?? []);
  const victim = fault?.target === "client" ? fault.client : states[0]?.client;
  const isRival = (client: ProcessId | null): boolean => client !== victim || fault?.target === "leader";
  const risks: Readonly<Record<FailureKind, boolean>> = {
    overlap: hasCompeted,
    "stale-write": new Set(writers.map(({ client }) => client)).size > 1,
    "no-progress": states.some(({ at, client, state }) => state === "done" && at > since && isRival(client)),
  };
  return (Object.keys(risks) as FailureKind[]).filter((kind) => risks[kind]);
}

export function troublesIn({ lab, history }: FinishedRun): ClientTrouble[] {
  const contenders = contendersOf(lab);
  return history.clients.flatMap((view): ClientTrouble[] => {
    const { id: client, state, liveness } = view;
    if (!contenders.includes(client) || isDown(liveness)) return [];
    const error = view.error ?? variableOf(view, namesOf(lab.system).variables.error) ?? null;
    return error !== null || !FINAL_STATES.has(state)
      ? [{ client, error, ...(view.error && { isUncaught: true }) }]
      : [];
  });
}
