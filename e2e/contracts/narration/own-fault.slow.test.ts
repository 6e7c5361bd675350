/** A reader injects a fault in each scene of each lesson, and then follows Next to the lesson's end. */
import { describe, expect, it } from "vitest";
import { nextMove } from "../../../app/playback/replay/moves.ts";
import { predictionResult, shownQuestion } from "../../../app/playback/replay/predictions.ts";
import { sceneIndex } from "../../../app/playback/replay/state.ts";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { violatedAt, witnessedAt } from "../../../engine/story/claims.ts";
import type { ScriptedStory } from "../../../engine/story/story.ts";
import { sampleOf } from "../../../scripts/test/sample.ts";
import { Explorer } from "./explore.ts";

/** What is wrong at the places where playback waits, from now to the lesson's end. */
async function problemsAhead({ player }: Explorer): Promise<string[]> {
  const problems: string[] = [];
  const question = player.openQuestion();
  let isAsked = question === undefined;
  for (let clicks = 0; clicks < 40; clicks++) {
    player.pass(10_000);
    const { state } = player;
    const { at, replay, chapter, scene } = state;
    const { title, from, stillTime, claims, turn } = chapter.scenes[scene]!;
    // An answered turn is followed to its outcome.
    if (!turn?.doneBy) {
      if (at !== stillTime) problems.push(`"${title[0]}" waits at ${at}, and its still is at ${stillTime}`);
      if (witnessedAt(claims, replay, { from, to: at }) === null || violatedAt(claims, replay, { from, to: at + 1 }))
        problems.push(`"${title[0]}" is not true at ${at}`);
    }
    if (!isAsked && sceneIndex(state) >= question!) return [...problems, "the answer comes without its question"];
    const ask = shownQuestion(state);
    if (ask && !isAsked) {
      isAsked = true;
      player.guess(ask.answer);
      if (predictionResult(player.state) !== true) problems.push("the right prediction does not count");
      continue;
    }
    const move = nextMove(player);
    if (move === null) return isAsked ? problems : [...problems, "the question is never asked"];
    await move.run();
  }
  return [...problems, "Next does not reach the end"];
}

async function atStill(story: ScriptedStory, index: number): Promise<Explorer> {
  const explorer = new Explorer(story, { autoplay: true, asks: true });
  await explorer.open(index);
  explorer.player.showStill(explorer.player.state.scene);
  return explorer;
}

describe.each(NARRATED_STORIES)("$id", (story) => {
  const { scenes } = story.script;
  const precedesQuestion = (index: number) => scenes[index + 1]?.ask !== undefined;
  const indices = [...scenes.keys()];
  const others = indices.filter((index) => !precedesQuestion(index));
  const shift = NARRATED_STORIES.indexOf(story);
  const checked = [...indices.filter(precedesQuestion), ...sampleOf(others, others.length, shift)];
  it.each(checked)("keeps its question and its stills after a fault in scene %i", async (index) => {
    const offered = (await atStill(story, index)).availableCommands;
    // The long tier tries every fault just before a question. Other scenes take turns with them.
    const step = Math.max(6, Math.ceil(offered.length / 4));
    const tried = precedesQuestion(index)
      ? sampleOf(offered, 3, shift)
      : offered.filter((_, i) => i % step === index % step);
    const problems: string[] = [];
    for (const command of tried) {
      const explorer = await atStill(story, index);
      await explorer.player.dispatch(command);
      problems.push(...(await problemsAhead(explorer)).map((problem) => `${JSON.stringify(command)}: ${problem}`));
    }
    expect(problems).toEqual([]);
  });
});
