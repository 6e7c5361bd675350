/** Under seeded random faults and requests, all that the Raft page's picture shows must be true of its members. */
import { beforeAll, expect, it } from "vitest";
import { loadLang } from "../../app/i18n/language.ts";
import { applyDelta, EMPTY_MIRROR, type Mirror } from "../../app/shared/view/mirror.ts";
import { raftSpec } from "../../app/views/stage/stack/testing.ts";
import { rngFor } from "../../engine/base/rng.ts";
import { MS } from "../../engine/index.ts";
import { RULE_CASES } from "../../engine/rule-cases.ts";
import type { RegisterShown } from "./stack/register/claims.ts";
import { WatchedRegister } from "./stack/register/testing.ts";

const USUAL_SEEDS = process.env["NARRATION"] === "all" ? 10 : 1;
const SEEDS = Array.from({ length: Number(process.env["STACK_SEEDS"] ?? USUAL_SEEDS) }, (_, i) => i + 1);
const CLUSTERS = [
  "members=1",
  "members=3 clients=3 checkQuorum=false",
  "members=3 timing=etcd preVote=true",
  "members=3 initialLogs=[[1,1,3],[1,2,2,2],[1]]",
  "members=4 timing=wide snapshotEntries=3",
  "members=5 clients=2 preVote=true with lease reads",
  "members=9 clients=2",
];

beforeAll(() => loadLang("en"));

it.each(CLUSTERS.flatMap((cluster) => SEEDS.map((seed) => [cluster, seed] as const)))(
  "%s, seed %d",
  async (cluster, seed) => {
    const watched = new WatchedRegister({ ...raftSpec(cluster), seed });
    const played: Mirror[] = [];
    if (cluster.endsWith("lease reads"))
      watched.run.command({ type: "settings", settings: { ...watched.view.settings, readOnly: "lease-based" } });
    await watched.suffer(rngFor(seed, cluster), async (span) => {
      await watched.watch(span);
      played.push(watched.view);
      await watched.skip(MS);
    });
    expect([...watched.lies]).toEqual([]);
    expect(watched.said.size).toBeGreaterThan(20);

    for (const view of played.reverse()) {
      watched.run.seek(view.at);
      expect(applyDelta(EMPTY_MIRROR, watched.run.keyframe()).register).toEqual(view.register);
    }
  },
);

it.each(RULE_CASES)("the rule case $id", async ({ spec, commands, endsAt, expect: { violation } }) => {
  const watched = new WatchedRegister(spec);
  for (const { at, command } of commands) {
    await watched.watch(at - watched.view.at - 4 * MS);
    await watched.skip(at - watched.view.at);
    watched.run.command(command);
  }
  await watched.watch(endsAt - watched.view.at);
  await watched.check();
  expect([...watched.lies]).toEqual([]);
  expect(watched.said.has("Invariant violated.")).toBe(violation !== null);
});

it.each<[keyof RegisterShown, string, string]>([
  ["title", "leads term 1", "leads term 2"],
  ["title", "No leader", "A sentence without a rule"],
  ["detail", "is on 1 of", "is on 2 of"],
  ["steps", '"now"', '"done"'],
  ["steps", '"done"', '"stuck"'],
  ["tokens", "x=1", "x=2"],
  ["callers", "connecting…", "OK"],
  ["logs", "term 1", "term 2"],
  ["logs", '"isSolid":false', '"isSolid":true'],
  ["logs", '"barAt":1', '"barAt":2'],
  ["members", "1 of 3", "2 of 3"],
  ["rows", "nextIndex 3", "nextIndex 2"],
  ["notes", "x=1", "x=2"],
])("the contract catches a lie in the %s: %s becomes %s", async (part, right, wrong) => {
  const watched = new WatchedRegister(raftSpec("members=3"));
  await watched.skip(MS);
  watched.mistake = (shown) => ({ [part]: JSON.parse(JSON.stringify(shown[part]).replaceAll(right, wrong)) });
  await watched.check();
  await watched.skip(500 * MS);
  watched.run.command({ type: "write", client: watched.view.clientIds[0]!, member: null, value: "x=1" });
  await watched.watch(150 * MS);
  expect(watched.lies.size).toBeGreaterThan(0);
});
