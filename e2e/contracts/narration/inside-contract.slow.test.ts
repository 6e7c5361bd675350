/** An opened member, in a replay and in a live run, must show what the member has in its memory and on its disk. */
import { expect, it } from "vitest";
import { applyDelta, EMPTY_MIRROR } from "../../../app/shared/view/mirror.ts";
import { liveFacts } from "../../../app/views/live/members/member-facts.ts";
import { type InsideModel, insideModel, isSettled } from "../../../app/views/stage/member/model.ts";
import { busiestAt, replayFacts } from "../../../app/views/story/stage/members/model.ts";
import { inMicros, MS, present } from "../../../engine/index.ts";
import { instantsOf, serversAt } from "../../../engine/api/replay.ts";
import { Run } from "../../../engine/run/run.ts";
import { atMs, N1, N3 } from "../../../engine/run/cases/case.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { stepsOf } from "../../../engine/story/cases.ts";
import { recordReplay } from "../../../engine/story/record-replay.ts";
import { runPlot } from "../../../engine/story/run-plot.ts";
import { MEMBER_RESTART } from "../../../engine/story/scripts/etcd/member-restart.ts";
import { ONE_PUT } from "../../../engine/story/scripts/etcd/one-put.ts";
import type { Plot } from "../../../engine/story/story.ts";
import { type TrueMember, Truth } from "./stack/truth.ts";

const withOutage = (process: typeof N1, crashMs: number): Plot => ({
  ...ONE_PUT,
  steps: [
    ...ONE_PUT.steps,
    ...stepsOf([atMs(crashMs, { type: "crash", process }), atMs(150, { type: "restart", process })]),
  ],
  endsAt: 3,
});

function summaryOf({ parts: [, raft, wal, store] }: InsideModel) {
  return {
    raft: raft?.entries.map((entry) => [entry.index, isSettled(entry)]),
    wal: wal?.entries.map((entry) => [entry.index, isSettled(entry)]),
    store: store?.lines,
  };
}

type Summary = ReturnType<typeof summaryOf>;

/** @param durable the last entry that is fsynced, according to the WAL's file */
function crashedWith(durable: number): Summary {
  const wal = Array.from({ length: durable }, (_, i) => [i + 1, true]).slice(-3);
  return { raft: [], wal, store: ["closed until restart"] };
}

function expectedOf({ log, commit, history, keys: [key] }: TrueMember, durable: number): Summary {
  const tail = log.slice(-3).map(({ index }) => index);
  const revision = history.at(-1)?.main ?? 1;
  return {
    raft: tail.map((index) => [index, index <= commit]),
    wal: tail.map((index) => [index, index <= durable]),
    store:
      key === undefined
        ? [`revision ${revision}`, "no keys"]
        : [
            `rev ${revision}: ${key.key} = ${key.value}`,
            `create ${key.createRevision}, mod ${key.modRevision}, version ${key.version}`,
          ],
  };
}

it.each<[string, Plot]>([
  ["one put", ONE_PUT],
  ["followers that crash before and after their fsync", MEMBER_RESTART],
  ["a leader that crashes before its fsync", withOutage(N1, 57)],
  ["a member that crashes while its client waits", withOutage(N3, 80)],
])("both adapters show the members' real state: %s", async (_, plot) => {
  const replay = recordReplay(ALL_SYSTEMS, plot);
  const run = new Run(plot.spec, runPlot(ALL_SYSTEMS, plot, []).commands, undefined, ALL_SYSTEMS);
  const truth = new Truth(run);
  let view = applyDelta(EMPTY_MIRROR, run.keyframe());
  const instants = instantsOf(replay).filter((at) => at < inMicros(plot.endsAt));
  expect(instants.length).toBeGreaterThan(10);
  for (const at of instants.flatMap((instant, i) => (instant + (instants[i + 1] ?? instant + MS)) >> 1)) {
    await run.advance(plot.startsAt + at);
    view = applyDelta(view, run.delta());
    await truth.read();
    for (const server of serversAt(replay, at)) {
      const where = `${server.id} at ${at}`;
      const live = liveFacts(present(view.members.get(server.id), where), view, present(view.etcd ?? undefined, where));
      const shown = insideModel(replayFacts(server, replay, at), "en");
      const texts = ({ parts }: InsideModel) => parts.map(({ isActive: _isActive, ...part }) => part);
      expect(texts(insideModel(live, "en")), where).toEqual(texts(shown));
      const member = truth.member(server.id);
      const stopped = shown.parts.filter(({ isStopped }) => isStopped).map(({ name }) => name);
      expect(stopped, where).toEqual(member === undefined ? ["api", "raft", "store"] : []);
      const files = run.disks().find((disk) => disk.member === server.id)?.files ?? [];
      const onDisk = Math.max(...files.map((file) => (file.kind === "wal" ? file.durableIndex : 0)));
      expect(summaryOf(shown), where).toEqual(member === undefined ? crashedWith(onDisk) : expectedOf(member, onDisk));
    }
  }
});

it("follows the put from member to member, and from part to part", () => {
  const replay = recordReplay(ALL_SYSTEMS, ONE_PUT);
  const actions = [43, 57, 60, 74.5, 82, 94].map((ms) => {
    const server = present(busiestAt(replay, ms * MS), "a member");
    const { parts } = insideModel(replayFacts(server, replay, ms * MS), "en");
    return [server.id, ...parts.flatMap(({ name, isActive }) => (isActive ? name : []))].join(" ");
  });
  expect(actions).toEqual(["n3 api raft", "n1 wal", "n1 raft", "n3 raft", "n1 store", "n3 api store"]);
});
