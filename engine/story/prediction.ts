/** Decides which questions a chapter can ask, and takes their answers from the run. */
import type { Micros } from "../base/units.ts";
import type { EvaluatedPrediction, ShownScene } from "./chapter-data.ts";
import { holdsAt } from "./facts.ts";
import type { Replay } from "./replay.ts";
import type { Prediction, StoryScript } from "./story.ts";

/**
 * A question is worded for the still before its scene, and is answered by that scene's still. If a reader's action has
 * come between the two stills, or has taken one of them away, it is not asked.
 */
export function withPredictions(scenes: readonly ShownScene[], script: StoryScript, replay: Replay): ShownScene[] {
  return scenes.map((scene, i) => {
    const before = scenes[i - 1];
    const prediction = scene.index === null ? undefined : script.scenes[scene.index]?.ask;
    if (prediction === undefined || !scene.rests || !before?.rests) return scene;
    const ask = evaluate(prediction, replay, scene.stillTime);
    return ask === null ? scene : { ...scene, ask };
  });
}

/** Null unless exactly one choice holds, and the script explains that one. */
function evaluate({ question, choices }: Prediction, replay: Replay, at: Micros): EvaluatedPrediction | null {
  const [right, ...others] = choices.filter(({ fact }) => holdsAt(fact, replay, at));
  if (right?.why === undefined || others.length > 0) return null;
  return { question, choices: choices.map(({ label }) => label), answer: choices.indexOf(right), why: right.why };
}
