import { describe, expect, it } from "vitest";
import type { ProcessId } from "../../../engine/index.ts";
import { FENCING } from "../../../engine/story/scripts/locks/fencing.ts";
import { LEASE } from "../../../engine/story/scripts/locks/lease.ts";
import { replayOf } from "../../../scripts/test/replays.ts";
import { computeInPage } from "../testing.ts";
import { backMove, nextMove } from "./moves.ts";
import { isQuestionIn, knownUntil, predictionResult, shownAnswer, shownQuestion } from "./predictions.ts";
import { Presentation } from "./presentation.ts";
import { holdsAt } from "../../../engine/story/facts.ts";
import { ReplayPlayer } from "./replay-player.ts";
import { sceneIndex } from "./state.ts";

const bundle = { story: FENCING, replay: replayOf(FENCING) };

function shown({ state }: ReplayPlayer) {
  const part = shownQuestion(state) ? " question" : shownAnswer(state) ? " answer" : "";
  return `${sceneIndex(state) + 1}${part}`;
}

describe.each([true, false])("a lesson with autoplay %s", (autoplay) => {
  async function atQuestion() {
    const player = new ReplayPlayer(bundle, computeInPage, { autoplay, asks: true });
    player.showStill(1);
    expect(nextMove(player)?.kind).toBe("question");
    await nextMove(player)?.run();
    player.pass(1_000);
    return player;
  }

  it("waits at the question, on the still before it, and hides what follows", async () => {
    const player = await atQuestion();
    const { state } = player;
    expect([shown(player), state.at]).toEqual(["2 question", state.chapter.scenes[1]!.stillTime]);
    expect([nextMove(player)?.kind, player.openQuestion(), knownUntil(state)]).toEqual([
      "skip-question",
      2,
      state.at + 1,
    ]);
  });

  it("plays to the answer after a choice, which cannot be changed there", async () => {
    const player = await atQuestion();
    player.guess(1);
    player.pass(1_000);
    player.guess(2);
    expect([shown(player), player.state.guess?.choice, knownUntil(player.state)]).toEqual(["3 answer", 1, Infinity]);
  });

  it("skips the question with Next, and leaves it with Back", async () => {
    const skipping = await atQuestion();
    await nextMove(skipping)?.run();
    skipping.pass(1_000);
    expect([shown(skipping), skipping.state.guess?.choice]).toEqual(["3 answer", null]);
    const leaving = await atQuestion();
    await backMove(leaving)?.();
    expect(shown(leaving)).toBe("2");
  });

  it("shows no answer to a reader who has not seen the question", () => {
    const jumping = new ReplayPlayer(bundle, computeInPage, { autoplay, asks: true });
    expect(jumping.openQuestion()).toBe(2);
    jumping.showStill(2);
    expect([shown(jumping), jumping.openQuestion()]).toEqual(["3", undefined]);
  });

  it("counts a reply only before the reader has gone past the question", async () => {
    const player = await atQuestion();
    player.guess(0);
    expect(predictionResult(player.state)).toBe(player.state.chapter.scenes[2]!.ask!.answer === 0);
    player.pass(1_000);
    await backMove(player)?.();
    await nextMove(player)?.run();
    player.guess(1);
    expect([predictionResult(player.state), player.state.guess?.isLate]).toEqual([undefined, true]);
  });

  it("ends Play before the answer after a fault at the question, and then offers that question", async () => {
    const player = await atQuestion();
    await player.dispatch({ type: "crash", process: "n2" as ProcessId });
    player.pause();
    player.play();
    player.pass(1_000);
    expect([shown(player), nextMove(player)?.kind]).toEqual(["2", "rejoin-question"]);
    await nextMove(player)?.run();
    expect([shown(player), player.state.guess?.isLate]).toEqual(["2 question", false]);
  });

  it.each([
    { type: "crash", process: "n3" },
    { type: "crash", process: "c2" },
    { type: "pause", process: "c2" },
  ] as const)("does not tell the answer as a consequence of $type $process", async ({ type, process }) => {
    const player = await atQuestion();
    await player.dispatch({ type, process: process as ProcessId });
    const { chapter, replay } = player.state;
    expect(chapter.scenes.map(({ title }) => title[0]).join()).toMatch(/You (crashed|paused)(?!.*(overwrit|lost))/);
    expect(holdsAt({ is: "runs", who: "c1" as ProcessId }, replay, chapter.to)).toBe(false);
  });

  it("tells what follows from an action that brings the answer about, and still asks", async () => {
    const player = await atQuestion();
    await player.dispatch({ type: "resume", process: "c1" as ProcessId });
    const { scenes, missed } = player.state.chapter;
    expect(scenes.map(({ title }) => title[0]).join()).toMatch(/You resumed A.*(overwrit|lost)/);
    expect(missed).toEqual([player.openQuestion()]);
  });

  it("leaves the rest of the story to a reader who acts after seeing the answer", async () => {
    const player = await atQuestion();
    player.showStill(2);
    player.showStill(1);
    await player.dispatch({ type: "crash", process: "n2" as ProcessId });
    expect(player.state.chapter.missed).toEqual([]);
  });
});

it("a fault before a question does not tell the events that lead up to its answer", async () => {
  const player = new ReplayPlayer({ story: LEASE, replay: replayOf(LEASE) }, computeInPage, {
    asks: true,
    autoplay: false,
  });
  const question = player.openQuestion()!;
  await player.reach(question - 1);
  player.showStill(player.state.scene);
  await player.dispatch({ type: "crash", process: "n3" as ProcessId });
  const { chapter } = player.state;
  expect(chapter.scenes.at(-1)?.title[0]).toBe("You crashed n3.");
  expect(isQuestionIn(chapter, player.openQuestion())).toBe(true);
});

it("Play shows the question and its answer without a click", () => {
  const player = new ReplayPlayer(bundle, computeInPage, { autoplay: false, asks: true });
  const seen = new Set<string>();
  player.play();
  for (; player.state.playing; player.pass(0.1)) seen.add(shown(player));
  expect([...seen]).toEqual(["1", "2", "2 question", "3", "3 answer"]);
});

describe("a clicker", () => {
  async function clicks(asks: boolean, directions: readonly ("next" | "back")[]) {
    const presentation = new Presentation(bundle, computeInPage, { autoplay: true, asks });
    await presentation.go(1);
    const seen = [];
    for (const direction of directions) {
      await presentation[direction]();
      presentation.pass(1_000);
      seen.push(`${shown(presentation)} at stop ${presentation.progress.getState().stop + 1}`);
    }
    return seen;
  }

  it("asks the room, and then answers, without renumbering the stops", async () =>
    expect(await clicks(true, ["next", "back", "next", "next", "back"])).toEqual([
      "2 question at stop 2",
      "2 at stop 2",
      "2 question at stop 2",
      "3 answer at stop 3",
      "2 at stop 2",
    ]));

  it("leaves the question out of a deck", async () => expect(await clicks(false, ["next"])).toEqual(["3 at stop 3"]));
});
