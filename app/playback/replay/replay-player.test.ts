import { describe, expect, it } from "vitest";
import { type ProcessId, SECOND } from "../../../engine/index.ts";
import { programsAt } from "../../../engine/api/replay.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { recordReplay } from "../../../engine/story/record-replay.ts";
import { FAILURE_DETECTION } from "../../../engine/story/scripts/locks/failure-detection.ts";
import { TWO_OWNERS } from "../../../engine/story/scripts/locks/two-owners.ts";
import { EN } from "../../views/stage/words/en.ts";
import { cardText } from "../../views/story/stage/card-text.ts";
import { computeInPage } from "../testing.ts";
import { backMove, nextMove } from "./moves.ts";
import { ReplayPlayer } from "./replay-player.ts";
import { isOver, isResting, isTravelling } from "./state.ts";

const replay = recordReplay(ALL_SYSTEMS, TWO_OWNERS);
const player = (compute = computeInPage, autoplay = true) =>
  new ReplayPlayer({ story: TWO_OWNERS, replay }, compute, { autoplay });
const title = ({ state }: ReplayPlayer) => state.chapter.scenes[state.scene]?.title[0];
const crash = (id: string) => ({ type: "crash", process: id as ProcessId }) as const;

/** Lets a minute pass, and returns the titles that were on screen. */
function watch(storyPlayer: ReplayPlayer) {
  const seen = new Set<string | undefined>();
  for (let tenths = 0; tenths < 600; tenths += 1) {
    storyPlayer.pass(0.1);
    seen.add(title(storyPlayer));
  }
  return [...seen];
}

const TITLES = TWO_OWNERS.script.scenes.map((scene) => scene.title[0]);
const isOnStill = ({ state }: ReplayPlayer) => isResting(state) && !state.playing;

describe("a story", () => {
  it("plays its first scene without an engine, and waits", () => {
    const storyPlayer = player(() => Promise.reject(new Error("asked")));
    expect(storyPlayer.state).toMatchObject({ playbackTime: 0, playing: true });
    expect([watch(storyPlayer), isOnStill(storyPlayer)]).toEqual([TITLES.slice(0, 1), true]);
  });

  it("after Next travels under the old caption, plays one scene, and waits", async () => {
    const storyPlayer = player();
    watch(storyPlayer);
    await nextMove(storyPlayer)?.run();
    expect(isTravelling(storyPlayer.state)).toBe(true);
    expect([watch(storyPlayer), isOnStill(storyPlayer)]).toEqual([TITLES.slice(0, 2), true]);
  });

  it("jumps to the still that it is heading for at a second Next", async () => {
    const storyPlayer = player();
    for (const scene of [0, 1, 2]) {
      if (scene > 0) await nextMove(storyPlayer)?.run();
      await nextMove(storyPlayer)?.run();
      expect([storyPlayer.state.scene, isOnStill(storyPlayer)]).toEqual([scene, true]);
    }
  });

  it("after Play goes on by itself to its last still, and a Next on the way makes it wait again", async () => {
    const storyPlayer = player();
    watch(storyPlayer);
    storyPlayer.play();
    expect(isTravelling(storyPlayer.state)).toBe(true);
    expect(watch(storyPlayer)).toEqual(TITLES.slice(0, 4));
    expect([isOver(storyPlayer.state), isOnStill(storyPlayer)]).toEqual([true, true]);
    storyPlayer.play();
    await nextMove(storyPlayer)?.run();
    expect(watch(storyPlayer)).toEqual(TITLES.slice(0, 1));
  });

  it("is over while the reader waits on its last still", () => {
    const storyPlayer = player();
    const overAt = [2, 3].map((scene) => {
      storyPlayer.showStill(scene);
      return isOver(storyPlayer.state);
    });
    expect(overAt).toEqual([false, true]);
  });

  it("opens at a time after its last still", async () => {
    const storyPlayer = player();
    const { to, tailTo } = storyPlayer.state.chapter;
    const at = Math.round((to + tailTo) / 2);
    await storyPlayer.seek(TWO_OWNERS.startsAt + at);
    expect([at > to, storyPlayer.state.at, isTravelling(storyPlayer.state)]).toEqual([true, at, true]);
  });

  it("keeps a chosen speed in its next chapter", async () => {
    const storyPlayer = player();
    storyPlayer.setRate(2);
    await storyPlayer.open(4);
    storyPlayer.pass(1.5);
    expect(storyPlayer.state.playbackTime).toBe(3);
  });

  it("with reduced motion shows only stills until Play", async () => {
    const storyPlayer = player(computeInPage, false);
    expect([storyPlayer.state.scene, isOnStill(storyPlayer)]).toEqual([0, true]);
    await nextMove(storyPlayer)?.run();
    expect([storyPlayer.state.scene, isOnStill(storyPlayer)]).toEqual([1, true]);
    storyPlayer.toggle();
    expect(watch(storyPlayer)).toEqual(TITLES.slice(1, 4));
  });

  it("steps through all its scenes with a clicker, and goes back through their stills", async () => {
    const storyPlayer = player();
    const places = [];
    for (const step of [0, 1, 1, 1, 1, 1, 1, 1, -1, -1, -1, -1, -1, -1, -1]) {
      if (step !== 0) await (step > 0 ? nextMove(storyPlayer)?.run : backMove(storyPlayer))?.();
      if (step >= 0) watch(storyPlayer);
      expect(isOnStill(storyPlayer)).toBe(true);
      places.push([title(storyPlayer), storyPlayer.state.at]);
    }
    expect(places.slice(0, 8).map(([text]) => text)).toEqual(TITLES);
    expect(places).toEqual(places.toReversed());
  });
});

