/** Stages an incident as two runs of ordinary commands, and measures what a staged run costs. */
import { type Micros, SECOND } from "../base/units.ts";
import type { RunConfig, RunSpec } from "../run/config.ts";
import { recordAccount } from "../run/record-account.ts";
import type { SystemRegistry } from "../run/registry.ts";
import { timingOf } from "../systems/contract/config.ts";
import { type Incident, incidentIn, lockOutcome } from "../trace/incident.ts";
import { clustersFor, fitsOwnCluster } from "./clusters.ts";
import { Director } from "./director.ts";
import { type IncidentId, type StagedIncident, type StagedRun, startOf } from "./incident.ts";
import { type Script, scriptsOf } from "./scripts.ts";

/** The healthy time before the first fault. */
const PRELUDE: Micros = 3 * SECOND;
/** After the last command, the writes in flight need this long to end. Elections come on top. */
const WRITES_END_WITHIN: Micros = 6 * SECOND;
const ELECTION_TIMEOUTS = 4;
/** A new leader restarts the leases, so a lock is lost one TTL late. Nobody waits for a longer TTL than this. */
const TTL_AWAITED_MAX: Micros = 60 * SECOND;

function aftermathOf(config: RunConfig): Micros {
  const { tick, electionTicks } = timingOf(config);
  const ttl = Math.min(TTL_AWAITED_MAX, config.lab?.params.ttl ?? 0);
  return ELECTION_TIMEOUTS * tick * electionTicks + Math.max(WRITES_END_WITHIN, ttl);
}

function stageRun(registry: SystemRegistry, spec: RunSpec, script: Script): StagedRun {
  const { config } = spec;
  const run = new Director(registry, spec);
  run.wait(config.lab?.warmUp ?? 0);
  run.leader();
  run.wait(PRELUDE);
  script(run);
  run.wait(aftermathOf(config));
  return { config, commands: run.commands, until: run.now, n: run.events };
}

export function stageIncident(registry: SystemRegistry, id: IncidentId, { seed, config }: RunSpec): StagedIncident {
  const [harmed, cured] = clustersFor(id, config);
  const [harm, cure] = scriptsOf(id, harmed);
  return {
    id,
    base: config,
    isOwn: fitsOwnCluster(id, config),
    runs: [stageRun(registry, { seed, config: harmed }, harm), stageRun(registry, { seed, config: cured }, cure)],
  };
}

/** Everything from the first fault on counts. `lock` is about the client that held it at that fault. */
export function costOfStaged(registry: SystemRegistry, spec: RunSpec, run: StagedRun): Incident {
  const { config, commands, until } = run;
  const { account } = recordAccount(registry, { spec: { ...spec, config }, commands }, until);
  const whole = { from: startOf(run), to: until };
  // The holder may go down with the first fault, so it is looked up just before.
  const lock = lockOutcome(account, [{ ...whole, from: whole.from - 1 }], until, until);
  return { ...incidentIn(account, whole, until), lock };
}
