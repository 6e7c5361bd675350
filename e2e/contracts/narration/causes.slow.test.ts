/** Each cause that is named for an election must be what the raw trace shows, and a single fault must be named. */
import { beforeAll, describe, expect, it } from "vitest";
import { languageOf, loadLang } from "../../../app/i18n/language.ts";
import { drawnSystemOf } from "../../../app/views/picture/by-system.ts";
import { raftSpec, ScriptedRun } from "../../../app/views/picture/testing.ts";
import { rngFor } from "../../../engine/base/rng.ts";
import { MS, type ProcessId, type RunSpec, SECOND } from "../../../engine/index.ts";
import type { ElectionCause, Obstacle } from "../../../engine/trace/election-cause.ts";
import { IS_LONG_TIER } from "../../../scripts/test/sample.ts";
import { pick } from "./stack/faults.ts";
import { type FaultName, FAULTS, Scene } from "./stack/incidents/scenes.ts";
import { seedsOf, TERMINALS } from "./stack/testing.ts";

const SEEDS = seedsOf(12);
const NAMES = Object.keys(FAULTS) as FaultName[];

function etcdSpec(members: number, writer: boolean, preVote: boolean): RunSpec {
  const { config } = TERMINALS;
  return { ...TERMINALS, config: { ...config, members, preVote, etcd: { ...config.etcd, writer } } };
}

const CLUSTERS: readonly (readonly [string, RunSpec])[] = [
  ...[3, 5].flatMap((members) =>
    [false, true].flatMap((writer) =>
      [false, true].map(
        (preVote) =>
          [`etcd members=${members} writer=${writer} preVote=${preVote}`, etcdSpec(members, writer, preVote)] as const,
      ),
    ),
  ),
  ...["members=3", "members=5", "members=5 preVote=true"].map(
    (settings) => [`raft ${settings}`, raftSpec(settings)] as const,
  ),
];

const isNamed = ({ obstacles, hasLateVotes }: ElectionCause): boolean => obstacles.length > 0 || hasLateVotes;

beforeAll(() => loadLang("en"));

// etcd is slow to simulate, so only the long tier gives each of its clusters every fault.
it("a single fault is named rightly, and for at least 95% of the campaigns", async () => {
  const [failures, campaigns] = [[] as string[], [] as ElectionCause[]];
  for (const seed of SEEDS)
    for (const [i, [cluster, spec]] of CLUSTERS.entries())
      for (const name of NAMES.filter((_, j) => IS_LONG_TIER || !spec.config.etcd || (i + j + seed) % 3 === 0)) {
        const scene = new Scene({ ...spec, seed });
        await scene.suffer([name], rngFor(seed, `${cluster} ${name}`));
        failures.push(...scene.failures().map((lie) => `${cluster}, seed ${seed}, ${name}: ${lie}`));
        campaigns.push(...scene.timedOut());
      }
  expect(failures.join("\n")).toBe("");
  expect(campaigns.length).toBeGreaterThan(200);
  expect(campaigns.filter(isNamed).length / campaigns.length).toBeGreaterThanOrEqual(0.95);
}, 600_000);

describe.each(CLUSTERS)("%s", (cluster, spec) => {
  it.each(SEEDS)("two faults are named rightly or not at all, seed %d", async (seed) => {
    const rng = rngFor(seed, cluster);
    const failures = [];
    for (let i = 0; i < (IS_LONG_TIER || !spec.config.etcd ? 12 : 3); i++) {
      const names = [pick(rng, NAMES), pick(rng, NAMES)];
      const scene = new Scene({ ...spec, seed });
      await scene.suffer(names, rng);
      failures.push(...scene.failures().map((lie) => `${names.join(" and ")}: ${lie}`));
    }
    expect(failures.join("\n")).toBe("");
  });

  it.each(SEEDS)("a seek, and a run that goes on from a checkpoint, find the same causes, seed %d", async (seed) => {
    const rng = rngFor(seed, `${cluster} seek`);
    const scene = new Scene({ ...spec, seed }, 100);
    await scene.suffer([pick(rng, ["slow disk", "lossy network", "slow network", "pause"]), "isolated leader"], rng);
    const { causes, view } = scene;
    expect(causes.filter(isNamed)).not.toEqual([]);
    // Each seek starts from a checkpoint in the silence that the next cause has to explain.
    for (const { at } of causes.filter(isNamed).slice(0, 3).toReversed()) {
      scene.run.seek(at + 1);
      scene.look();
      expect(scene.causes).toEqual(causes.filter((cause) => cause.at <= at + 1));
    }
    await scene.pass((view.at - scene.view.at) / scene.record.timeout);
    expect(scene.causes).toEqual(causes);
  });
});

