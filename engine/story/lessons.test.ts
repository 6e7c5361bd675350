/** Tests all narrated stories together: their turns, and that facts are not reported where they are false. */
import { sidesOf } from "../trace/quorum.ts";
import { describe, expect, it } from "vitest";
import { SECOND } from "../base/units.ts";
import { N1, N2, N3, N5 } from "../run/cases/case.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import type { Command } from "../bus/command.ts";
import { ALL_STORIES, NARRATED_STORIES } from "./catalog.ts";
import { layOut } from "./chapter.ts";
import { commitsDiffer, type Fact, firstAt, instantsOf, isStale, clusterAt } from "./facts.ts";
import { readingSeconds } from "./pace.ts";
import { recordReplay } from "./record-replay.ts";
import { LEASE_AND_LEADER } from "./scripts/etcd/lease-and-leader.ts";
import { REVISIONS } from "./scripts/etcd/revisions.ts";
import { FIGURE_8 } from "./scripts/raft/figure-8.ts";
import { LOG_REPAIR } from "./scripts/raft/log-repair.ts";
import { MINORITY } from "./scripts/raft/minority.ts";
import { STALE_READ } from "./scripts/raft/stale-read.ts";
import { plotOf, type ScriptedStory } from "./story.ts";

describe.each(NARRATED_STORIES)("$id", ({ script: { scenes, cases = {} } }) => {
  it("has four to eight scenes, which are read within two minutes", () => {
    expect([4, 5, 6, 7, 8]).toContain(scenes.length);
    expect(scenes.reduce((sum, scene) => sum + readingSeconds(scene), 0)).toBeLessThan(120);
  });

  it("mentions the same servers in both languages", () => {
    const named = (text: string) => new Set(text.match(/\bn\d\b|\{\w+\}/g));
    for (const { title, text } of scenes)
      expect(named(`${title[1]} ${text[1]}`), title[0]).toEqual(named(`${title[0]} ${text[0]}`));
  });

  it("links only to cases that exist", () => {
    expect(ALL_STORIES.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(cases)));
  });
});

describe("a turn leads to every scene, whenever and however it is solved", () => {
  it.each<[ScriptedStory, number[], Command]>([
    [MINORITY, [1.01, 1.04, 1.07, 1.1], { type: "heal" }],
    [LEASE_AND_LEADER, [5, 10], { type: "crash", process: N1 }],
    [LEASE_AND_LEADER, [7.5, 10], { type: "pause", process: N1 }],
    [LEASE_AND_LEADER, [7.5, 10], { type: "partition", groups: [[N1], [N2, N3]] }],
  ])("$0.id by $2.type", (story, instants, command) => {
    for (const seconds of instants) {
      const replay = recordReplay(ALL_SYSTEMS, story, [{ at: Math.round(seconds * SECOND), command }]);
      expect(layOut(story.script, 0, replay), `at ${seconds}`).toMatchObject({ waits: false, missed: [] });
    }
  });
});

describe("a fact that never holds is never found", () => {
  const split = recordReplay(ALL_SYSTEMS, MINORITY);
  const store = recordReplay(ALL_SYSTEMS, REVISIONS);

  it.each<Fact>([
    { is: "call", does: "write", value: "b", outcome: "done" },
    { is: "committed", who: N5, entry: "b" },
    { is: "copies", entry: "b", count: 3 },
    { is: "roles", role: "leader", term: 1, count: 2 },
    { is: "reaches", who: N5, count: 3 },
    { is: "votes", who: N1, count: 3 },
    { is: "sent", kind: "snapshot" },
    { is: "timers", fromMs: 0, toMs: 100 },
  ])("in a partition: $is", (fact) => expect(firstAt(fact, split, 0)).toBeNull());

  it.each<Fact>([
    { is: "typed", text: "watch" },
    { is: "printed", lines: ["price", "12"] },
    { is: "key", key: "price", value: "12", revision: 2 },
    { is: "key-numbers", key: "price", create: 2, mod: 3, version: 1 },
    { is: "key-numbers", key: "price", create: 2, mod: 6, version: 4 },
    { is: "key-numbers", key: "price", create: 0, mod: 5, version: 0 },
    { is: "compacted", revision: 3 },
    { is: "watched", revisions: [2] },
    { is: "reached", stage: "proposed", who: N2 },
    { is: "lease-set", by: "grant", seconds: 10 },
  ])("in a store: $is", (fact) => expect(firstAt(fact, store, 0)).toBeNull());

  it("a network has two sides only once it is partitioned", () => {
    expect(
      [0, SECOND].map((at) => sidesOf(split.account.servers, clusterAt(split, at).cuts).map(({ length }) => length)),
    ).toEqual([[], [2, 3]]);
  });

  it("a read is stale only with the rule off", () => {
    const replays = [undefined, "kept"].map((branch) => recordReplay(ALL_SYSTEMS, plotOf(STALE_READ, branch)));
    expect(replays.map((replay) => replay.account.requests.some((call) => isStale(call, replay)))).toEqual([
      true,
      false,
    ]);
  });

  it("commits diverge in Figure 8, but never during log repair", () => {
    const replays = [FIGURE_8, LOG_REPAIR].map((story) => recordReplay(ALL_SYSTEMS, story));
    expect(replays.map((replay) => instantsOf(replay).some((at) => commitsDiffer(replay, at)))).toEqual([true, false]);
  });
});
