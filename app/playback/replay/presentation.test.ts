import { describe, expect, it } from "vitest";
import { type ProcessId, present } from "../../../engine/index.ts";
import { SYSTEMS_KIT } from "../../../engine/scenario/systems.ts";
import { COURSE } from "../../../engine/story/catalog.ts";
import { shoot } from "../../../engine/story/record-replay.ts";
import { heardLeader, serversAt } from "../../../engine/replay.ts";
import { Narrator } from "./replay-player.ts";
import { Guide, sceneIndex } from "./presentation.ts";

function guideOf(id: string): Guide {
  const story = present(
    COURSE.find((one) => one.id === id),
    id,
  );
  return new Guide(
    { story, film: shoot(SYSTEMS_KIT, story) },
    async (plot, own) => shoot(SYSTEMS_KIT, plot, own),
    true,
  );
}

const placeOf = ({ state }: Guide) => ({
  index: sceneIndex(state),
  at: state.at,
  own: state.film.own,
  playing: state.playing,
});

const STILLS = COURSE.flatMap(({ id, script }) =>
  script.scenes.flatMap(({ still }, index) => (still === undefined ? [] : { id, index })),
);

describe("a clicker", () => {
  it.each(COURSE.map(({ id }) => id))(
    "stops at every scene of %s, and at the same instants on the way back",
    async (id) => {
      const guide = guideOf(id);
      const [forwards, backwards] = [[] as ReturnType<typeof placeOf>[], [] as unknown[]];
      while (await guide.next()) {
        guide.pass(1_000);
        forwards.push(placeOf(guide));
      }
      do backwards.unshift(placeOf(guide));
      while (await guide.back());
      expect(forwards).toMatchObject(guide.stops.map(({ index }) => ({ index, playing: false })));
      expect(backwards).toEqual(forwards);
    },
  );

  it.each(STILLS)("stops on the story page's frame in $id, scene index $index", async ({ id, index }) => {
    const guide = guideOf(id);
    const place = guide.stops.findIndex((stop) => stop.index === index);
    const page = new Narrator({ story: guide.story, film: guide.state.film }, guide.shoot, false);
    page.lay(await guide.filmOf(place), index);
    await guide.go(place, true);
    guide.pass(1_000);
    expect(placeOf(guide)).toMatchObject({ index, at: page.state.at, playing: false });
    await guide.go(place);
    expect(guide.state.at).toBe(page.state.at);
  });

  it("shows five candidates and their refusals under “Every answer is no”", async () => {
    const guide = guideOf("split-vote");
    await guide.go(2);
    const { film, at } = guide.state;
    expect(serversAt(film, at).map(({ role }) => role)).toEqual(Array.from({ length: 5 }, () => "candidate"));
    const inFlight = film.trips.filter((trip) => trip.at <= at && at < trip.at + trip.takes);
    expect(inFlight.map(({ kind }) => kind)).toContain("vote-refused");
  });

  it("pressed on the way, is there at once", async () => {
    const guide = guideOf("crash-the-leader");
    await guide.go(3, true);
    await guide.next();
    expect(placeOf(guide)).toMatchObject({ index: 3, playing: false });
  });

  it("returns to the stop that a deed has left", async () => {
    const guide = guideOf("crash-the-leader");
    await guide.go(0);
    const left = placeOf(guide);
    await guide.act({ type: "crash", process: "n1" as ProcessId });
    guide.pass(10);
    await guide.next();
    expect(placeOf(guide)).toEqual(left);
  });

  it("returns to the question after a wrong answer, and stays on the script when it is then shown", async () => {
    const guide = guideOf("crash-the-leader");
    await guide.go(1);
    await guide.act({ type: "crash", process: "n1" as ProcessId });
    await guide.showMe();
    expect(guide.way.getState()).toMatchObject({ stop: 2, off: false });
    expect(guide.state.film.own).toHaveLength(1);
  });

  it("stays on the script when the speaker does the turn himself", async () => {
    const guide = guideOf("crash-the-leader");
    await guide.go(1);
    await guide.act({ type: "crash", process: present(heardLeader(guide.state.film, guide.state.at), "a leader").id });
    expect(guide.way.getState()).toMatchObject({ stop: 2, off: false });
  });
});
