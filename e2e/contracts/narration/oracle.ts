/**
 * An independent record of a run's state. It reads the simulation, and uses neither the replay nor the story's facts.
 */
import { isEqual } from "../../../engine/base/share.ts";
import { linkKey, type Micros, type ProcessId } from "../../../engine/index.ts";
import { systemOf } from "../../../engine/labs/systems.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import type { TraceEvent } from "../../../engine/bus/events.ts";
import type { Plot, RecordedAction } from "../../../engine/api/replay.ts";
import { commandsAt } from "../../../engine/verify/fault.ts";
import { holds } from "../../../engine/verify/predicate.ts";
import { Simulation } from "../../../engine/verify/simulation.ts";
import type { ProcessState } from "../../../engine/verify/state.ts";
import { faultsOf } from "../../../engine/verify/story-steps.ts";
import { LockTruth } from "./lock-truth.ts";

export interface Snapshot {
  readonly at: Micros;
  readonly processes: ReadonlyMap<ProcessId, Readonly<ProcessState>>;
  readonly members: readonly ProcessId[];
  readonly leader: ProcessId | null;
  readonly lastElected: ProcessId | null;
  readonly hasQuorum: boolean;
  readonly hasElection: boolean;
  readonly cuts: ReadonlySet<string>;
  readonly primaries: readonly ProcessId[];
  readonly holder: ProcessId | null;
  readonly believers: readonly ProcessId[];
}

/** Besides the lock and the primaries, only these events change a snapshot. */
const CHANGES = /^(?:cut|mended|booted|resumed|paused|crashed|panicked|retired|recovered|role-changed|conf-switched)$/;

/** The state after each instant at which it changed, on the story's clock. */
export function snapshotsOf(
  { spec, startsAt, steps }: Plot,
  own: readonly RecordedAction[],
  until: Micros,
): Snapshot[] {
  const { lab } = spec.config;
  const lock = lab && new LockTruth(lab);
  const roleIn = lab && systemOf(lab).roleIn;
  const promoted = new Set<ProcessId>();
  const cuts = new Set<string>();
  let hasChanged = true;
  const faults = [...faultsOf(steps), ...own.map(({ at, command }) => commandsAt(at, command))];
  const listener = (traced: TraceEvent): void => {
    const { process, event } = traced;
    lock?.add(traced);
    const role = event.type === "crashed" || event.type === "panicked" ? "down" : roleIn?.(event);
    if (process !== null && role) promoted[role === "primary" ? "add" : "delete"](process);
    hasChanged ||= CHANGES.test(event.type);
    if (event.type === "cut") for (const link of event.links) cuts.add(linkKey(link));
    if (event.type === "mended") for (const link of event.links) cuts.delete(linkKey(link));
  };
  const simulation = new Simulation(ALL_SYSTEMS, { spec, startsAt, faults }, { listener });
  const { state, sim, injector } = simulation;
  const snapshots: Snapshot[] = [];
  const after = (now: Micros): Micros => Math.min(sim.nextAt, injector.nextAt, lock?.expiryAfter(now) ?? Infinity);
  for (let now = startsAt; now <= startsAt + until; now = after(now)) {
    simulation.runUntil(now);
    const primaries = [...promoted].filter((id) => state.processes.get(id)?.status === "running");
    const [holder, believers] = [lock?.holderAt(now) ?? null, [...(lock?.believers ?? [])]];
    const last = snapshots.at(-1);
    if (!hasChanged && isEqual([primaries, holder, believers], [last?.primaries, last?.holder, last?.believers]))
      continue;
    hasChanged = false;
    snapshots.push({
      at: now - startsAt,
      processes: new Map(Array.from(state.processes, ([id, process]) => [id, { ...process }])),
      members: state.members.map(({ id }) => id),
      leader: state.leader,
      lastElected: state.lastElected,
      hasQuorum: holds({ is: "quorum" }, state),
      hasElection: holds({ is: "election" }, state),
      cuts: new Set(cuts),
      primaries,
      holder,
      believers,
    });
  }
  return snapshots;
}
