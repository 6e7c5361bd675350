import { describe, expect, it } from "vitest";
import { type Command, DEFAULT_CONFIG, type ProcessId, type RunSpec } from "../../../../../engine/index.ts";
import { narrate } from "../../../../../engine/api/narrator.ts";
import { holdsAt, type Plot } from "../../../../../engine/api/replay.ts";
import { RunExecution } from "../../../../../engine/run/execution.ts";
import { ALL_SYSTEMS } from "../../../../../engine/run/systems.ts";
import { ALL_STORIES, NARRATED_STORIES } from "../../../../../engine/story/catalog.ts";
import { runPlot } from "../../../../../engine/story/run-plot.ts";
import { recordReplay } from "../../../../../engine/story/record-replay.ts";
import { createCoordinator } from "../../../../../engine/worker/coordinator.ts";
import { languageOf, loadLang } from "../../../../i18n/language.ts";
import { SUBJECT_SPECS } from "../../../../playback/live/subjects.ts";
import { applyDelta, EMPTY_MIRROR, type Mirror } from "../../../../shared/view/mirror.ts";
import { accountFor } from "../../../../shared/view/facts.ts";
import { noteLine } from "../../../picture/headline/note-text.ts";
import { lastLines } from "../raft/listing.ts";

const ALL = Number.POSITIVE_INFINITY;
const id = (name: string) => name as ProcessId;
const ids = (names: string) => names.split(" ").map(id);
const RAFT: RunSpec = { seed: 7, config: DEFAULT_CONFIG };

function plot(spec: RunSpec, endsAt: number, ...commands: readonly (readonly [number, Command])[]): Plot {
  return {
    spec,
    startsAt: 0,
    endsAt,
    steps: commands.map(([at, command]) => ({ when: { at }, action: { do: "command", command } })),
  };
}
const story = (name: string) => ALL_STORIES.find((one) => one.id === name) as Plot;
const crash = (name: string): Command => ({ type: "crash", process: id(name) });
const write = (value: string): Command => ({ type: "write", client: id("c1"), member: id("n5"), value });
const ETCD = { ...SUBJECT_SPECS.etcd, config: { ...SUBJECT_SPECS.etcd.config, clients: 1, etcd: { console: true } } };
const typed = (text: string): Command => ({ type: "console", client: id("c2"), input: { do: "line", text } });
const txn = (value: string) => typed(`txn\nvalue("a") = "${value}"\n\nput b 1\n\nput c 1\n`);

function endOf(run: Plot): Mirror {
  const { commands, endsAt } = runPlot(ALL_SYSTEMS, run, []);
  const live = new RunExecution(run.spec, null, ALL_SYSTEMS);
  while (live.replayOne(commands, { n: ALL, at: endsAt, commands: ALL }));
  return applyDelta(EMPTY_MIRROR, live.fold.keyframe());
}
function narrationsOf(run: Plot, byUser = true) {
  const view = endOf(run);
  return view.scenes.map((scene) => narrate(scene, accountFor(view), byUser));
}
const titles = (run: Plot, byUser = true): string[] => narrationsOf(run, byUser).map((one) => one?.title[0] ?? "");

const RUNS = {
  crash: plot(RAFT, 2, [1, crash("n5")], [1.5, { type: "restart", process: id("n5") }]),
  split: plot(
    RAFT,
    4,
    [0.4, write("pear")],
    [0.8, { type: "partition", groups: [ids("n1 n5"), ids("n2 n3 n4")] }],
    [0.81, write("fig")],
    [3, { type: "heal" }],
  ),
  minority: plot(RAFT, 5, [0.5, crash("n1")], [0.6, crash("n2")], [0.7, crash("n5")]),
  put: plot(ETCD, 4, [3, typed("put a 1")]),
  txn: plot(ETCD, 9, [2, typed("put a 1")], [3, txn("1")], [4, txn("2")], [5, typed("get a; lease grant 2")]),
  unanswered: plot(ETCD, 12, [3, crash("n1")], [3.01, crash("n3")], [3.02, typed("put a 1")]),
  pause: story("pause-open-write"),
  fence: story("pause-fenced-write"),
  failover: story("failover-forgets"),
  figure8: story("figure-8"),
  refused: story("vote-refused"),
};

await Promise.all([loadLang("en"), loadLang("zh-CN")]);
const LANGUAGES = [languageOf("en"), languageOf("zh-CN")];