/** The words of step 1 of the elections that are shown until that second, without repeats. */
async function firstSteps(scripted: ScriptedRun, until: number): Promise<string[]> {
  const texts = new Set<string>();
  while (scripted.view.at < until * SECOND) {
    await scripted.advance(scripted.view.at + (scripted.view.status.leader === null ? 4 : 10) * MS);
    const { chain, steps } = drawnSystemOf(scripted.view).stack(scripted.view, languageOf("en"));
    if (chain?.kind === "election") texts.add(steps[0]!.text);
  }
  return [...texts];
}

describe("step 1", () => {
  it("blames a leader's slow disk throughout, and never the quorum", async () => {
    const scripted = await ScriptedRun.of("run etcd services=off; at 5; slow-disk n2 4; type put a 1");
    expect(scripted.view.status.leader).toBe("n2");
    expect(await firstSteps(scripted, 10)).toEqual(["n2 waits for its disk"]);
  });

  it("blames the latency or the late votes on a network that is slower than the timeout", async () => {
    const scripted = await ScriptedRun.of("run raft members=5; at 1");
    const quality = { ...scripted.view.network, latencyMin: 150 * MS, latencyMax: 200 * MS };
    scripted.run.command({ type: "network", quality });
    const texts = await firstSteps(scripted, 2.5);
    expect(texts).toContain("votes come back too late");
    expect(texts.filter((text) => !/(?:heartbeats|messages) (?:take|took) \d+\sms|too late$/.test(text))).toEqual([]);
  });

  it("names a member that returns with a higher term", async () => {
    const scripted = await ScriptedRun.of("run raft members=3 preVote=false; at 1");
    const away = scripted.view.memberIds.find((id) => id !== scripted.view.status.leader)!;
    for (const line of [`split ${away}`, "at 2", "heal"]) await scripted.do(line);
    expect(await firstSteps(scripted, 3)).toContainEqual(
      expect.stringMatching(`^${away} return(?:s|ed) with a higher term$`),
    );
  });

  it("names a handover", async () => {
    const scripted = await ScriptedRun.of("run etcd services=off; at 5; transfer n1");
    expect(await firstSteps(scripted, 6)).toEqual(["n2 hands over to n1"]);
  });
});

const BYSTANDER = "n5" as ProcessId;

it.each<[string, FaultName[], Partial<Obstacle>]>([
  ["a slow disk that was not syncing", ["idle slow disk", "pause"], { kind: "disk" }],
  ["a graceful stop for a crash", ["crash"], { kind: "stop" }],
  ["a crash at another time", ["crash"], { at: 1 }],
  ["a pause at another time", ["pause"], { at: 1 }],
  ["loss for a cut", ["cut"], { kind: "loss" }],
  ["a leader that is cut off from all", ["cut"], { others: [] }],
  ["a cut between two others", ["cut between bystanders", "pause"], { kind: "cut", others: [] }],
  ["another latency", ["slow link"], { takes: 7 * SECOND }],
  ["a lost quorum for a slow disk", ["slow disk"], { kind: "lost-quorum" }],
  ["too few silent voters", ["crashed followers"], { others: [BYSTANDER] }],
  ["another reason for their silence", ["crashed followers"], { because: { kind: "pause" } }],
])("the contract catches %s", async (_, names, change) => {
  const scene = new Scene(etcdSpec(5, false, true));
  await scene.suffer(names, rngFor(1, "planted"));
  const causes = scene.timedOut().filter(isNamed);
  const planted = causes.map((cause) => ({ ...cause, obstacles: [{ ...cause.obstacles[0]!, ...change }] }));
  expect(scene.failures()).toEqual([]);
  expect(planted).not.toEqual([]);
  expect(planted.filter((cause) => scene.isTrue(cause))).toEqual([]);
});
