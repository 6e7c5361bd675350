/** What a screen reader hears of real runs, with the headlines that their pictures show. */
import { beforeAll, describe, expect, it } from "vitest";
import { type Micros, MS, SECOND, type StepKind } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { emptyRunState, type RunState } from "../../../playback/store/run-state.ts";
import { applyDelta } from "../../../shared/view/mirror.ts";
import { stated } from "../../picture/headline/stated.ts";
import { ScriptedRun } from "../../picture/testing.ts";
import { drawnSystemOf } from "../../picture/by-system.ts";
import { latestWrite, stageLostWrite } from "../stack/staged/lost-write.ts";
import { announce, type Heard, isSuperseded, isUndone } from "./announce.ts";
import { hasNumber, sentencesOf } from "./sentences.ts";

beforeAll(() => Promise.all([loadLang("en"), loadLang("zh-CN")]));

/** Each method returns the sentences that are announced meanwhile. */
async function listenTo(script: string, lang: Lang = "en") {
  const scripted = await ScriptedRun.of(script);
  const language = languageOf(lang);
  let state: RunState = { ...emptyRunState("announce"), spec: scripted.spec, playing: true };
  let heard: Heard | undefined;
  const listen = (change: Partial<RunState> = {}): string[] => {
    const view = (scripted.view = applyDelta(scripted.view, scripted.run.keyframe()));
    state = { ...state, ...change, view, furthest: view };
    const system = drawnSystemOf(view);
    const rules = system.headline(view, language, { chain: system.stack(view, language).chain });
    const headline = { ...rules, ...stated(rules, lang) };
    const next = announce(heard, { state, view, headline, clientStep: null, isInDebugger: false }, language);
    heard = next.heard;
    return sentencesOf(next.text);
  };
  const play = async (span: Micros, every: Micros): Promise<string[]> => {
    const said: string[] = [];
    for (let passed = 0; passed < span; passed += every) {
      await scripted.advance(scripted.view.at + every);
      said.push(...listen({ playing: true }));
    }
    return said;
  };
  return {
    first: listen(),
    play,
    async act(line: string, span: Micros, every: Micros): Promise<string[]> {
      await scripted.do(line);
      const atOnce = listen({ actionTimes: [...state.actionTimes, scripted.view.at] });
      return [...atOnce, ...(await play(span, every))];
    },
    async step(kind: StepKind, direction: "forward" | "back" = "forward"): Promise<string[]> {
      if (direction === "back") scripted.run.stepBack(kind);
      else await scripted.run.step(kind);
      return listen({ playing: false, lastStep: { kind } });
    },
  };
}

const RAFT = "run raft; at 1";
const PICTURES = {
  etcd: "run; at 2",
  Redis: "run program=redis-token-published; at 2",
  ZooKeeper: "run program=zookeeper-mended; at 2",
  "etcd with services": "run etcd; at 4",
  "etcd without services": "run etcd services=off; at 4",
};

describe("while the run plays", () => {
  it.each([MS, 20 * MS])("Raft announces a crash, its election and each write once, every %i µs", async (every) => {
    const run = await listenTo(RAFT);
    expect(run.first).toEqual([]);
    expect(await run.act("crash n5", 500 * MS, every)).toEqual([
      "You crashed n5.",
      "No leader.",
      "Election timers are running.",
      expect.stringMatching(/^n\d asks for votes\.$/),
      expect.stringMatching(/^n\d leads term 2\.$/),
    ]);
    for (let i = 0; i < 2; i += 1)
      expect(await run.act("write x=1", 200 * MS, every)).toEqual(["You write “x=1”.", "“x=1” is committed."]);
  });

  it("a second crash of the same member is news again", async () => {
    const run = await listenTo(RAFT);
    for (let i = 0; i < 2; i += 1) {
      expect(await run.act("crash n1", 100 * MS, 20 * MS)).toEqual(["You crashed n1."]);
      expect(await run.act("restart n1", 100 * MS, 20 * MS)).toEqual(["You restarted n1."]);
    }
  });

  for (const lang of ["en", "zh-CN"] as const)
    it.each(Object.entries(PICTURES))(`%s repeats no sentence after a crash: ${lang}`, async (_, script) => {
      const run = await listenTo(script, lang);
      const said = await run.act("crash n1", 4 * SECOND, 50 * MS);
      expect(said[0]).toMatch(lang === "en" ? "You crashed n1." : /^你.*n1/);
      expect(said).toEqual([...new Set(said)]);
    });

  it("the headline gives a fault's consequences, and does not restate the election", async () => {
    const run = await listenTo(PICTURES.etcd);
    const said = await run.act("crash n1", 3 * SECOND, 50 * MS);
    expect(said.slice(0, 3)).toEqual(["You crashed n1.", "The cluster has no leader.", "A still holds the lock."]);
    expect(said.filter((sentence) => sentence.includes("term 2"))).toHaveLength(1);
  });

  it("an endless run is silent while it is left alone", async () => {
    const run = await listenTo(PICTURES.etcd);
    expect(await run.play(10 * SECOND, 500 * MS)).toEqual([]);
  });
});

