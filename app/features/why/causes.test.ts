/** "Why?" names the cause that the first step of an election names. */
import { beforeAll, expect, it } from "vitest";
import { ChartReader, explain, type Question, suggestionsAt } from "../../../engine/api/explain.ts";
import { chartOf } from "../../../engine/chart/testing.ts";
import { MS, present } from "../../../engine/index.ts";
import type { Lang } from "../../i18n/lang.ts";
import { languageOf, loadLang } from "../../i18n/language.ts";
import { drawnSystemOf } from "../../views/picture/by-system.ts";
import { ScriptedRun } from "../../views/picture/testing.ts";
import { Narrator } from "./text/narrator.ts";

beforeAll(() => Promise.all([loadLang("en"), loadLang("zh-CN")]));

/** n5 leads at 1 s. */
const raft = (script: string): Promise<ScriptedRun> => ScriptedRun.of(`run raft seed=7; at 1; ${script}`);

function answersIn({ spec, run, view }: ScriptedRun) {
  const reader = new ChartReader(chartOf({ spec, commands: run.commands, until: view.at, around: view.at }));
  const ask = (question: Question, lang: Lang = "en") => {
    const narrator = new Narrator(reader, languageOf(lang), 0);
    const { title, gist, steps, claim } = present(explain(reader, question, view.at), "an answer");
    expect(claim?.holdsIn(reader)).toBe(true);
    expect(steps.filter(({ at, lane }) => at > view.at || lane < 0)).toEqual([]);
    const lines = steps.map(({ phrase }) => narrator.phrase(phrase));
    return {
      kind: title.kind,
      gist: narrator.phrase(gist),
      lines,
      at: steps[0]?.at,
      on: reader.id(steps[0]?.lane ?? -1),
    };
  };
  const stepDown = (id: string) => {
    const band = reader.chart.bands.find(({ kind, lane }) => kind === "leader" && reader.id(lane) === id);
    return ask({ about: "event", event: present(band, "a leader").ended });
  };
  return { ask, stepDown, reader };
}

/** Runs until the next election is won, and returns the first step that it showed last. */
async function untilElected(run: ScriptedRun): Promise<string | undefined> {
  const changes = run.view.cost.leaderChanges.size;
  let first: string | undefined;
  for (let ms = 0; ms < 3_000 && run.view.cost.leaderChanges.size === changes; ms += 10) {
    await run.advance(run.view.at + 10 * MS);
    const { chain, steps } = drawnSystemOf(run.view).stack(run.view, languageOf("en"));
    if (chain?.kind === "election" && run.view.cost.leaderChanges.size > changes) first = steps[0]?.text;
  }
  return first;
}

const fromLeader = (verb: string, value: number): string =>
  ["n1", "n2", "n3", "n4"].map((id) => `${verb} n5 ${id} ${value}`).join("; ");

it.each([
  ["crash n5", /n5,? crashes/, /n5 宕机/],
  ["pause n5", /n5,? (is paused|pauses)/, /停顿/],
  ["split n5", /n5 is cut off/, /n5 被隔离/],
  ["slow-disk n5 4; write 1", /n5 waits for its disk/, /n5 等待磁盘/],
  [fromLeader("slow", 2_000), /n5’s heartbeats take 2\ss/, /n5 的心跳要走/],
  [fromLeader("lossy", 100), /n5’s heartbeats are lost/, /n5 的心跳丢失/],
  ["cut-one-way n1 n5; cut-one-way n2 n5; cut-one-way n3 n5", /n5 loses its quorum: links are cut/, /失去多数派/],
  ["split n1; at 2; heal", /n1 return(s|ed) with a higher term/, /n1 带着更高的任期回来/],
  ["transfer n2", /n5 hands over to n2/, /移交给 n2/],
])("after %s, the win and the step-down have the cause of step 1", async (script, en, zh) => {
  const run = await raft(script);
  expect(await untilElected(run)).toMatch(en);
  const won = { about: "leader", at: run.view.at } as const;
  if (script.startsWith("pause")) await run.do("resume n5");
  await run.advance(run.view.at + 5_000 * MS);
  const { ask, stepDown } = answersIn(run);
  expect(ask(won)).toMatchObject({ kind: "whyWon", lines: { 0: expect.stringMatching(en) } });
  expect(ask(won, "zh-CN").lines[0]).toMatch(zh);
  // A leader that crashes never steps down.
  expect((script.startsWith("crash") ? ask(won) : stepDown("n5")).lines[0]).toMatch(en);
});

it.each(["crash n5", "pause n5", "split n5"])("%s is shown at its time, on the leader's lane", async (script) => {
  const run = await raft(`${script}; at 2`);
  expect(answersIn(run).ask({ about: "leader" })).toMatchObject({ at: 1_000 * MS, on: "n5" });
});

it("a slow disk that is not syncing is no cause, and neither is a fault elsewhere", async () => {
  const run = await ScriptedRun.of(
    "run raft seed=7 checkQuorum=false; at 1; slow-disk n5 4; crash n4; at 1.2; time-out n1; at 1.3",
  );
  const { ask, stepDown } = answersIn(run);
  expect([...ask({ about: "leader" }).lines, ...stepDown("n5").lines].join()).not.toMatch(/disk|crash/);
});

it("late votes explain a missing leader and a refused vote", async () => {
  const { ask, stepDown } = answersIn(await raft("slow-network 175; at 3"));
  expect(ask({ about: "leader" })).toMatchObject({ kind: "whyNoLeader", gist: expect.stringContaining("too late") });
  for (const { lines } of [ask({ about: "leader" }), ask({ about: "refused-vote" }), stepDown("n5")])
    expect(lines[0]).toMatch(/take 175\sms/);
});

