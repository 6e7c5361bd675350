/** The lessons' questions. See "Predictions" in docs/internals/writing-stories.md. */
import { describe, expect, it } from "vitest";
import { replayOf } from "../../scripts/test/replays.ts";
import { SECOND } from "../base/units.ts";
import { A, B, N2 } from "../labs/cases/parts.ts";
import type { Command } from "../bus/command.ts";
import { NARRATED_STORIES } from "./catalog.ts";
import { chapterOf, layOut } from "./chapter.ts";
import { ESSENTIALS } from "./course.ts";
import { holdsAt } from "./facts.ts";
import { timeScaleOf } from "./pace.ts";
import { unrecordedIn } from "../../e2e/fixtures/unrecorded.ts";
import { FENCING } from "./scripts/locks/fencing.ts";
import { holds, wrote } from "./scripts/locks/parts.ts";
import { solveChapter } from "./solved.ts";
import { plotOf, type PredictionChoice } from "./story.ts";
import { lengthOf } from "./time-scale.ts";

const ANSWERS = {
  tour: "1",
  "first-election": "Three",
  "log-replication": "One",
  revisions: "1",
  lease: "Both",
  watch: "Nothing",
  "fair-lock": "Only B",
  "transaction-lock": "C",
  "zookeeper-lock": "Still B",
  "setnx-lock": "B",
  "same-fault": "OK",
  fencing: "Accepted",
  "slow-disk": "No, some writes keep failing",
  "lost-site": "Writes fail until the site is back",
  "latency-spikes": "It steps down by itself",
  "deaf-member": "When the network is repaired",
  "rolling-restart": "They time out",
  "replace-a-member": "No",
};

const QUESTIONS = NARRATED_STORIES.flatMap((story) =>
  story.script.scenes.flatMap(({ ask }, index) => (ask ? { id: story.id, story, index, ask } : [])),
);

it("each essential asks one question", () =>
  expect(ESSENTIALS.filter((id) => QUESTIONS.filter((question) => question.id === id).length !== 1)).toEqual([]));

describe.each(QUESTIONS)("$id", ({ id, story, index, ask }) => {
  it("has exactly one choice that holds in its run, and explains that one", { timeout: 60_000 }, () => {
    const { replay, chapter } = solveChapter(replayOf, story, chapterOf(story.script, index)[0]!);
    const scene = chapter.scenes.find((one) => one.index === index)!;
    const holding = ask.choices.filter(({ fact }) => holdsAt(fact, replay, scene.stillTime));
    expect(holding.map(({ label }) => label[0])).toEqual([Reflect.get(ANSWERS, id)]);
    expect(scene.ask).toMatchObject({ answer: ask.choices.indexOf(holding[0]!), why: holding[0]!.why });
    expect(ask.choices.flatMap(({ fact }) => unrecordedIn(fact, replay))).toEqual([]);
  });

  it("has two or three choices, in both languages", () => {
    expect([2, 3]).toContain(ask.choices.length);
    for (const language of [0, 1])
      expect(new Set(ask.choices.map(({ label }) => label[language])).size).toBe(ask.choices.length);
    for (const [english, chinese] of [ask.question, ...ask.choices.flatMap(({ why }) => (why ? [why] : []))]) {
      expect(english).not.toMatch(/\p{Script=Han}|\{/u);
      expect(chinese).toMatch(/\p{Script=Han}/u);
    }
  });
});

describe("nothing is asked", () => {
  const label = ["x", "x"] as const;
  const askWith = (...choices: Omit<PredictionChoice, "label">[]) => {
    const ask = { question: label, choices: choices.map((choice) => ({ label, ...choice })) };
    const scenes = FENCING.script.scenes.map((scene, i) => (i === 2 ? { ...scene, ask } : scene));
    return layOut({ ...FENCING.script, scenes }, 0, replayOf(plotOf(FENCING))).scenes[2]!.ask;
  };
  const askAfter = (seconds: number, command: Command) =>
    layOut(FENCING.script, 0, replayOf(plotOf(FENCING), [{ at: seconds * SECOND, command }])).scenes.flatMap(
      ({ ask }) => ask?.choices[ask.answer]?.[0] ?? [],
    );

  it("unless exactly one choice holds, and has an explanation", () => {
    expect(askWith({ fact: holds(A) }, { fact: holds(B), why: label })).toMatchObject({ answer: 1 });
    expect(askWith({ fact: holds(A), why: label }, { fact: holds(B) })).toBeUndefined();
    expect(askWith({ fact: wrote(A), why: label }, { fact: holds(B), why: label })).toBeUndefined();
    expect(askWith({ fact: holds(A), why: label }, { fact: { is: "free" }, why: label })).toBeUndefined();
  });

  it("after a fault that changes the outcome, or that comes between the question and its answer", () => {
    expect(askAfter(5, { type: "crash", process: N2 })).toEqual(["Accepted"]);
    expect(askAfter(5, { type: "crash", process: A })).toEqual([]);
    expect(askAfter(18, { type: "crash", process: N2 })).toEqual([]);
  });
});

it("a reader who does at the question what the script was about to still gets the scene", () => {
  const replay = replayOf(plotOf(FENCING), [{ at: 17 * SECOND, command: { type: "resume", process: A } }]);
  const [aside, scene] = layOut(FENCING.script, 0, replay).scenes.slice(2);
  expect([aside?.title[0], scene?.index, scene?.rests, scene?.ask]).toEqual(["You resumed A.", 2, true, undefined]);
});

it("with Play, the essentials take at most 21 minutes", { timeout: 120_000 }, () => {
  const seconds = NARRATED_STORIES.filter(({ id }) => ESSENTIALS.includes(id)).flatMap((story) =>
    story.script.scenes.flatMap(({ chapter }, first) =>
      first === 0 || chapter
        ? lengthOf(timeScaleOf(solveChapter(replayOf, story, first).chapter, story.script.speed, { asks: true }))
        : [],
    ),
  );
  expect(seconds.reduce((sum, one) => sum + one) / 60).toBeLessThanOrEqual(21);
});