it("a crash during a rest shows its election without a click, also if a scene of the script comes first", async () => {
  const storyPlayer = player();
  storyPlayer.showStill(0);
  await storyPlayer.dispatch(crash("n1"));
  expect(watch(storyPlayer)).toEqual([
    "You crashed n1.",
    "A pauses just before it writes.",
    "n3 asks for pre-votes.",
    "n3 leads term 2.",
    "The lease expires. B is next.",
  ]);
  expect(isOnStill(storyPlayer)).toBe(true);
});

it("Next waits at the end of an aside, and a second click skips the way to it", async () => {
  const storyPlayer = player();
  storyPlayer.showStill(0);
  await storyPlayer.dispatch(crash("n1"));
  const { scenes } = storyPlayer.state.chapter;
  const aside = scenes.findIndex(({ title }) => title[0] === "n3 asks for pre-votes.");
  storyPlayer.showStill(aside - 1);
  await nextMove(storyPlayer)?.run();
  expect(isTravelling(storyPlayer.state)).toBe(true);
  await nextMove(storyPlayer)?.run();
  expect(watch(storyPlayer)).toEqual([scenes[aside]?.title[0]]);
  expect(storyPlayer.state.playing).toBe(false);
});

describe("a user action", () => {
  it("holds time until the engine answers; a second one meanwhile is not lost", async () => {
    const storyPlayer = player();
    storyPlayer.showStill(2);
    const { at } = storyPlayer.state;
    const both = [storyPlayer.dispatch(crash("n1")), storyPlayer.dispatch(crash("n2"))];
    storyPlayer.pass(5);
    expect(storyPlayer.state.at).toBe(at);
    await Promise.all(both);
    expect(storyPlayer.state.replay.userActions.map((action) => action.at)).toEqual([at + 1, at + 2]);
    expect(title(storyPlayer)).toBe("You crashed n2.");
  });

  it("in the past discards the user's later actions", async () => {
    const storyPlayer = player();
    storyPlayer.showStill(2);
    await storyPlayer.dispatch(crash("n1"));
    await storyPlayer.show(1);
    await storyPlayer.dispatch(crash("n3"));
    expect(storyPlayer.state.replay.userActions.map(({ command }) => command)).toEqual([crash("n3")]);
  });

  it("that fails in the engine is reported, and the story keeps playing", async () => {
    const storyPlayer = player(() => Promise.reject(new Error("no engine")));
    await storyPlayer.dispatch(crash("n1"));
    expect(storyPlayer.state).toMatchObject({ failed: true, pending: null, playing: true });
  });
});

it.each([
  [9, "“I have the lock.” Yes, for 7 s more.", "“I am waiting.” Next in the queue."],
  [17.3, "“I have the lock.” No. It expired 1 s ago.", "“I have the lock.” Yes, for 12 s more."],
  [21, "“I lost the lock.” Too late: the write was sent.", "“I have the lock.” Yes, for 8 s more."],
])("at %d s the cards show each client's belief and the actual state", (seconds, ...cards) => {
  const at = seconds * SECOND;
  expect(programsAt(replay, at).map((program) => cardText(EN, program, replay, at).join(" "))).toEqual(cards);
});

it("a card shows the same number of seconds as its scene's text", () => {
  const storyPlayer = new ReplayPlayer(
    { story: FAILURE_DETECTION, replay: recordReplay(ALL_SYSTEMS, FAILURE_DETECTION) },
    computeInPage,
    { autoplay: false },
  );
  storyPlayer.enterScene(storyPlayer.state.replay, 3);
  const { replay: shown, at, chapter, scene } = storyPlayer.state;
  expect(chapter.scenes[scene]?.text[0]).toContain("5 seconds");
  expect(programsAt(shown, at).flatMap((program) => cardText(EN, program, shown, at))).toContain(
    "Lease expires in 5 s.",
  );
});
