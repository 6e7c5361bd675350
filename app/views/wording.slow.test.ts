/** Plays runs in which a view could easily say something false, and reads what the views say. */
import { describe, expect, it } from "vitest";
import { type Command, DEFAULT_CONFIG, MS, present, type RunSpec, SECOND } from "../../engine/index.ts";
import { LAB_CASES, labRunConfig } from "../../engine/api/lock-labs.ts";
import { Run } from "../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../engine/run/systems.ts";
import { ALL_STORIES } from "../../engine/story/catalog.ts";
import { runPlot } from "../../engine/story/run-plot.ts";
import { languageOf, loadLang } from "../i18n/language.ts";
import { SUBJECT_SPECS } from "../playback/live/subjects.ts";
import { applyDelta, EMPTY_MIRROR, type Mirror } from "../shared/view/mirror.ts";
import { accountFor, clusterOf } from "../shared/view/facts.ts";
import { headline } from "./picture/headline/cluster-status.ts";
import { lockHeadline } from "./picture/headline/lock-text.ts";
import { fixFor } from "./live/lock/closing-offer.ts";
import { summaryOf } from "./picture/headline/summary.ts";
import { latestNote } from "./live/panels/note-line.tsx";
import { noteLine } from "./picture/headline/note-text.ts";
import { writeStage } from "./live/panels/write-results.tsx";
import { describeUncommitted } from "./stage/raft/uncommitted.ts";
import { raftTitle } from "./picture/headline/raft-title.ts";

await loadLang("en");
const EN = languageOf("en");

/** Takes commands, and numbers of milliseconds to let pass. With this seed, n5 leads after 300 ms. */
async function play(spec: RunSpec, ...steps: (number | object)[]) {
  const run = new Run(spec, [], undefined, ALL_SYSTEMS);
  for (const step of steps) {
    if (typeof step === "object") {
      if (run.command(step as Command) !== null) throw new Error(`refused: ${JSON.stringify(step)}`);
      continue;
    }
    const to = run.position.at + step * MS;
    while (run.position.at < to) await run.advance(to);
  }
  const view = applyDelta(EMPTY_MIRROR, run.keyframe());
  return { view, lines: view.notes.map((note) => noteLine(note, accountFor(view), EN)).join("\n") };
}

describe("in the Raft sandbox", () => {
  const RAFT = { seed: 7, config: DEFAULT_CONFIG };
  const ISOLATE = { type: "partition", groups: [["n5"], ["n1", "n2", "n3", "n4"]] };
  const write = (value: string, member: string, more = {}) => ({ type: "write", client: "c1", member, value, ...more });

  it("an isolated leader appends every concurrent write, and each ends without an answer", async () => {
    const writes = ["a", "b", "c"].map((value) => write(value, "n5", { concurrent: true }));
    const { view } = await play(RAFT, 800, ISOLATE, ...writes, 2_000);
    expect(
      view.logs
        .get("n5" as never)
        ?.cells.map(({ label }) => label)
        .slice(1),
    ).toEqual(["a", "b", "c"]);
    expect(accountFor(view).requests.map(({ outcome, fate }) => `${outcome} ${fate}`)).toEqual(
      Array(3).fill("unknown lost"),
    );
  });

  it("concurrent writes to a healthy leader all succeed", async () => {
    const writes = ["a", "b", "c"].flatMap((value) => [write(value, "n5", { concurrent: true }), 5]);
    const { view } = await play(RAFT, 800, ...writes, 500);
    expect(accountFor(view).requests.map(({ outcome }) => outcome)).toEqual(["done", "done", "done"]);
    expect(view.violation).toBeNull();
  });

  it("a write that has to wait in the client says so", async () => {
    const { lines } = await play(
      RAFT,
      800,
      ISOLATE,
      write("x=1", "n5"),
      500,
      write("x=2", "n2", { concurrent: true }),
      10,
    );
    expect(lines).toMatch(/x=2.*wait.*x=1/);
  });

  it("a lost write stays lost after a snapshot has covered its index", async () => {
    const { view } = await play(RAFT, 800, ISOLATE, write("x=1", "n5"), 700, { type: "snapshot", process: "n2" }, 100);
    const [member, log] = [
      present(view.members.get("n2" as never), "n2"),
      present(view.logs.get("n2" as never), "a log"),
    ];
    expect(log.firstIndex).toBeGreaterThan(2);
    expect(writeStage(present(accountFor(view).requests[0], "a write"), member, log)).toBe("lost");
  });

  it("a membership change has a name, is counted among the voters, and names its learner", async () => {
    const steps = [{ operation: "add-learner", id: "n6" }];
    const change = [
      800,
      { type: "spawn", process: "n6" },
      { type: "membership", member: "n5", transition: "auto", steps },
    ];
    expect(describeUncommitted(EN, (await play(RAFT, ...change, 1)).view, [2])).toMatch(/n6.* is on 1 of 5/);
    expect((await play(RAFT, ...change, 300)).lines).toMatch(/n6.*learner|learner.*n6/i);
  });

  it("a transfer to a paused member blocks writes for a while, and then is abandoned", async () => {
    const transfer = [800, { type: "pause", process: "n2" }, { type: "transfer", to: "n2", from: "n5" }];
    const { view } = await play(RAFT, ...transfer, write("a", "n5"), 400, write("b", "n5"), 200);
    expect(accountFor(view).requests.map(({ outcome }) => outcome)).toEqual(["refused", "done"]);
    expect(view.scenes.map(({ what }) => what)).toEqual(
      expect.arrayContaining(["transfer-started", "transfer-aborted"]),
    );
  });

  it("a vote request that meets a working leader is ignored, and never called refused", async () => {
    const { lines } = await play(RAFT, 800, { type: "time-out", process: "n1" }, 40);
    expect(lines).toMatch(/n5 ignores .*leader/);
    expect(lines).not.toMatch(/refuses to vote|leader, n5.*n5 ignores|n5 ignores.*heard from/);
  });

  it("the headline keeps announcing a violated invariant", async () => {
    const settings = { preVote: false, checkQuorum: false, readOnly: "safe", broken: ["commit-without-majority"] };
    const { view } = await play(RAFT, 800, { type: "settings", settings }, ISOLATE, write("a", "n5"), 3_000);
    expect(raftTitle(EN, view, headline(clusterOf(view)), null)).toBe("Invariant violated.");
  });
});

