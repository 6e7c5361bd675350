import { describe, expect, it } from "vitest";
import { present, type ProcessId } from "../../../engine/index.ts";
import { activeLeader, serversAt } from "../../../engine/api/replay.ts";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { computeInPage } from "../testing.ts";
import { replayOf } from "../../../scripts/test/replays.ts";
import { Presentation } from "./presentation.ts";
import { ReplayPlayer } from "./replay-player.ts";
import { sceneIndex } from "./state.ts";

function presentationOf(id: string): Presentation {
  const story = present(
    NARRATED_STORIES.find((one) => one.id === id),
    id,
  );
  return new Presentation({ story, replay: replayOf(story) }, computeInPage, { autoplay: true });
}

const placeOf = ({ state }: Presentation) => ({
  index: sceneIndex(state),
  at: state.at,
  own: state.replay.userActions,
  playing: state.playing,
});

const STILLS = NARRATED_STORIES.flatMap(({ id, script }) => script.scenes.map((_, index) => ({ id, index })));

describe("a clicker", () => {
  it.each(NARRATED_STORIES.map(({ id }) => id))(
    "stops at every scene of %s, and at the same instants on the way back",
    async (id) => {
      const presentation = presentationOf(id);
      const [forwards, backwards] = [[] as ReturnType<typeof placeOf>[], [] as unknown[]];
      while (await presentation.next()) {
        presentation.pass(1_000);
        forwards.push(placeOf(presentation));
      }
      do backwards.unshift(placeOf(presentation));
      while (await presentation.back());
      expect(forwards).toMatchObject(presentation.stops.map(({ index }) => ({ index, playing: false })));
      expect(backwards).toEqual(forwards);
    },
  );

  it.each(STILLS)("stops on the story page's frame in $id, scene index $index", async ({ id, index }) => {
    const presentation = presentationOf(id);
    const place = presentation.stops.findIndex((stop) => stop.index === index);
    const page = new ReplayPlayer({ story: presentation.story, replay: presentation.state.replay }, computeInPage, {
      autoplay: false,
    });
    page.enterScene(await presentation.replayAt(place), index);
    await presentation.go(place, true);
    presentation.pass(1_000);
    expect(placeOf(presentation)).toMatchObject({ index, at: page.state.at, playing: false });
    await presentation.go(place);
    expect(presentation.state.at).toBe(page.state.at);
  });

  it("shows five candidates and their refusals under “Every answer is no”", async () => {
    const presentation = presentationOf("split-vote");
    await presentation.go(2);
    const { replay, at } = presentation.state;
    expect(serversAt(replay, at).map(({ role }) => role)).toEqual(Array.from({ length: 5 }, () => "candidate"));
    const inFlight = replay.messages.filter((trip) => trip.at <= at && at < trip.at + trip.duration);
    expect(inFlight.map(({ kind }) => kind)).toContain("vote-refused");
  });

  it("jumps to the stop at once when pressed during playback", async () => {
    const presentation = presentationOf("crash-the-leader");
    await presentation.go(3, true);
    await presentation.next();
    expect(placeOf(presentation)).toMatchObject({ index: 3, playing: false });
  });

  it("returns to the last stop after a user action", async () => {
    const presentation = presentationOf("crash-the-leader");
    await presentation.go(0);
    const left = placeOf(presentation);
    await presentation.dispatch({ type: "crash", process: "n1" as ProcessId });
    presentation.pass(10);
    await presentation.next();
    expect(placeOf(presentation)).toEqual(left);
  });

  it("returns to the question after a wrong answer, and stays on the script when it is then shown", async () => {
    const presentation = presentationOf("crash-the-leader");
    await presentation.go(1);
    await presentation.dispatch({ type: "crash", process: "n1" as ProcessId });
    await presentation.showMe();
    expect(presentation.progress.getState()).toMatchObject({ stop: 2, isOffScript: false });
    expect(presentation.state.replay.userActions).toHaveLength(1);
  });

  it("stays on the script when the speaker performs the turn's action", async () => {
    const presentation = presentationOf("crash-the-leader");
    await presentation.go(1);
    await presentation.dispatch({
      type: "crash",
      process: present(activeLeader(presentation.state.replay, presentation.state.at), "a leader").id,
    });
    expect(presentation.progress.getState()).toMatchObject({ stop: 2, isOffScript: false });
  });
});
