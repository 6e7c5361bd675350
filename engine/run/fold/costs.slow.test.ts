import { describe, expect, it } from "vitest";
import { MS, SECOND } from "../../base/units.ts";
import type { Command, ProcessId } from "../../bus/command.ts";
import { DECLARED } from "../../labs/catalog.ts";
import { DEFAULT_PARAMS, type LabConfig, STEP_TIME, WARM_UP } from "../../labs/config.ts";
import { withProgram } from "../../labs/form.ts";
import { checkLab } from "../../labs/validation.ts";
import { accountIn } from "../../systems/all/account.ts";
import { memberHex } from "../../systems/etcd/core/api/ids.ts";
import { memberOf } from "../../systems/etcd/core/member/config.ts";
import { costIn, COSTS_KEPT, NO_COST } from "../../trace/cost.ts";
import { qualityOf } from "../../trace/links.ts";
import { applyPart } from "../../trace/part.ts";
import { DEFAULT_CONFIG, type RunConfig } from "../config.ts";
import { labRunConfig } from "../labs.ts";
import { Run } from "../run.ts";
import { ALL_SYSTEMS } from "../systems.ts";

const MEMBERS = ["n1", "n2", "n3"] as ProcessId[];
const [N4, CONSOLE, WRITER] = ["n4", "c1", "writer"] as [ProcessId, ProcessId, ProcessId];
const REGISTER: RunConfig = { ...DEFAULT_CONFIG, members: 3, timing: "etcd", preVote: true };
const ETCD: RunConfig = { ...REGISTER, system: "etcd", clients: 0, etcd: { console: true } };
const WRITING: RunConfig = { ...ETCD, etcd: { console: true, writer: true } };

function labOf(system: string, setup: LabConfig["setup"] = {}): LabConfig {
  const params = { ...DEFAULT_PARAMS, again: true };
  const common = { params, clients: [], fenced: false, stepTime: STEP_TIME, warmUp: WARM_UP };
  const program = DECLARED.find(({ id }) => id === `${system}-published`)!;
  return { ...withProgram({ ...common, system, variant: "published" } as never, program), servers: 3, setup };
}

const disk = (process: ProcessId, ms: number): Command => ({
  type: "disk",
  process,
  quality: { fsyncMin: ms * MS, fsyncMax: ms * MS, tornWrites: false },
});
const linkOf = (ms: number) => ({ ...DEFAULT_CONFIG.network, latencyMin: ms * MS, latencyMax: ms * MS });
const typed = (text: string): Command => ({ type: "console", client: CONSOLE, input: { do: "line", text } });
const write = (member: ProcessId): Command => ({ type: "write", client: CONSOLE, member, value: "x", immediate: true });

/** A run at its fifth second. `play` takes commands, and waits in seconds. */
async function started(config: RunConfig) {
  const run = new Run({ seed: 1, config }, [], undefined, ALL_SYSTEMS);
  const play = async (...steps: (Command | number)[]) => {
    for (const step of steps) {
      expect(typeof step === "number" ? null : run.command(step)).toBeNull();
      const to = run.position.at + (typeof step === "number" ? step * SECOND : 0);
      do await run.advance(to);
      while (run.position.at < to);
    }
    const view = run.keyframe();
    return { ...view, cost: accountIn(view).account.cost };
  };
  const leader = (await play(5)).status!.leader!;
  return { run, play, leader, followers: MEMBERS.filter((id) => id !== leader) as [ProcessId, ProcessId] };
}

describe("the steady writer", () => {
  it.each([
    ["on the etcd page", WRITING],
    ["beside a lock", labRunConfig(labOf("etcd-fair", { writer: true }))],
  ])("starts ten puts a second %s, to the members in turn, and costs a healthy cluster nothing", async (_, config) => {
    const { cost } = await (await started(config)).play(6);
    const writes = cost.writes.filter(({ client, askedAt }) => client === WRITER && askedAt >= 6 * SECOND).slice(0, 30);
    expect(writes.at(-1)!.askedAt - writes[0]!.askedAt).toBe(29 * 100 * MS);
    for (const id of MEMBERS) expect(writes.filter(({ member }) => member === id)).toHaveLength(10);
    expect(cost).toMatchObject({ stalls: [], leaderChanges: [], diskWaits: [], slowLinks: [] });
    expect(cost.writeCounts).toEqual({ succeeded: cost.writes.length, failed: 0, "failed-but-applied": 0 });
  });

  it("loses no write to a cluster that takes longer than the deadline to start", async () => {
    const run = new Run(
      { seed: 1, config: { ...WRITING, timers: { heartbeatMs: 1_000, electionMs: 10_000 } } },
      [],
      undefined,
      ALL_SYSTEMS,
    );
    while (run.position.at < 30 * SECOND) await run.advance(30 * SECOND);
    const { writes } = accountIn(run.keyframe()).account.cost;
    expect(new Set(writes.map(({ fate }) => fate))).toEqual(new Set(["succeeded"]));
  });

  it("is refused beside a lock on another system", () => {
    expect(checkLab(labOf("zookeeper", { writer: true }))).toMatchObject({ path: "setup.writer" });
  });
});

