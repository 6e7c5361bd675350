/**
 * An independent record of a run's state. It reads the simulation, and uses neither the replay nor the story's facts.
 */
import { linkKey, type Micros, type ProcessId } from "../../engine/index.ts";
import { ALL_SYSTEMS } from "../../engine/scenario/systems.ts";
import type { TraceEvent } from "../../engine/sim/events.ts";
import type { Plot, RecordedAction } from "../../engine/replay.ts";
import { commandsAt } from "../../engine/verify/fault.ts";
import { LabObserver } from "../../engine/verify/lab.ts";
import { holds } from "../../engine/verify/predicate.ts";
import { Simulation } from "../../engine/verify/simulation.ts";
import type { ProcessState } from "../../engine/verify/state.ts";
import { faultsOf } from "../../engine/verify/story-steps.ts";

interface ClusterSnapshot {
  readonly at: Micros;
  readonly processes: ReadonlyMap<ProcessId, Readonly<ProcessState>>;
  readonly members: readonly ProcessId[];
  readonly leader: ProcessId | null;
  readonly lastElected: ProcessId | null;
  readonly hasQuorum: boolean;
  readonly hasElection: boolean;
  readonly cuts: ReadonlySet<string>;
  readonly primaries: readonly ProcessId[];
}

export interface Snapshot extends ClusterSnapshot {
  readonly holder: ProcessId | null;
  readonly believers: readonly ProcessId[];
}

/** Only these events change a cluster snapshot. */
const CHANGES = /^(?:cut|mended|booted|resumed|paused|crashed|panicked|retired|recovered|role-changed|conf-switched)$/;

/** The state after each instant at which it changed, on the story's clock. */
export function snapshotsOf(plot: Plot, own: readonly RecordedAction[], until: Micros): Snapshot[] {
  const { spec, startsAt } = plot;
  const lab = spec.config.lab === undefined ? null : new LabObserver(spec.config.lab);
  const ofCluster = simulate(plot, own, until, lab);
  const { held = [], believed = [] } = lab?.history(startsAt + until) ?? {};
  const edges = [...held, ...believed].flatMap(({ from, to }) => [from, to ?? from]);
  const times = new Set([...ofCluster.map(({ at }) => at), ...edges.map((at) => Math.max(0, at - startsAt))]);
  return [...times]
    .sort((a, b) => a - b)
    .map((at) => {
      const cluster = ofCluster.findLast((one) => one.at <= at) as ClusterSnapshot;
      const covers = ({ from, to }: { readonly from: Micros; readonly to: Micros | null }): boolean =>
        from <= startsAt + at && (to === null || startsAt + at < to);
      return {
        ...cluster,
        at,
        holder: held.findLast(covers)?.client ?? null,
        believers: believed.filter(covers).flatMap(({ client }) => client ?? []),
      };
    });
}

function simulate(
  { spec, startsAt, steps }: Plot,
  own: readonly RecordedAction[],
  until: Micros,
  lab: LabObserver | null,
): ClusterSnapshot[] {
  const cuts = new Set<string>();
  let hasChanged = true;
  const faults = [...faultsOf(steps), ...own.map(({ at, command }) => commandsAt(at, command))];
  const listener = (traced: TraceEvent): void => {
    const { event } = traced;
    lab?.add(traced);
    hasChanged ||= CHANGES.test(event.type);
    if (event.type === "cut") for (const link of event.links) cuts.add(linkKey(link));
    if (event.type === "mended") for (const link of event.links) cuts.delete(linkKey(link));
  };
  const simulation = new Simulation(ALL_SYSTEMS, { spec, startsAt, faults }, { listener });
  const { state, sim, injector } = simulation;
  const snapshots: ClusterSnapshot[] = [];
  for (let now = startsAt; now <= startsAt + until; now = Math.min(sim.nextAt, injector.nextAt)) {
    simulation.runUntil(now);
    const primaries = (lab?.history(now).primaries ?? []).filter((id) => state.processes.get(id)?.status === "running");
    if (!hasChanged && String(primaries) === String(snapshots.at(-1)?.primaries)) continue;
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
    });
  }
  return snapshots;
}
