import { describe, expect, it } from "vitest";
import { type ProcessId, SECOND } from "../../../engine/index.ts";
import { programsAt } from "../../../engine/replay.ts";
import { ALL_SYSTEMS } from "../../../engine/scenario/systems.ts";
import { recordReplay } from "../../../engine/story/record-replay.ts";
import { FAILURE_DETECTION } from "../../../engine/story/scripts/locks/failure-detection.ts";
import { TWO_OWNERS } from "../../../engine/story/scripts/locks/two-owners.ts";
import { EN } from "../../views/stage/words/en.ts";
import { cardText } from "../../views/story/stage/card-text.ts";
import { computeInPage } from "../testing.ts";
import { backMove, nextMove } from "./moves.ts";
import { ReplayPlayer } from "./replay-player.ts";
import { isOver } from "./state.ts";

const replay = recordReplay(ALL_SYSTEMS, TWO_OWNERS);
const player = (compute = computeInPage, autoplay = true) =>
  new ReplayPlayer({ story: TWO_OWNERS, replay }, compute, { autoplay });
const title = ({ state }: ReplayPlayer) => state.chapter.scenes[state.scene]?.title[0];
const crash = (id: string) => ({ type: "crash", process: id as ProcessId }) as const;

describe("a story", () => {
  it("shows the poster frame, rewinds, and plays four scenes without an engine", () => {
    const storyPlayer = player(() => Promise.reject(new Error("asked")));
    storyPlayer.pass(1.9);
    expect(storyPlayer.state.scene).toBe(2);
    storyPlayer.pass(0.8);
    const seen = new Set<number>();
    for (; storyPlayer.state.playing; storyPlayer.pass(0.1)) seen.add(storyPlayer.state.scene);
    expect([...seen]).toEqual([0, 1, 2, 3]);
    expect(isOver(storyPlayer.state)).toBe(true);
  });

  it("keeps a chosen speed in its next chapter", async () => {
    const storyPlayer = player();
    storyPlayer.setRate(2);
    await storyPlayer.open(4);
    storyPlayer.pass(1.5);
    expect(storyPlayer.state.playbackTime).toBe(3);
  });

  it("with reduced motion waits for play, and then starts from the beginning", () => {
    const storyPlayer = player(computeInPage, false);
    storyPlayer.pass(10);
    expect(storyPlayer.state.scene).toBe(2);
    storyPlayer.toggle();
    expect(storyPlayer.state).toMatchObject({ scene: 0, playing: true });
  });

  it("steps through all its scenes with a clicker, forwards and back to the same positions", async () => {
    const storyPlayer = player();
    await storyPlayer.show(0);
    const titles = [title(storyPlayer)];
    for (const step of [1, 1, 1, 1, 1, 1, 1, -1, -1, -1, -1, -1, -1, -1]) {
      await (step > 0 ? nextMove(storyPlayer)?.run : backMove(storyPlayer))?.();
      titles.push(title(storyPlayer));
    }
    expect(titles.slice(0, 8)).toEqual(TWO_OWNERS.script.scenes.map((scene) => scene.title[0]));
    expect(titles).toEqual(titles.toReversed());
  });
});

describe("a user action", () => {
  it("holds time until the engine answers; a second one meanwhile is not lost", async () => {
    const storyPlayer = player();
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