describe("a write's fate", () => {
  it("agrees with the revisions of the store, also if it is applied after its deadline", async () => {
    const { play, leader } = await started(WRITING);
    const during = await play({ type: "pause", process: leader }, 8);
    expect(during.cost.writeCounts["failed-but-applied"]).toBe(0);
    await play({ type: "resume", process: leader }, 6.05);
    // After its pause, the writer has every answer, and its next put is still on its way.
    const { cost, parts } = await play(
      { type: "pause", process: WRITER },
      1,
      { type: "resume", process: WRITER },
      0.001,
    );
    const { succeeded, "failed-but-applied": applied } = cost.writeCounts;
    expect(applied).toBeGreaterThan(0);
    expect(cost.writes.filter(({ fate }) => fate === "failed-but-applied")).toHaveLength(applied);
    // The store starts at revision 1.
    expect(parts!.etcd!.fields.revision).toBe(1 + succeeded + applied);
  });

  it("is known for etcdctl, where a refused put is not applied and a read is no write", async () => {
    const { play } = await started(ETCD);
    const { cost } = await play(typed("put a 1"), 1, typed("get a"), 1, typed("put a 2 --lease=1234"), 1);
    expect(cost.writes.map(({ fate, error }) => [fate, error])).toEqual([
      ["succeeded", undefined],
      ["failed", "etcdserver: requested lease not found"],
    ]);
  });

  it("names no member if the write was never sent", async () => {
    const { play } = await started(WRITING);
    const { cost } = await play(...MEMBERS.map((process) => ({ type: "crash", process }) as const), 7);
    expect(cost.writes.at(-1)).toMatchObject({ fate: "failed", member: null, error: "context deadline exceeded" });
  });
});

describe("a stall", () => {
  it("lasts from the leader's crash until its successor commits, without any write", async () => {
    const { play, leader } = await started(REGISTER);
    const { cost, status } = await play({ type: "crash", process: leader }, 5);
    expect(cost.leaderChanges).toMatchObject([{ before: leader, process: status!.leader, term: 2 }]);
    expect(cost.stalls).toMatchObject([{ from: 5 * SECOND }]);
    expect(cost.stalls[0]!.to! - cost.leaderChanges[0]!.at).toSatisfy((time: number) => time > 0 && time < 50 * MS);
  });

  it("stays open without a quorum, and ends with the follower's return", async () => {
    const { play, followers } = await started({ ...REGISTER, checkQuorum: false });
    const pauses = followers.map((process) => ({ type: "pause", process }) as const);
    expect((await play(...pauses, 3)).cost.stalls).toMatchObject([{ from: 5 * SECOND, to: null }]);
    expect((await play({ type: "resume", process: followers[0] }, 1)).cost.stalls).toMatchObject([{ to: 8 * SECOND }]);
  });

  it("of a handover begins with the transfer", async () => {
    const { play, leader, followers } = await started(REGISTER);
    const [stall, ...more] = (await play({ type: "transfer", from: leader, to: followers[0] }, 1)).cost.stalls;
    expect([stall!.from, more]).toEqual([5 * SECOND, []]);
    expect(stall!.to! - stall!.from).toBeLessThan(100 * MS);
  });

  it.each([
    [900, 0],
    [4_000, 1],
  ])("at an fsync of %i ms, is found %i times, at the leader or at both followers", async (ms, count) => {
    const config = { ...REGISTER, checkQuorum: false };
    const [one, other] = [await started(config), await started(config)];
    expect((await one.play(disk(one.leader, ms), write(one.leader), 6)).cost.stalls).toHaveLength(count);
    const slow = other.followers.map((id) => disk(id, ms));
    expect((await other.play(...slow, write(other.leader), 4.5)).cost.stalls).toHaveLength(count);
  });

  it("is not caused by a slow disk that is idle, or that the quorum does not need", async () => {
    const [idle, spare] = [await started(REGISTER), await started(WRITING)];
    expect((await idle.play(disk(idle.leader, 4_000), 6)).cost.stalls).toEqual([]);
    expect((await spare.play(disk(spare.followers[0], 4_000), 10)).cost.stalls).toEqual([]);
  });

  it("is not caused by the disk of a ZooKeeper leader, which goes on replicating", async () => {
    const { play, leader } = await started(labRunConfig(labOf("zookeeper")));
    const { cost } = await play(disk(leader, 4_000), 10);
    expect([cost.stalls, cost.diskWaits.length > 0]).toEqual([[], true]);
  });

  it.each([
    ["single writes", REGISTER],
    ["the steady writer", WRITING],
  ])("is not caused by a steady round trip above the election timeout, with %s", async (_, config) => {
    const { play, leader } = await started(config);
    for (let ms = 50; ms <= 650; ms += 50) await play({ type: "network", quality: linkOf(ms) }, 0.5);
    const writes = config === REGISTER ? [write(leader), 1.2, write(leader)] : [];
    const { cost, members } = await play(3, ...writes, 3);
    expect(cost.stalls).toEqual([]);
    expect(members!.find(({ id }) => id === leader)!.commit).toBeGreaterThanOrEqual(3);
  });
});

