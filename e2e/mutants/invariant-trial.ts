/** Checks one invariant, with the others switched off, on each system that runs Raft. Prints JSON. */
import { argv } from "node:process";
import { rngFor } from "../../engine/base/rng.ts";
import { MS, SECOND } from "../../engine/base/units.ts";
import type { InvariantName } from "../../engine/invariants/violation.ts";
import { DEFAULT_CONFIG, type RunConfig } from "../../engine/run/config.ts";
import { invariantsOf } from "../../engine/run/invariants.ts";
import type { Command, MembershipStep, ProcessId } from "../../engine/bus/command.ts";
import { commandsAt, type Fault } from "../../engine/verify/fault.ts";
import { lockScenario } from "../../engine/verify/fuzz/locks.ts";
import { Nemesis } from "../../engine/verify/fuzz/nemesis.ts";
import { run } from "../../engine/verify/run.ts";
import type { CasesResult } from "./runner.ts";

export interface InvariantRequest {
  /** Default: all invariants, on a few seeds. */
  readonly rule?: InvariantName;
  readonly systems?: readonly RaftSystem[];
  readonly except?: readonly RaftSystem[];
}

const CLUSTER: RunConfig = { ...DEFAULT_CONFIG, members: 3, clients: 3, timing: "etcd" };
const CONFIGS = {
  register: () => CLUSTER,
  etcd: (): RunConfig => ({ ...CLUSTER, system: "etcd" }),
  zookeeper: (seed: number) => labConfig(seed, "zookeeper-mended"),
  kubernetes: (seed: number) => labConfig(seed, "kube-lease-published"),
} as const;
export type RaftSystem = keyof typeof CONFIGS;

const SEEDS = 100;
const SEEDS_WITHOUT_MUTANT = 5;
const LENGTH = 40 * SECOND;

const [N1, N2, N3] = ["n1", "n2", "n3"] as unknown as readonly [ProcessId, ProcessId, ProcessId];
const change = (step: MembershipStep): Command => ({
  type: "membership",
  member: N1,
  transition: "auto",
  steps: [step],
});

/** The nemesis changes membership only for the register, so these faults do it for every system. */
const MEMBERSHIP: readonly Fault[] = [
  commandsAt(5 * SECOND, change({ operation: "add-learner", id: N3 }), change({ operation: "add-learner", id: N2 })),
  commandsAt(6 * SECOND, { type: "snapshot", process: N1 }),
  { trigger: { on: "time", at: 7 * SECOND }, action: { do: "restart", target: { process: N1 } } },
  { ...commandsAt(8 * SECOND, { type: "partition", groups: [[N1, N2], [N3]] }), duration: 5 * SECOND },
];

/** Members with a slow disk lag behind the leader. */
const TRANSFERS: readonly Fault[] = [N1, N2, N3].flatMap((process, i) => {
  const quality = { fsyncMin: 4 * SECOND, fsyncMax: 4 * SECOND, tornWrites: false };
  const from = (5 + 10 * i) * SECOND;
  return [
    { ...commandsAt(from, { type: "disk", process, quality }), duration: 5 * SECOND },
    commandsAt(from + 3 * SECOND, { type: "transfer", to: process }),
  ];
});

/** The first seeds run these schedules, and the others the nemesis. */
const SCHEDULES = [MEMBERSHIP, TRANSFERS];

function labConfig(seed: number, program: string): RunConfig {
  const { config } = lockScenario(seed, program).spec;
  const { lab } = config;
  // Clients hold the lock only briefly, so that the log keeps growing for the whole run.
  return lab === undefined
    ? config
    : { ...config, lab: { ...lab, params: { ...lab.params, work: 500 * MS, rounds: 50 } } };
}

function violationOn(system: RaftSystem, seed: number, only: InvariantName | undefined): string | undefined {
  const config = CONFIGS[system](seed);
  const faults = SCHEDULES[seed - 1];
  const properties = [{ is: "invariants", ...(only !== undefined && { only }) } as const];
  const scenario = { spec: { seed, config }, faults: faults ?? [], endsAt: LENGTH, properties };
  const options = faults !== undefined ? {} : { source: new Nemesis(rngFor(seed, "invariants"), config, LENGTH) };
  return run(scenario, options).failures[0]?.violation?.rule;
}

function trial({
  rule,
  systems = Object.keys(CONFIGS) as RaftSystem[],
  except = [],
}: InvariantRequest): CasesResult["failed"] {
  const seeds = Array.from({ length: rule === undefined ? SEEDS_WITHOUT_MUTANT : SEEDS }, (_, i) => i + 1);
  const results = systems
    .filter(
      (system) => !except.includes(system) && (rule === undefined || invariantsOf(CONFIGS[system](1)).includes(rule)),
    )
    .map((system) => ({ system, seed: seeds.find((seed) => violationOn(system, seed, rule) !== undefined) }));
  const missed = results.filter(({ seed }) => seed === undefined).map(({ system }) => system);
  if (missed.length === results.length) return [];
  const name = missed.length === 0 ? (rule ?? "invariants") : `not on ${missed.join(", ")}`;
  return [{ name, failure: results.map(({ system, seed }) => `${system} seed ${seed}`).join(", ") }];
}

process.stdout.write(`${JSON.stringify({ failed: trial(JSON.parse(argv[2] ?? "{}") as InvariantRequest) })}\n`);
