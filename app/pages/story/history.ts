/** Keeps the scene in the URL and the reader's actions in the history entry, so that reload and Back return to them. */
import { stepOfStory } from "../../../engine/api/replay.ts";
import type { ReplayPlayback } from "../../playback/replay/controls.ts";
import { predictionResult } from "../../playback/replay/predictions.ts";
import { sceneIndex } from "../../playback/replay/state.ts";
import { fingerprint } from "../../shared/fingerprint.ts";
import { finishSteps, savePredictions } from "../../shared/progress.ts";
import { readStored } from "../../shared/storage.ts";
import { currentEntry, updateEntry } from "../../shared/url/history.ts";
import { queryParam, setQuery } from "../../shared/url/location.ts";
import { ownStory } from "../../shared/url/site.ts";
import { placeOf } from "../course/course.tsx";
import type { Place } from "./stored-place.ts";

export async function keepPlace(player: ReplayPlayback): Promise<void> {
  const scene = Number(queryParam("scene")) - 1;
  if (scene in player.story.script.scenes) {
    const stored = currentEntry().place;
    const place = stored === undefined ? undefined : (await import("./stored-place.ts")).parsePlace(stored);
    if (place) await goTo(player, { ...place, scene });
    else {
      await player.reach(scene);
      if (queryParam("autoplay") === "0") player.showStill(player.state.scene);
    }
  }
  const keepActions = actionKeeper(player);
  keepActions();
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
    keepActions();
  });
}

async function goTo(player: ReplayPlayback, { scene = 0, actions, isTurnSkipped, at }: Place): Promise<void> {
  await player.open(scene);
  if (actions.length > 0) await player.redo(actions, isTurnSkipped);
  await player.seek(at);
  player.pause();
}

/** The code that keeps actions beyond the tab is loaded once there are any. */
function actionKeeper(player: ReplayPlayback): () => void {
  const { id, spec, recorded } = player.story;
  const key = `lockstep-actions:${id}:${fingerprint([spec, recorded?.commands])}`;
  const { place: first } = currentEntry();
  let save: Promise<(place: unknown) => void> | undefined;
  return () => {
    const place = currentPlace(player);
    if (save === undefined && place.actions.length === 0 && readStored("localStorage", key) === undefined) return;
    save ??= import("./kept-actions.tsx").then(({ keepActions }) =>
      keepActions(player, key, first, (to) => goTo(player, to)),
    );
    // The history entry still has the actions, and the next change tries the download again.
    save.then((run) => run(place)).catch(() => (save = undefined));
  };
}

function currentPlace(player: ReplayPlayback) {
  const { state } = player;
  const { replay, isTurnSkipped } = state;
  return { at: player.position().at, actions: replay.userActions, isTurnSkipped, scene: sceneIndex(state) };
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

function keepPrediction(player: ReplayPlayback): void {
  player.store.subscribe((state, before) => {
    const isRight = state.guess === before.guess ? undefined : predictionResult(state);
    if (isRight !== undefined) savePredictions({ [player.story.id]: isRight });
  });
}

function savePlace(player: ReplayPlayback): void {
  const { state } = player;
  const isAtStart = sceneIndex(state) === 0 && state.replay.userActions.length === 0;
  // A URL with neither a story nor a scene is the home page's.
  const namesStory = ownStory() !== undefined || queryParam("story") !== null;
  setQuery({ scene: isAtStart && namesStory ? "" : String(sceneIndex(state) + 1) });
  updateEntry({ place: currentPlace(player) });
}

/** Continues the story from the current moment in the sandbox. */
export async function takeOver(player: ReplayPlayback): Promise<void> {
  player.pause();
  savePlace(player);
  await (await import("../handoff/take-over.ts")).openInSandbox(player);
}
