/** "Why?" after faults of the reader's own: the present state, and every fault that it depends on. */
import { beforeAll, describe, expect, it } from "vitest";
import { chartOf, runOf } from "../../../engine/chart/testing.ts";
import { chartWithout } from "../../../engine/chart/without.ts";
import {
  ChartReader,
  type ChartRequest,
  dependenciesOf,
  explain,
  type Question,
  REPLAYS_MAX,
  suggestionsAt,
} from "../../../engine/api/explain.ts";
import { type Command, MS, present, type ProcessId, SECOND } from "../../../engine/index.ts";
import { rerunCommands, type TimedCommand } from "../../../engine/run/rerun.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { languageOf, loadLang } from "../../i18n/language.ts";
import { checkFaults } from "./dependencies.ts";
import { Narrator } from "./text/narrator.ts";

beforeAll(() => Promise.all([loadLang("en"), loadLang("zh-CN")]));

const crash = (id: string): Command => ({ type: "crash", process: id as ProcessId });
const pause = (id: string): Command => ({ type: "pause", process: id as ProcessId });
const slowDisk = (id: string): Command => ({
  type: "disk",
  process: id as ProcessId,
  quality: { fsyncMin: 4 * SECOND, fsyncMax: 5 * SECOND, tornWrites: true },
});

/** The first commands of a story, then the reader's. */
function runWith(story: string, at: number, seconds: number, own: (Command | TimedCommand)[]): ChartRequest {
  const { spec, commands } = runOf(story);
  const until = at + seconds * SECOND;
  const told = [
    ...commands.filter((one) => one.at < at),
    ...own.map((one) => ("at" in one ? one : { at, command: one })),
  ];
  const rerunResult = present(
    rerunCommands(ALL_SYSTEMS, { spec, commands: told, at: until, eventsMax: 1e6 }),
    "a short run",
  );
  expect(rerunResult.leftOut).toEqual([]);
  return { spec, commands: rerunResult.commands, until, around: 0 };
}

async function ask(run: ChartRequest, question: Question) {
  const reader = new ChartReader(chartOf(run));
  const { title, gist, steps, claim } = present(explain(reader, question, run.until), "an answer");
  const checked =
    claim && (await checkFaults({ without: async (...given) => chartWithout(...given) }, run, claim, () => true));
  const [en = [], zh = []] = (["en", "zh-CN"] as const).map((lang) => {
    const narrator = new Narrator(reader, languageOf(lang), 0);
    const sentences = [title, gist, ...steps.map(({ phrase }) => phrase)].map((phrase) => narrator.phrase(phrase));
    return [...sentences, checked ? narrator.faults(checked) : ""];
  });
  expect(zh.join()).not.toMatch(/undefined|NaN|[a-z]{4} [a-z]/u);
  expect(claim?.holdsIn(reader) ?? true).toBe(true);
  return en.map((sentence) =>
    sentence
      .replaceAll(/ \([\d.]+\ss\)/gu, "")
      .replaceAll(/[\d.]+\u00a0ms/gu, "…")
      .replaceAll("\u00a0", " "),
  );
}

/** A moment at which A holds the lock, and B and C wait. */
function queued() {
  const reader = new ChartReader(chartOf(runOf("three-clients-mended")));
  const at =
    Math.max(
      ...reader.chart.bands
        .filter(({ kind }) => kind === "waiting")
        .slice(0, 3)
        .map(({ from }) => from),
    ) +
    200 * MS;
  const leader = reader.id(present(reader.bandsAt(at, "leader")[0], "a leader").lane);
  const [follower = "", other = ""] = ["n1", "n2", "n3"].filter((id) => id !== leader);
  return { at, leader, follower, other };
}

it.each([
  ["paused", pause("c1"), ["whyHolds c1", "whyBelieves c1"]],
  ["crashed", crash("c1"), ["whyHolds c1", undefined]],
])("no suggestion says that a %s client holds a lock that it has lost", (_, fault, titles) => {
  const { at } = queued();
  const run = runWith("three-clients-mended", at, 30, [fault, crash("c2"), crash("c3")]);
  const reader = new ChartReader(chartOf(run));
  const suggested = (now: number) =>
    suggestionsAt(reader, now)
      .map(({ title }) => `${title.kind} ${"who" in title ? title.who : ""}`)
      .find((title) => /^why(?:Holds|Believes)/u.test(title));
  expect([at - MS, run.until - MS].map(suggested)).toEqual(titles);
});

