import { beforeAll, describe, expect, it } from "vitest";
import { loadLang } from "../../../../i18n/language.ts";
import { describeStack, ScriptedRun } from "../../../picture/testing.ts";
import { latestWrite, lossObstacle, stageLostWrite } from "./lost-write.ts";
import { electionTimeout } from "./movable-run.ts";
import { splitObstacle, stageSplitVote } from "./split-vote.ts";

beforeAll(() => loadLang("en"));

const SEEDS = Array.from({ length: Number(process.env["STACK_SEEDS"] ?? 1) }, (_, i) => i + 1);
const RULES = ["", 'checkQuorum=false timerRule="paper"'];

/** `LEADER` and `FOLLOWER` stand for the members that have those roles at that line. */
async function runOf(settings: string, script: string): Promise<ScriptedRun> {
  const scripted = new ScriptedRun(`run raft ${settings}`);
  for (const line of script.split("; ")) {
    const { status, members } = scripted.view;
    const follower = [...members.values()].find(({ id, liveness }) => id !== status.leader && liveness === "running");
    await scripted.do(line.replace("LEADER", status.leader!).replace("FOLLOWER", follower?.id ?? ""));
  }
  return scripted;
}

const variants = (settings: string) =>
  SEEDS.flatMap((seed) => RULES.map((rules) => `seed=${seed} ${rules} ${settings}`));
const writeOf = ({ run, view }: ScriptedRun) => latestWrite(run.commands, view.at);

describe("Split the vote", () => {
  it.each([
    ...[2, 3, 4, 5, 7, 9].flatMap((members) => [
      [`members=${members}`, "at 0"],
      [`members=${members}`, "at 0.17"],
      [`members=${members}`, "at 2"],
    ]),
    ...[3, 5].flatMap((members) =>
      [
        "at 2; write x=1; at 2.04",
        "at 2; crash LEADER",
        "at 2; crash LEADER; at 2.18",
        "at 2; crash FOLLOWER; at 2.1",
        "at 2; pause LEADER; at 2.05",
        "at 2; split LEADER; at 2.1",
        "at 2; split FOLLOWER; at 2.1; write x=1; at 4; heal",
      ].map((script) => [`members=${members}`, script]),
    ),
    ["members=5", "at 2; crash FOLLOWER; at 2.1; crash FOLLOWER; at 3"],
    ["members=5 timing=etcd", "at 8"],
    ["members=3 timing=wide", "at 3"],
    ["members=5 preVote=true", "at 2"],
    ["members=3 preVote=true", "at 2"],
    ["members=3 initialLogs=[[1,1,2],[1,1],[1]]", "at 0"],
  ])("splits it with %s, %s", async (settings, script) => {
    for (const variant of variants(settings)) {
      const scripted = await runOf(variant, script);
      const { at } = scripted.view;
      expect(splitObstacle(scripted.view), variant).toBeNull();
      const staged = await stageSplitVote(scripted.player);
      expect(staged, variant).toMatchObject({ isSplit: true });
      expect(scripted.view.at).toBe(at);
      await scripted.player.seek(staged!.outcomeAt);
      expect(describeStack(scripted.view, "en")[0], variant).toMatch(/^A split vote|^The vote was split/);
      const { term } = scripted.view.members.get(staged!.candidates[0]!)!;
      await scripted.advance(staged!.outcomeAt + 20 * electionTimeout(scripted.view));
      expect(scripted.view.candidacies.filter((one) => one.term === term && !one.pre && one.outcome === "won")).toEqual(
        [],
      );
      expect(scripted.view.status.leader, variant).not.toBeNull();
      expect([...scripted.view.flights.values()].filter(({ heldAt }) => heldAt !== null)).toEqual([]);
    }
  });

  it("splits it again from a split vote", async () => {
    const scripted = await runOf("", "at 2");
    await scripted.player.seek((await stageSplitVote(scripted.player))!.outcomeAt);
    expect(await stageSplitVote(scripted.player)).toMatchObject({ isSplit: true, leader: null });
  });

  it.each([
    ["members=1", "at 1", "oneVoter"],
    ["members=3", "at 1; crash n1 n2", "noQuorum"],
    ["members=4", "at 1; split n1 n2", "noQuorum"],
  ])("cannot with %s, %s", async (settings, script, obstacle) => {
    expect(splitObstacle((await runOf(settings, script)).view)).toBe(obstacle);
  });
});

describe("Crash before the copy", () => {
  it.each([
    ...[3, 5].flatMap((members) =>
      [
        "at 2; write x=1",
        "at 2; write x=1; at 2.03",
        "at 2; write x=0; at 2.5; write x=1; at 6",
        "at 2; write x=0; write x=1; at 3",
        "at 2; write x=1 FOLLOWER; at 3",
        "at 2; write x=1; at 2.5; crash LEADER; at 4",
      ].map((script) => [`members=${members}`, script]),
    ),
    ["members=5", "at 2; pause FOLLOWER; write x=1; at 3"],
    ["members=3 timing=etcd", "at 8; write x=1; at 9"],
  ])("loses the write with %s, %s", async (settings, script) => {
    for (const variant of variants(settings)) {
      const scripted = await runOf(variant, script);
      expect(lossObstacle(scripted.view, writeOf(scripted)), variant).toBeNull();
      const staged = await stageLostWrite(scripted.player, writeOf(scripted)!);
      expect(staged, variant).toMatchObject({ value: "x=1", fate: "lost" });
      await scripted.player.seek(staged!.outcomeAt);
      const holders = () =>
        [...scripted.view.logs].flatMap(([id, { cells }]) => (cells.some(({ label }) => label === "x=1") ? id : []));
      expect(holders(), variant).toEqual([staged!.leader]);
      await scripted.do(`restart ${staged!.leader}`);
      await scripted.advance(scripted.view.at + 5 * electionTimeout(scripted.view));
      expect(holders(), variant).toEqual([]);
    }
  });

  it("leaves the write open if the others have no quorum", async () => {
    const scripted = await runOf("members=3", "at 2; crash FOLLOWER; write x=1; at 3");
    expect(await stageLostWrite(scripted.player, writeOf(scripted)!)).toMatchObject({ fate: "undecided" });
  });

  it.each(["at 0.01; crash n1 n2; write x=1; at 1", "at 0.001; write x=1"])(
    "changes nothing after %s",
    async (script) => {
      const scripted = await runOf("members=3", script);
      const commands = [...scripted.run.commands];
      expect(await stageLostWrite(scripted.player, writeOf(scripted)!)).toBeNull();
      expect(scripted.run.commands).toEqual(commands);
    },
  );

  it.each([
    ["members=1", "at 1; write x=1", "oneVoter"],
    ["members=3", "at 1", "noWrite"],
  ])("cannot with %s, %s", async (settings, script, obstacle) => {
    const scripted = await runOf(settings, script);
    expect(lossObstacle(scripted.view, writeOf(scripted))).toBe(obstacle);
  });
});