it("the etcd sandbox's event line reports keys and leases, not commits", async () => {
  const { view } = await play(SUBJECT_SPECS.etcd, 6_000);
  expect(noteLine(present(latestNote(view.notes, false), "a note"), accountFor(view), EN)).toMatch(/ puts \S+ = /);
});

describe("in the Locks sandbox", () => {
  const labOf = (id: string) =>
    present(
      LAB_CASES.find((story) => story.id === id),
      id,
    ).lab;
  const titleOf = (view: Mirror) => lockHeadline(EN, summaryOf(present(view.lab, "a lab"), view.at))[0];
  const headlineAfter = async (id: string, ...steps: (number | object)[]) => {
    const lab = labOf(id);
    const { view } = await play({ seed: 1, config: labRunConfig(lab) }, lab.warmUp / MS, ...steps);
    return titleOf(view);
  };

  it("a holder that has finished its work is unlocking, not unaware", async () => {
    const { work } = labOf("three-clients-mended").params;
    const titles = await Promise.all(
      Array.from({ length: 20 }, (_, i) => headlineAfter("three-clients-mended", work / MS + 10 * i)),
    );
    expect(titles.filter((title) => title.startsWith("A "))).toContain("A is unlocking");
    expect(titles.join()).not.toMatch(/A holds the lock and does not know/);
  });

  it("the headline still announces a stale write after every client has finished", async () => {
    const story = present(
      ALL_STORIES.find(({ id }) => id === "pause-open-write"),
      "the story",
    );
    const run = new Run(story.spec, runPlot(ALL_SYSTEMS, story, []).commands, undefined, ALL_SYSTEMS);
    await run.advance(120 * SECOND);
    expect(titleOf(applyDelta(EMPTY_MIRROR, run.keyframe()))).toBe("A’s stale write lost an update");
  });

  it("the fix for a lock is a case of the same lock, and Redlock has none", () => {
    const withFixes = LAB_CASES.flatMap(({ lab }) => (fixFor(lab) === undefined ? [] : [lab]));
    expect(withFixes.filter((lab) => labOf(fixFor(lab) ?? "").system !== lab.system)).toEqual([]);
    expect(withFixes.map(({ system }) => system)).toContain("etcd-fair");
    expect(withFixes.map(({ system }) => system)).not.toContain("redlock");
  });
});