describe("an answer", () => {
  it("names the slow disks that keep a leader from being elected, and counts only votes that arrived", async () => {
    const reader = new ChartReader(chartOf(runOf("crash-the-leader")));
    const { lane, from } = present(
      reader.chart.bands.find(({ kind }) => kind === "leader"),
      "a leader",
    );
    const slow = ["n1", "n2", "n3", "n4", "n5"].filter((id) => id !== reader.id(lane)).slice(0, 3);
    const run = runWith("crash-the-leader", from + 200 * MS, 2, [...slow.map(slowDisk), crash(reader.id(lane))]);
    expect(await ask(run, { about: "leader" })).toMatchInlineSnapshot(`
      [
        "Why is there no leader?",
        "A server that waits for its disk can send no vote, and some disks are slow.",
        "The leader, n5, crashes.",
        "n2 starts a disk write that is still unfinished 1.8 s later.",
        "n1 starts a disk write that is still unfinished 1.7 s later.",
        "n3 starts a disk write that is still unfinished 1.7 s later.",
        "n4 has not won after …, and asks again.",
        "n4 has only its own vote.",
        "Replayed without this fault, it does not happen at this time: n5 crashed. It also needs some of these faults, but no single one: n1 slow disk, n2 slow disk, n3 slow disk.",
      ]
    `);
  });

  it("explains that a dead holder's lease cannot expire without a quorum", async () => {
    const { at, follower, other } = queued();
    const run = runWith("three-clients-mended", at, 20, [crash("c1"), crash(follower), pause(other)]);
    expect(await ask(run, { about: "process", id: "c2" })).toMatchInlineSnapshot(`
      [
        "Why does B wait?",
        "A holds the lock and cannot release it. Without a quorum, the servers cannot expire it.",
        "A gets the lock.",
        "B asks for the lock.",
        "A crashes.",
        "n2 crashes.",
        "n3 is paused.",
        "Replayed without any one of these faults, it does not happen at this time: n2 crashed, n3 paused.",
      ]
    `);
  });

  it("explains a paused client's belief, and leaves out faults that do not matter", async () => {
    const { at, leader } = queued();
    const run = runWith("three-clients-mended", at, 20, [pause("c1"), crash("c2"), crash(leader)]);
    expect(await ask(run, { about: "process", id: "c1" })).toMatchInlineSnapshot(`
      [
        "Why does A think it has the lock?",
        "A has lost the lock and has not found out yet.",
        "A gets the lock.",
        "A is paused.",
        "A’s TTL runs out. It loses the lock.",
        "Replayed without this fault, it does not happen at this time: A paused.",
      ]
    `);
  });

  it("names the new leader that restarted a lease", async () => {
    const { at, leader } = queued();
    const run = runWith("three-clients-mended", at, 20, [pause("c1"), crash(leader)]);
    expect(await ask(run, { about: "expiry" })).toMatchInlineSnapshot(`
      [
        "Why did A’s lock expire?",
        "No renewal reached the servers in time.",
        "A is paused.",
        "The new leader n3 restarts every lease. This one now has 16 s left.",
        "A’s TTL runs out. It loses the lock.",
        "Replayed without this fault, it does not happen at this time: A paused.",
      ]
    `);
  });

  it("does not say that a waiter held the lock if the waiter had already crashed", async () => {
    const { at } = queued();
    const run = runWith("three-clients-mended", at, 30, [crash("c1"), { at: at + 8 * SECOND, command: crash("c2") }]);
    expect(await ask(run, { about: "expiry" })).toMatchInlineSnapshot(`
      [
        "Why did B’s lease expire?",
        "No renewal reached the servers in time.",
        "B crashes.",
        "The lease is valid for … from here. No renewal follows.",
        "B’s lease expires. It never used the lock.",
        "Replayed without this fault, it does not happen at this time: B crashed.",
      ]
    `);
  });

  it("says that a waiter's lease had run out before the lock passed to it", async () => {
    const { at } = queued();
    const run = runWith("three-clients-mended", at, 30, [pause("c2"), crash("c1")]);
    expect(await ask(run, { about: "expiry" })).toMatchInlineSnapshot(`
      [
        "Why did B’s lease expire?",
        "No renewal reached the servers in time.",
        "B is paused.",
        "B’s lease expires. It never used the lock.",
        "The lock passes to B, whose time has already run out.",
        "Replayed without this fault, it does not happen at this time: B paused.",
      ]
    `);
  });

  it("for a lost update depends on the pause", async () => {
    expect((await ask(runOf("pause-open-write"), { about: "lost-write" })).at(-1)).toMatchInlineSnapshot(
      `"Replayed without this fault, it does not happen at this time: A paused."`,
    );
  });
  it("for Figure 8 depends on the disabled safety rule", async () => {
    expect((await ask(runOf("figure-8"), { about: "breach" })).at(-1)).toMatchInlineSnapshot(
      `"Replayed without any one of these faults, it does not happen at this time: settings changed, n1 isolated, n1 crashed, cut, n2 crashed, n1 crashed."`,
    );
  });
});

describe("the search", () => {
  const search = (count: number, happens: (kept: number[]) => boolean | null) => {
    const faults = [...Array(count).keys()];
    return dependenciesOf(faults, async (left) => happens(faults.filter((fault) => !left.includes(fault))));
  };

  it("finds redundant faults that can substitute for each other", async () => {
    const anyTwo = (kept: number[]) =>
      kept.includes(0) && kept.filter((fault) => [2, 3, 5].includes(fault)).length >= 2;
    expect(await search(7, anyTwo)).toEqual({ needed: [0], redundant: [2, 3, 5], isComplete: true });
    const anyOne = (kept: number[]) => kept.some((fault) => fault % 2 === 1);
    expect(await search(8, anyOne)).toEqual({ needed: [], redundant: [1, 3, 5, 7], isComplete: true });
  });

  it("blames no fault for an event that also happens without faults", async () => {
    expect(await search(4, () => true)).toEqual({ needed: [], redundant: [], isComplete: true });
  });

  it("reports that the search was abandoned", async () => {
    let replays = 0;
    const found = await search(500, (kept) => ++replays > 0 && kept.includes(1));
    expect([found, replays]).toEqual([{ needed: [1], redundant: [], isComplete: false }, REPLAYS_MAX]);
    expect(await search(3, () => null)).toEqual({ needed: [], redundant: [], isComplete: false });
  });
});
