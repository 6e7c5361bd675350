import { describe, expect, it } from "vitest";
import { type ProcessId, present } from "../../engine/index.ts";
import { SYSTEMS_KIT } from "../../engine/scenario/systems.ts";
import { COURSE } from "../../engine/story/catalog.ts";
import { shoot } from "../../engine/story/shoot.ts";
import { heardLeader } from "../../engine/telling.ts";
import { Guide, sceneIndex } from "./guide.ts";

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
