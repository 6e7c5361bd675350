/** Starts a staged incident or its cure in the live player. Loaded on first use. */
import {
  type Both,
  type Branches,
  isEqual,
  type Micros,
  type RunConfig,
  type RunSpec,
  SECOND,
} from "../../../engine/index.ts";
import type { Incident } from "../../../engine/api/incidents.ts";
import {
  type IncidentId,
  type Side,
  sideOf,
  type StagedIncident,
  type StagedRun,
  startOf,
} from "../../../engine/api/staged-incidents.ts";
import { prefersStill } from "../../shared/ui/use-media.ts";
import { readRunState, type RunState } from "../store/run-state.ts";
import type { LivePlayback } from "./controls.ts";

/** The healthy time that is shown before the first fault. */
const LEAD: Micros = SECOND;
/** At normal speed, no incident plays for longer than this. */
const PLAYS_FOR: Micros = 20 * SECOND;

/** @param cluster takes the place of the current run's cluster */
export async function startIncident(
  player: LivePlayback,
  id: IncidentId,
  signal: AbortSignal,
  cluster?: RunConfig,
): Promise<void> {
  const { spec, incident } = readRunState(player.runId);
  const request = player.latestRequest;
  const base = { seed: spec.seed, config: cluster ?? incident?.base ?? spec.config };
  const staged = await player.compute((engine) => engine.stageIncident(id, base));
  if (request === player.latestRequest && !signal.aborted) await playSide(player, staged, 0, {});
}

/** A cure on the same cluster is a branch, so the run without it stays in the list of branches. */
export async function playCure(player: LivePlayback, incident: StagedIncident, names: Both<string>): Promise<void> {
  await playBeside(player, { ...incident, isCured: true }, 1, names);
}

export async function playBeside(
  player: LivePlayback,
  incident: StagedIncident,
  side: Side,
  names: Both<string>,
): Promise<void> {
  const [run, other] = [incident.runs[side], incident.runs[side === 0 ? 1 : 0]];
  const isBranch = incident.isCured === true && isEqual(run.config, other.config);
  const future = { name: names[side === 0 ? 1 : 0], commands: other.commands, n: other.n, at: other.until };
  await playSide(player, incident, side, isBranch ? { name: names[side], futures: [future] } : {});
}

async function playSide(player: LivePlayback, incident: StagedIncident, side: Side, branches: Branches): Promise<void> {
  const run = incident.runs[side];
  player.pause();
  // Auto speed would slow down for every election, and an incident would take minutes.
  if (
    !(await player.restart({ ...specOf(player, incident), config: run.config }, run.commands, { incident, speed: 1 }))
  )
    return;
  const request = player.latestRequest;
  if (branches.futures) await player.setBranches(branches);
  const from = startOf(run) - LEAD;
  await player.runTo(prefersStill() ? run.until : from);
  if (request !== player.latestRequest || prefersStill()) return;
  player.playPlan([{ to: run.until, factor: Math.max(1, (run.until - from) / PLAYS_FOR) }]);
}

/** The runs of a stored incident keep the rules of the engine that has staged them. */
function specOf(player: LivePlayback, { runs }: StagedIncident): RunSpec {
  const { spec, incident } = readRunState(player.runId);
  return incident?.runs === runs ? spec : { seed: spec.seed, config: spec.config };
}

export async function skipToCost(player: LivePlayback, { until }: StagedRun): Promise<void> {
  player.pause();
  await player.runTo(until);
  await player.stop();
}

const costs = new WeakMap<StagedRun, Promise<Incident>>();

export function costOf(player: LivePlayback, run: StagedRun): Promise<Incident> {
  const { spec } = readRunState(player.runId);
  const cost = costs.get(run) ?? player.compute((engine) => engine.costOfStaged(spec, run));
  costs.set(run, cost);
  return cost;
}

/** The incident's run that is on screen. Null if the user has changed it before its cost was known. */
export function shownSide({ incident, spec, recording }: RunState): Side | null {
  return incident === undefined ? null : sideOf(incident, spec.config, recording?.commands);
}
