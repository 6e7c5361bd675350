/** What a lesson or a talk shows of a prediction: first its question, and then its answer. */
import type { Micros } from "../../../engine/index.ts";
import { type Chapter, type EvaluatedPrediction, type Replay, type StoryScript } from "../../../engine/api/replay.ts";
import { isAsking, questionRest, type ReplayState, sceneStill } from "./state.ts";

/** It takes the caption's place, and stays there while the run travels to the scene that it is about. */
export function shownQuestion(state: ReplayState): EvaluatedPrediction | undefined {
  const { starts = Infinity } = questionRest(state) ?? {};
  return state.playbackTime >= starts ? state.chapter.scenes[state.scene + 1]?.ask : undefined;
}

/** An answer is shown from its scene's still on, and only to somebody who has seen the question. */
export function shownAnswer(state: ReplayState): EvaluatedPrediction | undefined {
  const { index, ask } = state.chapter.scenes[state.scene] ?? {};
  return state.guess?.index === index && state.playbackTime >= sceneStill(state, state.scene) ? ask : undefined;
}

/** Whether the reader's prediction is right. Undefined if there is none, or if it came too late to count. */
export function predictionResult({ guess, chapter }: ReplayState): boolean | undefined {
  if (guess === null || guess.choice === null || guess.isLate) return undefined;
  const { ask } = chapter.scenes.find(({ index }) => index === guess.index) ?? {};
  return ask && ask.answer === guess.choice;
}

/** The index of the first scene that has a question and lies beyond all that the reader has seen. */
export function openQuestion({ scenes }: StoryScript, { furthest }: ReplayState): number | undefined {
  const open = scenes.findIndex(({ ask }, index) => ask !== undefined && index > furthest);
  return open < 0 ? undefined : open;
}

/** Whether a question belongs to this chapter, even if the reader's run does not reach it. */
export function isQuestionIn({ scenes, missed }: Chapter, question: number | undefined): boolean {
  return question !== undefined && (missed.includes(question) || scenes.some(({ index }) => index === question));
}

/** Whether a reader's action has made the run unfit for a question that lies ahead. The run may still answer it. */
export function losesQuestion({ scenes, missed }: Chapter, { userActions }: Replay, question: number): boolean {
  const answer = scenes.find(({ index }) => index === question);
  if (answer === undefined) return missed.includes(question);
  return answer.ask === undefined && userActions.every(({ at }) => at < answer.from);
}

/**
 * The story time at which a timeline ends. While a turn waits for the reader, the rest of the replay is not what will
 * happen. And until the run has answered a question, whatever follows that question would give the answer away.
 */
export function knownUntil(state: ReplayState): Micros {
  if (isAsking(state)) return state.at;
  const open = state.timeScale.find(
    ({ phase, scene }) => phase === "question" && state.playbackTime < sceneStill(state, scene + 1),
  );
  return open === undefined ? Infinity : Math.max(open.from, state.at) + 1;
}