describe("narration of an unscripted run", () => {
  it.each(Object.entries(RUNS))("makes only claims that hold in the replay, in both languages: %s", (_name, run) => {
    const replay = recordReplay(ALL_SYSTEMS, run);
    const view = endOf(run);
    const { scenes } = view;
    expect(scenes.length).toBeGreaterThan(3);
    for (const [i, scene] of scenes.entries()) {
      const { title, claims = [], related = [] } = narrate(scene, accountFor(view)) ?? {};
      const [english, chinese] = LANGUAGES.map((language) => noteLine(scene, accountFor(view), language));
      expect(chinese).toMatch(/\p{Script=Han}/u);
      expect(`${english} ${chinese}`).not.toMatch(/undefined|null|NaN|–|\{/);
      expect(NARRATED_STORIES.map((one) => one.id)).toEqual(expect.arrayContaining([...related]));
      // A replay has one frame per instant, which shows the state after all of its actions.
      if (scenes.slice(i + 1).some(({ at, means }) => at === scene.at && means !== "news")) continue;
      expect([title, claims.filter((fact) => !holdsAt(fact, replay, scene.at - run.startsAt))]).toEqual([title, []]);
    }
  });

  it("describes a crash, the election, the member's return, and how long the candidate waited", () => {
    expect(titles(RUNS.crash)).toMatchInlineSnapshot(`
      [
        "n5 asks for votes.",
        "n5 leads term 1.",
        "You crashed n5.",
        "n2 asks for votes.",
        "n2 leads term 2.",
        "You restarted n5.",
      ]
    `);
    expect(narrationsOf(RUNS.crash)[3]?.text?.[0]).toMatchInlineSnapshot(
      `"Its election timer fired after 156 ms without a heartbeat. It needs 3 votes of 5, including its own. The cause: n5 crashed."`,
    );
  });
  it("describes a write that the minority loses", () =>
    expect(titles(RUNS.split)).toMatchInlineSnapshot(`
      [
        "n5 asks for votes.",
        "n5 leads term 1.",
        "You write “pear”.",
        "“pear” is committed.",
        "You partitioned the cluster: n1 n5 | n2 n3 n4.",
        "You write “fig”.",
        "n2 asks for votes.",
        "n5 steps down.",
        "n2 leads term 2.",
        "n1 cannot reach a quorum.",
        "n5 cannot reach a quorum.",
        "The write of “fig” gets no answer.",
        "You healed the partition.",
        "n2 steps down.",
        "n5 asks for votes.",
        "n2 refuses to vote for n5.",
        "n4 asks for votes.",
        "n5 starts another election.",
        "n2 asks for votes.",
        "n2 leads term 13.",
        "n1 drops an entry.",
        "n5 drops an entry.",
      ]
    `));
  it("mentions each candidate that cannot reach a quorum only once", () =>
    expect(titles(RUNS.minority).slice(5).sort()).toEqual(["n3 cannot reach a quorum.", "n4 cannot reach a quorum."]));
  it("describes the console's put in four scenes, and ignores other clients", () =>
    expect(titles(RUNS.put).slice(3)).toMatchInlineSnapshot(`
      [
        "etcdctl asks n3: put a=1",
        "n3 forwards the put to n2.",
        "The put is committed.",
        "n3 answers: OK.",
      ]
    `));
  it("reports that a put without a quorum gets no response", () =>
    expect(titles(RUNS.unanswered).slice(5)).toMatchInlineSnapshot(`
      [
        "etcdctl asks n2: put a=1",
        "n2 appends the put to its log.",
        "n2 steps down.",
        "n2 cannot reach a quorum.",
        "etcdctl stops waiting.",
      ]
    `));
  it("describes a lock story from its start, and attributes no scripted action to the user", () =>
    expect(titles(RUNS.pause, false)).toMatchInlineSnapshot(`
      [
        "A gets the lock.",
        "A is paused.",
        "A’s lock expires.",
        "A and B both think they have the lock.",
        "B writes the file.",
        "A resumes.",
        "A no longer claims the lock.",
        "A writes, and an update is lost.",
        "B no longer claims the lock.",
      ]
    `));

  it("says that a waiter's lease expires if it had crashed before its turn for the lock", () => {
    const { spec, startsAt } = story("three-clients-mended");
    const run = { ...plot(spec, 30, [2, crash("c1")], [9, crash("c2")]), startsAt };
    expect(titles(run).filter((title) => title.endsWith("expires."))).toEqual([
      "A’s lock expires.",
      "B’s lease expires.",
    ]);
  });

  it("knows which branch of a transaction ran, and when the console's lease ends", () => {
    const requests = [...(endOf(RUNS.txn).etcd?.requests.values() ?? [])].filter(
      ({ client, method }) => client === "c2" && method === "KV/Txn",
    );
    expect(requests.map(({ otherwise }) => otherwise)).toEqual([undefined, true]);
    expect(titles(RUNS.txn).filter((title) => /FAILURE|etcdctl’s lease expired/.test(title))).toHaveLength(2);
  });

  it("has the same scenes when played in parts and after seeking back", async () => {
    const coordinator = createCoordinator(ALL_SYSTEMS, null);
    const { commands } = runPlot(ALL_SYSTEMS, RUNS.split, []);
    const moments = [await coordinator.open("run", RAFT, commands, null)];
    moments.push(await coordinator.advance("run", 3_500_000, ALL), await coordinator.seek("run", 1_300_000));
    moments.push(await coordinator.advance("run", 2_000_000, ALL), await coordinator.advance("run", 4_000_000, ALL));
    expect(moments.reduce((view, { delta }) => applyDelta(view, delta), EMPTY_MIRROR).scenes).toEqual(
      endOf(RUNS.split).scenes,
    );
  });

  it("maps each running member to its current line of the Raft pseudocode", () => {
    const lines = lastLines(endOf(plot(RAFT, 1.5, [1, crash("n5")])));
    expect(ids("n1 n2 n5").map((member) => lines.get(member)?.code)).toEqual([
      "apply(log[:commit_index])",
      "commit(entry.index); apply()",
      undefined,
    ]);
  });
});