it("a running fsync ends early if its disk is repaired, and with a crash", async () => {
  const { play, leader, followers } = await started(REGISTER);
  const [repaired, crashed] = followers;
  const { syncs } = (await play(disk(repaired, 4_000), disk(crashed, 4_000), write(leader), 0.5)).slow!;
  expect(syncs.map(({ from, to }) => to - from)).toEqual([4 * SECOND, 4 * SECOND]);
  const { slow } = await play(disk(repaired, 200), { type: "crash", process: crashed });
  expect(slow!.syncs).toMatchObject([{ id: repaired, to: 5_700 * MS }]);
  const after = await play(disk(repaired, 200), 0.25);
  expect(after.slow!.syncs).toEqual([]);
  expect(Object.fromEntries(after.cost.diskWaits.map(({ process, to }) => [process, to]))).toEqual({
    [repaired]: 5_700 * MS,
    [crashed]: 5_500 * MS,
  });
});

it("each direction of a link has the simulator's quality, and a span while it is slow or lossy", async () => {
  const { run, play } = await started(WRITING);
  const [link, ofClient] = [
    { from: MEMBERS[0]!, to: MEMBERS[1]! },
    { from: WRITER, to: MEMBERS[0]! },
  ];
  const commands: Command[] = [
    { type: "link", link, quality: { ...DEFAULT_CONFIG.network, lossPerMillion: 500_000 } },
    { type: "link", link: ofClient, quality: linkOf(300) },
    { type: "network", quality: linkOf(100) },
    { type: "network", quality: DEFAULT_CONFIG.network },
  ];
  for (const command of commands) {
    const { network, links, topology } = await play(command, 1);
    for (const one of run.links())
      expect(qualityOf({ network: network!, links: links!, topology: topology! }, one)).toEqual(one.quality);
  }
  expect((await play()).cost.slowLinks).toMatchObject([
    { link, lossPerMillion: 500_000, from: 5 * SECOND, to: 7 * SECOND },
    { link: ofClient, latencyMax: 300 * MS, from: 6 * SECOND, to: null },
    { link: null, latencyMax: 100 * MS, from: 7 * SECOND, to: 8 * SECOND },
  ]);
});

it("a member is removed, added, started and promoted, and a restart of all does not undo that", async () => {
  const { play, leader, followers } = await started(ETCD);
  const [dead, other] = followers;
  const places = async (...steps: (Command | number)[]) =>
    Object.fromEntries((await play(...steps)).membership!.map(({ id, is, isStarted }) => [id, [is, isStarted]]));
  await play(typed(`export ETCDCTL_ENDPOINTS=${leader}:2379`), { type: "crash", process: dead }, 8);
  expect((await places())[dead]).toEqual(["voter", true]);
  expect((await places(typed(`member remove ${memberHex(memberOf(dead as never).id)}`), 1))[dead]![0]).toBe("removed");
  expect((await places(typed("member add n4 --peer-urls=http://n4:2380 --learner"), 1))[N4]).toEqual([
    "learner",
    false,
  ]);
  expect((await places(typed("etcd --name=n4"), 3))[N4]).toEqual(["learner", true]);
  const steps = [{ operation: "add-voter", id: N4 }] as const;
  const promoted = await places({ type: "membership", member: leader, transition: "auto", steps }, 1);
  expect(promoted[N4]).toEqual(["voter", true]);
  await play(...[leader, other, N4].map((process) => ({ type: "crash", process }) as const));
  for (const process of [dead, other, leader]) expect(await places({ type: "restart", process }, 1)).toEqual(promoted);
});

it("an endless run keeps its counts, but only its latest writes, and deltas and checkpoints agree on them", async () => {
  const { run, play, followers } = await started(WRITING);
  let mirrored = applyPart(NO_COST, run.keyframe().cost!, true);
  const links = MEMBERS.filter((id) => id !== followers[0]).map((from) => ({ from, to: followers[0] }));
  expect([run.command({ type: "cut", links }), run.command(disk(followers[1], 150))]).toEqual([null, null]);
  while (run.position.at < 330 * SECOND) {
    await run.advance(run.position.at + SECOND);
    const { cost } = run.delta();
    if (cost) mirrored = applyPart(mirrored, cost, false);
  }
  const { cost, at } = await play();
  expect(costIn(mirrored)).toEqual(cost);
  expect(Math.min(cost.writeCounts.succeeded, cost.writeCounts.failed)).toBeGreaterThan(COSTS_KEPT);
  expect(cost.writes).toHaveLength(2 * COSTS_KEPT);
  expect(cost.diskWaits.length).toSatisfy((count: number) => count >= COSTS_KEPT && count <= COSTS_KEPT + 1);
  run.seek(at - 20 * SECOND);
  run.seek(at);
  expect((await play()).cost).toEqual(cost);
});
