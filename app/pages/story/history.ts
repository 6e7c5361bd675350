/** Keeps the scene in the URL and the reader's actions in the history entry, so that reload and Back return to them. */
import { stepOfStory } from "../../../engine/replay.ts";
import type { ReplayPlayback } from "../../playback/replay/controls.ts";
import { shownAnswer } from "../../playback/replay/predictions.ts";
import { sceneIndex } from "../../playback/replay/state.ts";
import { finishSteps, savePredictions } from "../../shared/progress.ts";
import { currentEntry, updateEntry } from "../../shared/url/history.ts";
import { queryParam, setQuery } from "../../shared/url/location.ts";
import { ownStory } from "../../shared/url/site.ts";
import { placeOf } from "../course/course.tsx";

export async function keepPlace(player: ReplayPlayback): Promise<void> {
  const scene = Number(queryParam("scene")) - 1;
  if (scene in player.story.script.scenes) {
    const stored = currentEntry().place;
    const place = stored === undefined ? undefined : (await import("./stored-place.ts")).parsePlace(stored);
    await (place ? player.open(scene) : player.reach(scene));
    if (place && place.actions.length > 0) await player.redo(place.actions, place.isTurnSkipped);
    if (place) {
      await player.seek(place.at);
      player.pause();
    } else if (queryParam("autoplay") === "0") player.showStill(player.state.scene);
  }
  keepProgress(player);
  keepPrediction(player);
  let saved = "";
  // An action in the past replaces the later ones, so their number may stay the same.
  let savedActions = player.state.replay.userActions;
  player.subscribe(() => {
    const { state } = player;
    const now = `${sceneIndex(state)} ${state.playing} ${state.isTurnSkipped}`;
    if (now === saved && state.replay.userActions === savedActions) return;
    saved = now;
    savedActions = state.replay.userActions;
    savePlace(player);
  });
}

/** A step of the course is done at its last scene. */
function keepProgress(player: ReplayPlayback): void {
  const { id, script } = player.story;
  const step = stepOfStory(id);
  let isDone = placeOf(step) === 0;
  const check = (): void => {
    if (isDone || sceneIndex(player.state) !== script.scenes.length - 1) return;
    isDone = true;
    finishSteps(step);
  };
  check();
  player.subscribe(check);
}

/** A reader who has seen the answer cannot predict it, so on each visit only the first reply counts. */
function keepPrediction(player: ReplayPlayback): void {
  let isAnswered = false;
  player.subscribe(() => {
    const { answer } = shownAnswer(player.state) ?? {};
    if (isAnswered || answer === undefined) return;
    isAnswered = true;
    const choice = player.state.guess?.choice ?? null;
    if (choice !== null) savePredictions({ [player.story.id]: choice === answer });
  });
}

function savePlace(player: ReplayPlayback): void {
  const { state } = player;
  const isAtStart = sceneIndex(state) === 0 && state.replay.userActions.length === 0;
  // A URL with neither a story nor a scene is the home page's.
  const namesStory = ownStory() !== undefined || queryParam("story") !== null;
  setQuery({ scene: isAtStart && namesStory ? "" : String(sceneIndex(state) + 1) });
  updateEntry({
    place: { at: player.position().at, actions: state.replay.userActions, isTurnSkipped: state.isTurnSkipped },
  });
}

/** Continues the story from the current moment in the sandbox. */
export async function takeOver(player: ReplayPlayback): Promise<void> {
  player.pause();
  savePlace(player);
  await (await import("../handoff/take-over.ts")).openInSandbox(player);
}