describe("while the run is paused", () => {
  for (const lang of ["en", "zh-CN"] as const)
    it.each(Object.entries({ Raft: RAFT, ...PICTURES }))(
      `each step on %s is one sentence: ${lang}`,
      async (_, script) => {
        const run = await listenTo(script, lang);
        await run.act("crash n1", 0, 0);
        for (const kind of ["event", "message"] as const)
          for (const direction of ["forward", "back"] as const)
            for (let i = 0; i < 12; i += 1) {
              const said = await run.step(kind, direction);
              expect(said).toEqual([expect.stringMatching(lang === "en" ? /^[^\p{sc=Han}]+$/u : /\p{sc=Han}/u)]);
              expect(said[0]).not.toMatch(/undefined|NaN|[{}]|“”/);
            }
      },
    );

  it("a step names its message, and a step back the one that it has undone", async () => {
    const run = await listenTo(RAFT);
    await run.step("message");
    const [arrival] = await run.step("message");
    expect(arrival).toMatch(/^“heartbeat( reply)?” from n\d reaches n\d\.$/);
    expect(await run.step("message", "back")).toEqual([`Undone: ${arrival}`]);
  });

  it("a long step back says where it has arrived", async () => {
    const run = await listenTo(RAFT);
    expect(await run.step("role", "back")).toEqual(["Back to 0.214 s.", "n5 leads term 1."]);
  });
});

it.each([
  ["“x=1” is on 3 of 5.", true],
  ["5 个成员中 4 个存活", true],
  ["api-3’s lease expires in 9 s.", true],
  ["api-3 sends x=1 to n2.", false],
])("“%s” has a number: %s", (sentence, expected) => {
  expect(hasNumber(sentence)).toBe(expected);
});

it("a commit is withdrawn when its write is staged to be lost, and when another run begins", async () => {
  const scripted = await ScriptedRun.of(`${RAFT}; write x=1; at 2`);
  const now = (): RunState => ({ ...emptyRunState("announce"), spec: scripted.spec, view: scripted.view });
  const committed = now();
  await scripted.do("at 3");
  expect(isUndone(committed, now())).toBe(false);
  expect(isUndone(committed, { ...now(), spec: { ...scripted.spec, seed: 2 } })).toBe(true);
  await stageLostWrite(scripted.player, latestWrite(scripted.run.commands, scripted.view.at)!);
  expect(isUndone(committed, { ...now(), frozen: committed.view })).toBe(false);
  expect(isUndone(committed, now())).toBe(true);
});

it.each([
  ["A takes the lock. No client waits for it.", "B and C are queued.", true],
  ["A takes the lock. No client waits for it.", "No client waits for it.", false],
  ["A takes the lock.", "B and C are queued.", false],
])("“%s” beside the detail “%s” is withdrawn: %s", (text, later, expected) => {
  const state = emptyRunState("announce");
  const withDetail = (detail: string) => ({
    state,
    view: state.view,
    headline: { title: "A holds the lock.", detail },
    clientStep: null,
    isInDebugger: false,
  });
  expect(isSuperseded(text, withDetail("No client waits for it."), withDetail(later))).toBe(expected);
});

it("withdraws an announcement once the run has events that are not announced", async () => {
  const scripted = await ScriptedRun.of("run; at 1; pause A; at 10");
  const state = { ...emptyRunState("announce"), playing: true };
  const moment = () => ({
    state,
    view: scripted.view,
    headline: { title: "", detail: "" },
    clientStep: null,
    isInDebugger: false,
  });
  const then = moment();
  expect(isSuperseded("A and B both think they have the lock.", then, moment())).toBe(false);
  await scripted.do("at 18");
  expect(isSuperseded("A and B both think they have the lock.", then, moment())).toBe(true);
});
