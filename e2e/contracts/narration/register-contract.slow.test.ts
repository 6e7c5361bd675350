/** Under seeded random faults and requests, all that the Raft page's picture shows must be true of its members. */
import { beforeAll, expect, it } from "vitest";
import { loadLang } from "../../../app/i18n/language.ts";
import { latestWrite, stageLostWrite } from "../../../app/views/live/stack/staged/lost-write.ts";
import { raftSpec, ScriptedRun } from "../../../app/views/picture/testing.ts";
import { rngFor } from "../../../engine/base/rng.ts";
import { MS, type ProcessId } from "../../../engine/index.ts";
import { RULE_CASES } from "../../../engine/api/rule-cases.ts";
import { REGISTER, type RegisterShown } from "./stack/register/contract.ts";
import { requestAndSuffer } from "./stack/register/testing.ts";
import { missedWrongNames, seedsOf, Watched } from "./stack/testing.ts";

const SEEDS = seedsOf(10);
const CLUSTERS = [
  "members=1",
  "members=3 clients=3 checkQuorum=false",
  "members=3 timing=etcd preVote=true",
  "members=3 initialLogs=[[1,1,3],[1,2,2,2],[1]]",
  "members=4 timing=wide snapshotEntries=3",
  "members=5 clients=2 preVote=true with lease reads",
  "members=5 initialLogs=[[1,1,1,4,4,5,5,6,6,6],[1,1,1,4],[1,1,1,4,4,5,5,6,6,6,6],[1,1,1,4,4,4,4],[1,1,1,2,2,2,3,3]]",
  "members=3 snapshotEntries=5 after a minute",
  "members=9 clients=2",
];

beforeAll(() => loadLang("en"));

it.each(CLUSTERS.flatMap((cluster) => SEEDS.map((seed) => [cluster, seed] as const)))(
  "%s, seed %d",
  async (cluster, seed) => {
    const watched = new Watched(REGISTER, { ...raftSpec(cluster), seed });
    if (cluster.endsWith("lease reads"))
      watched.run.command({ type: "settings", settings: { ...watched.view.settings, readOnly: "lease-based" } });
    if (cluster.endsWith("after a minute")) await watched.skip(60_000 * MS);
    await requestAndSuffer(watched, rngFor(seed, cluster));
    expect(watched.failures(20)).toBe("");
    for (const { played, rebuilt } of watched.afterSeeking()) expect(rebuilt).toEqual(played);
  },
);

it.each(RULE_CASES)("the rule case $id", async ({ spec, commands, endsAt, expect: { violation } }) => {
  const watched = new Watched(REGISTER, spec);
  for (const { at, command } of commands) {
    await watched.watch(at - watched.view.at - 4 * MS);
    await watched.skip(at - watched.view.at);
    watched.run.command(command);
  }
  await watched.watch(endsAt - watched.view.at);
  await watched.check();
  expect(watched.failures()).toBe("");
  expect(watched.said.has("Invariant violated.")).toBe(violation !== null);
});

/** Checks every moment from the script's first command on. */
async function watchAgain({ spec, run }: ScriptedRun, endsAt: number) {
  const watched = new Watched(REGISTER, spec);
  await watched.skip(run.commands[0]!.at);
  for (const { at, command } of run.commands) {
    await watched.watch(at - watched.view.at - 4 * MS);
    await watched.skip(at - watched.view.at);
    watched.run.command(command);
  }
  await watched.watch(endsAt - watched.view.at);
  return watched;
}

it.each(["members=3 seed=1", "members=3 seed=2", "members=5 seed=1"])(
  "a write that is lost with its leader: %s",
  async (settings) => {
    const scripted = await ScriptedRun.of(`run raft ${settings}; at 2; write x=1; at 3`);
    const staged = await stageLostWrite(scripted.player, latestWrite(scripted.run.commands, scripted.view.at)!);
    const watched = await watchAgain(scripted, staged!.outcomeAt + 50 * MS);
    expect(watched.failures()).toBe("");
    expect(watched.said).toContain(`the line of the failed copy to ${watched.view.status.leader} ends early`);
  },
);

it("a stale leader whose follower's copy is overwritten", async () => {
  const scripted = await ScriptedRun.of(
    "run raft checkQuorum=false; at 1; split n5 n1; write x=1 n5; at 2; heal; split n5; at 3",
  );
  expect(scripted.view.members.get("n5" as ProcessId)).toMatchObject({
    role: "leader",
    progress: { n1: { match: 2 } },
  });
  expect((await watchAgain(scripted, scripted.view.at)).failures()).toBe("");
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
  const watched = new Watched(REGISTER, raftSpec("members=3"));
  await watched.skip(MS);
  watched.distort = (shown) => ({ ...shown, [part]: JSON.parse(JSON.stringify(shown[part]).replaceAll(right, wrong)) });
  await watched.check();
  await watched.skip(500 * MS);
  watched.run.command({ type: "write", client: watched.view.clientIds[0]!, member: null, value: "x=1" });
  await watched.watch(150 * MS);
  expect(watched.lies.size).toBeGreaterThan(0);
});

it("the contract catches every wrong name in the steps of an election, a write and a read", async () => {
  const watched = new Watched(REGISTER, raftSpec("members=3"));
  const request = { client: watched.view.clientIds[0]!, member: null };
  const { missed, planted } = await missedWrongNames(watched, async () => {
    await watched.watch(500 * MS);
    watched.command({ type: "write", ...request, value: "x=1" });
    await watched.watch(200 * MS);
    watched.command({ type: "read", ...request, serializable: false });
    await watched.watch(200 * MS);
  });
  expect(missed, missed.join()).toEqual([]);
  expect(planted).toBeGreaterThan(6);
});
