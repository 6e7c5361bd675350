/** Generates the golden runs, a dozen or more per kind. Golden files that already exist do not depend on this code. */
import { SECOND } from "../../engine/base/units.ts";
import { LAB_CASES } from "../../engine/labs/all-cases.ts";
import { backingSystemOf, type LabConfig } from "../../engine/labs/config.ts";
import { programNamed } from "../../engine/labs/systems.ts";
import { DEFAULT_CONFIG, type RunConfig } from "../../engine/run/config.ts";
import { Run } from "../../engine/run/run.ts";
import { RULE_CASES } from "../../engine/run/rule-cases.ts";
import { ALL_SYSTEMS } from "../../engine/run/systems.ts";
import type { ProcessId } from "../../engine/bus/command.ts";
import { recordOf } from "../../engine/story/record.ts";
import { RELEASES } from "../../engine/systems/etcd/core/releases.ts";
import { fuzzCluster } from "../../engine/verify/fuzz/cluster.ts";
import type { ScenarioResult } from "../../engine/verify/run.ts";
import { gatewayRuns } from "./gateway-runs.ts";
import type { NamedRun } from "./golden.ts";

const DOZEN = Array.from({ length: 12 }, (_, i) => i + 1);

const TYPED = {
  keys: "put a 1; put a 2; get a --rev 2; del a; compact 3; get a --rev 2",
  txn: `put a 1\ntxn <<EOF\nvalue("a") = "1"\n\nput b yes\n\nput b no\n\nEOF\nget b -w json`,
  leases: "lease grant 2; lease list; lock job echo held; elect boss me",
  watch: "put a 1; put a 2; watch a --rev 1",
  users: "user add root:pw; user grant-role root root; auth enable; get a; put a 1 --user root:pw",
  members: "member add n4 --learner --peer-urls=http://n4:2380; member list; endpoint status -w table; defrag",
};

export const KINDS: Readonly<Record<string, () => (NamedRun | Promise<NamedRun>)[]>> = {
  "raft-faults": () => DOZEN.map((seed) => runOfScenario(fuzzCluster(seed, { length: 3 * SECOND }))),
  "raft-stories": () => RULE_CASES.map((story) => ({ name: story.id, endsAt: story.endsAt, ...recordOf(story.id) })),
  "etcd-faults": () => DOZEN.map((seed) => runOfScenario(fuzzCluster(seed, { system: "etcd", length: 3 * SECOND }))),
  "etcd-console": () =>
    RELEASES.flatMap((release) =>
      Object.entries(TYPED).map(([name, text]) => consoleRun(`${name} ${release}`, { release }, text)),
    ),
  gateway: gatewayRuns,
  ...Object.fromEntries(
    LAB_CASES.map(({ lab }) => libraryOf(lab)).map((system) => [`locks-${system}`, () => lockStories(system)]),
  ),
};

function runOfScenario({ scenario: { spec }, commands, at }: ScenarioResult): NamedRun {
  return { name: `seed ${spec.seed}`, endsAt: at, spec, commands };
}

async function consoleRun(name: string, etcd: RunConfig["etcd"], text: string): Promise<NamedRun> {
  const config: RunConfig = {
    ...DEFAULT_CONFIG,
    system: "etcd",
    members: 3,
    timing: "etcd",
    clients: 0,
    etcd: { ...etcd, console: true },
  };
  const run = new Run({ seed: 1, config }, [], undefined, ALL_SYSTEMS);
  await run.advance(10 * SECOND);
  run.command({ type: "console", client: "c1" as ProcessId, input: { do: "line", text } });
  return { name, endsAt: 15 * SECOND, spec: run.spec, commands: run.commands };
}

/** A lock with its own client library is a separate kind. */
function libraryOf({ system, variant }: LabConfig): string {
  return programNamed(`${system}-${variant}`).driver === undefined ? backingSystemOf(system) : system;
}

/** For each lock program, the story with the most steps, plus further stories up to a dozen. */
function lockStories(system: string): NamedRun[] {
  const stories = LAB_CASES.filter(({ lab }) => libraryOf(lab) === system && lab.clients.length <= 10).toSorted(
    (a, b) => b.steps.length - a.steps.length,
  );
  const chosen = new Set(
    new Map(stories.toReversed().map((story) => [`${story.lab.system}-${story.lab.variant}`, story])).values(),
  );
  for (const story of stories) if (chosen.size < DOZEN.length) chosen.add(story);
  return Array.from(chosen, ({ id, lab, endsAt }) => ({
    name: id,
    endsAt: lab.warmUp + Math.round(endsAt * SECOND),
    ...recordOf(id),
  }));
}