it("a missing leader has the cause of step 1 before any timer runs out", async () => {
  const { lines } = answersIn(await raft("pause n5; at 1.05")).ask({ about: "leader" });
  expect(lines[0]).toMatch(/n5,? (is paused|pauses)/);
});

it.each([
  ["slow n1 n2 5000; slow n1 n3 5000", /^n1’s messages take 5\ss\.$/],
  ["lossy n1 n2 100; lossy n1 n3 100", /^n1’s messages are lost\.$/],
  ["split n1", /^n1 is cut off\.$/],
])("ZooKeeper after %s is explained without Raft's terms", async (script, first) => {
  const run = await ScriptedRun.of(`run program=zookeeper-mended; at 1; ${script}; at 5`);
  const { lines } = answersIn(run).ask({ about: "leader" });
  expect(lines[0]).toMatch(first);
  expect(lines.join()).not.toMatch(/term|vote|timer|heartbeat/);
});

it("a belief that a failover has made true is explained as a hold, and is not said to go on", async () => {
  const run = await ScriptedRun.of(
    "run program=redis-token-published; at 0.6; split n1; at 2.4; crash n2; at 3.8; restart n2; at 6.8; heal; at 7.5",
  );
  const believer = present(
    run.view.lab?.clients.find(({ standing }) => standing === "holder"),
    "a holder",
  );
  const hold = run.view.lab?.held.at(-1);
  expect(hold?.from).toBeGreaterThan(run.view.lab!.believed.findLast(({ client }) => client === believer.id)!.from);
  expect(answersIn(run).ask({ about: "process", id: believer.id }).kind).toBe("whyHolds");
  expect(drawnSystemOf(run.view).headline(run.view, languageOf("en")).title).not.toContain("still holds");
});

it("asks why a server is the primary only while no other has replaced it", async () => {
  const { spec, run, view } = await ScriptedRun.of(
    "run program=redis-token-published; at 0.6; cut n1 n2 s1; at 9; crash n2; at 9.5",
  );
  const reader = new ChartReader(chartOf({ spec, commands: run.commands, until: view.at, around: view.at }));
  expect(reader.bandsAt(view.at, "primary")).toHaveLength(1);
  expect(suggestionsAt(reader, view.at).map(({ title }) => title.kind)).not.toContain("whyPrimary");
});

it("begins a command's chain with its request, and not with the server's greeting", async () => {
  const { spec, run, view } = await ScriptedRun.of("run etcd services=off; at 3; type etcdctl put a 1; at 4");
  const reader = new ChartReader(chartOf({ spec, commands: run.commands, until: view.at, around: view.at }));
  const commit = present(
    reader.chart.notes.findLast(({ what }) => what === "committed"),
    "a commit",
  );
  const narrator = new Narrator(reader, languageOf("en"), 0);
  const { steps } = present(explain(reader, { about: "event", event: commit.event }, view.at), "an answer");
  expect(narrator.phrase(steps[0]!.phrase)).toMatch(/^etcdctl sends n\d “put/i);
});

it("keeps two leases apart that expire in one instant", async () => {
  const readerAfter = async (faults: string) => {
    const { spec, run, view } = await ScriptedRun.of(`run etcd; at 4.6; ${faults}; at 19.5`);
    return new ChartReader(chartOf({ spec, commands: run.commands, until: view.at, around: view.at }));
  };
  const [reader, healthy] = await Promise.all([readerAfter("crash api-2 n2"), readerAfter("crash n2")]);
  const narrator = new Narrator(reader, languageOf("en"), 0);
  const expired = reader.chart.grants.filter(({ ending }) => ending === "expired");
  expect(new Set(expired.map(({ to }) => to)).size).toBe(1);
  const answers = expired.map(({ identity, to }) => {
    const { steps, claim } = present(explain(reader, { about: "expiry", name: identity! }, to), "an answer");
    const text = steps.map(({ phrase }) => narrator.phrase(phrase)).join(" ");
    return [[...new Set(text.match(/api-\d/g))], claim?.holdsIn(healthy)];
  });
  expect(answers).toEqual([
    [["api-2"], false],
    [["api-3"], true],
  ]);
});

it("explains an entry that the new leader lacks by its loss, and another entry by its append", async () => {
  const { ask, reader } = answersIn(await raft("split n5; write 1 n5; at 2"));
  const lost = ask({ about: "entry", id: "n5", index: 2 });
  expect(lost).toMatchObject({ kind: "whyLeaderLacks", lines: { 0: expect.stringMatching(/partition separates n5/) } });
  expect(explain(reader, { about: "entry", id: "n5", index: 1 }, reader.chart.endsAt)?.title.kind).toBe("whyThis");
});

it("does not deny the renewals that only a replaced primary got", async () => {
  const { ask } = answersIn(await ScriptedRun.of("run program=redis-token-published; at 1; cut n1 n2 s1; at 9"));
  const { gist, lines } = ask({ about: "expiry" });
  expect(gist).toBe("No renewal reached the new primary in time.");
  expect(lines.at(-1)).toBe("A’s lock expires on the new primary.");
});

it("passes over a waiter whose lease expired together with the holder's", async () => {
  const run = await ScriptedRun.of("run; at 1; crash A B; crash n1; at 13");
  expect(run.view.lab?.held.map(({ client }) => client)).toContain("c3");
  expect(answersIn(run).ask({ about: "holder" }).gist).toMatch(/^A’s lock expired/);
});
