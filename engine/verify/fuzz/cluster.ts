/** One fuzz run of a Raft or etcd cluster. The seed determines the config, the workload and the faults. */
import { type Rng, rngFor } from "../../base/rng.ts";
import { type Micros, MS } from "../../base/units.ts";
import type { RunConfig } from "../../run/config.ts";
import { pick } from "../../bus/commands/random-fault.ts";
import type { SystemName } from "../../systems/all/about.ts";
import { type TimingProfile, timingOf, TIMINGS } from "../../systems/contract/config.ts";
import { run, type RunOptions, type ScenarioResult } from "../run.ts";
import type { Property } from "../scenario.ts";
import { GENERATORS } from "./generators.ts";
import { Nemesis } from "./nemesis.ts";

export interface ClusterFuzzOptions extends Omit<RunOptions, "source"> {
  /** Default: the register. */
  readonly system?: SystemName;
  /** How long faults are injected. */
  readonly length: Micros;
  readonly properties?: readonly Property[];
}

/** The bound on recovery, in the longest election timeouts. */
const RECOVERY_TIMEOUTS = 30;
const ETCD_MEMBERS_MAX = 5;

export function fuzzCluster(
  seed: number,
  { system = "register", length, properties, ...options }: ClusterFuzzOptions,
): ScenarioResult {
  const rng = rngFor(seed, "chaos");
  const drawn = drawConfig(rng);
  const isEtcd = system === "etcd";
  // These choices have a stream of their own, so that they leave the other seeds' runs as they are.
  const operator = rngFor(seed, "operator");
  const own = isEtcd && operator.below(3) === 0 ? GENERATORS.filter(({ isOptIn }) => isOptIn) : [];
  const config = isEtcd ? forEtcd(drawn, operator) : drawn;
  const { tick, electionTicks, electionSpreadTicks } = timingOf(config);
  const within = RECOVERY_TIMEOUTS * (electionTicks + electionSpreadTicks) * tick;
  const usual: Property[] = [
    { is: "invariants" },
    ...(isEtcd ? [{ is: "history" } as const] : []),
    { is: "no-exception" },
    { is: "recovery", from: length, within },
  ];
  return run(
    { spec: { seed, config }, faults: [], endsAt: length + within, properties: properties ?? usual },
    { ...options, source: new Nemesis(rng, config, length, own) },
  );
}

function forEtcd(drawn: RunConfig, rng: Rng): RunConfig {
  const heartbeatMs = pick(rng, [30, 50, 100, 250]);
  const timers = { heartbeatMs, electionMs: rng.between(5 * heartbeatMs, 20 * heartbeatMs) };
  // The latencies were drawn for the profile's election timeout, which must not get shorter.
  const { tick, electionTicks } = timingOf(drawn);
  const hasTimers = rng.below(3) === 0 && timers.electionMs * MS >= tick * electionTicks;
  const [members, clients] = [Math.min(ETCD_MEMBERS_MAX, drawn.members), Math.max(2, drawn.clients)];
  return { ...drawn, system: "etcd", members, clients, ...(hasTimers && { timers }) };
}

const SIZES = [1, 2, 3, 3, 3, 3, 4, 5, 5, 5, 6, 7, 9] as const;
const PROFILES: readonly TimingProfile[] = ["paper", "paper", "wide", "wide", "etcd"];

function drawConfig(rng: Rng): RunConfig {
  const timing = pick(rng, PROFILES);
  const { tick, electionTicks } = TIMINGS[timing];
  const latencyMax = pick(rng, [1 * MS, 16 * MS, Math.floor((electionTicks * tick) / 8)]);
  return {
    members: pick(rng, SIZES),
    timing,
    preVote: rng.below(2) === 0,
    checkQuorum: rng.below(4) > 0,
    network: {
      latencyMin: Math.ceil(latencyMax / 4),
      latencyMax,
      lossPerMillion: pick(rng, [0, 0, 5_000, 20_000]),
      duplicatePerMillion: pick(rng, [0, 0, 10_000]),
      reorderPerMillion: pick(rng, [0, 0, 50_000]),
    },
    disk: { fsyncMin: 500, fsyncMax: pick(rng, [1 * MS, 3 * MS, 8 * MS]), tornWrites: rng.below(2) === 0 },
    clients: 1 + rng.below(3),
    snapshotEntries: pick(rng, [10, 30, 100, 1_000]),
  };
}
