/** Next and Back within every lesson, and the faults that a lock lesson offers. */
import { expect, it } from "vitest";
import { backMove, nextMove } from "../../../app/playback/replay/moves.ts";
import { isAsking, sceneIndex, wrongAnswer } from "../../../app/playback/replay/state.ts";
import { ENGLISH } from "../../../app/views/stage/words/strings.ts";
import { faultOffers } from "../../../app/views/story/controls/fault-offers.ts";
import { activeLeader } from "../../../engine/api/replay.ts";
import { present, type ProcessId } from "../../../engine/index.ts";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { Explorer } from "./explore.ts";

const playerOf = (id: string) =>
  new Explorer(
    present(
      NARRATED_STORIES.find((story) => story.id === id),
      id,
    ),
  ).player;
const crash = (id: string) => ({ type: "crash", process: id as ProcessId }) as const;

/** The scenes that Next shows until the lesson ends. Each title must be the one that the button announced. */
async function walk(player: Explorer["player"]) {
  const seen = [sceneIndex(player.state)];
  for (let move = nextMove(player); move !== null; move = nextMove(player)) {
    await move.run();
    const { chapter, scene } = player.state;
    const title = chapter.scenes[scene]?.title;
    expect(move.kind === "scene" ? move.title : title).toEqual(title);
    expect(seen.push(sceneIndex(player.state))).toBeLessThan(30);
  }
  return seen;
}

it.each(NARRATED_STORIES)("$id: Next shows every scene once, and Back returns", async ({ id, script }) => {
  const player = playerOf(id);
  const all = [...script.scenes.keys()];
  expect(await walk(player)).toEqual(all);
  for (const index of all.toReversed()) {
    expect(sceneIndex(player.state)).toBe(index);
    await backMove(player)?.();
  }
  expect(backMove(player)).toBeNull();
});

it("a skipped turn is not the reader's answer, and is asked again after Back", async () => {
  const player = playerOf("crash-the-leader");
  await player.show(1);
  await nextMove(player)?.run();
  await player.dispatch(crash("n1"));
  expect(player.state.isTurnSkipped).toBe(true);
  await player.show(1);
  expect(isAsking(player.state)).toBe(true);
  await player.dispatch(crash("n5"));
  expect(player.state).toMatchObject({ isTurnSkipped: false, chapter: { waits: false } });
});

it.each(["c1", "c2"])("a turn for two clients is not set once %s has crashed", async (client) => {
  const player = playerOf("redis-lock");
  await player.show(1);
  await player.dispatch(crash(client));
  expect(player.state.chapter.scenes.filter(({ turn }) => turn)).toEqual([]);
});

it("a turn that an earlier fault has spoiled says so, and Show me still solves it", async () => {
  const spoiled = async () => {
    const player = playerOf("redis-lock");
    await player.show(1);
    await player.dispatch(crash("s1"));
    await player.show(player.state.chapter.scenes.findIndex(({ turn }) => turn));
    return player;
  };
  const [answering, shown] = [await spoiled(), await spoiled()];
  await answering.dispatch(crash("n1"));
  expect(wrongAnswer(answering.state)).toBe("notInThisRun");
  await shown.showMe();
  expect(shown.state.chapter).toMatchObject({ waits: false, missed: [] });
});

it.each([
  ["lease", 1, "A crashes, and the lock stays A’s."],
  ["zookeeper-lock", 2, "B watches A’s znode"],
])("%s says nothing of a waiter that the reader has crashed", async (id, scene, words) => {
  const player = playerOf(id);
  const told = () => player.state.chapter.scenes.map(({ title, text }) => title[0] + text[0]).join();
  expect(told()).toContain(words);
  await player.show(scene);
  await player.dispatch(crash("c2"));
  expect(told()).not.toContain(words);
});

it("a scene that needs a leader waits for the election that the reader has caused", async () => {
  const player = playerOf("watch");
  player.showStill(3);
  await player.show(1);
  await player.dispatch(crash("n1"));
  const { chapter, replay } = player.state;
  const { from, rests } = present(
    chapter.scenes.find(({ index }) => index === 4),
    "the catching up",
  );
  expect([activeLeader(replay, from) !== null, rests]).toEqual([true, true]);
});

it.each(["crash-the-leader", "log-replication", "fair-lock"])("%s: Next finds the end without a quorum", async (id) => {
  const player = playerOf(id);
  await player.show(1);
  for (const server of ["n1", "n2", "n3"]) await player.dispatch(crash(server));
  expect(player.state.chapter.missed).not.toEqual([]);
  expect((await walk(player)).at(-1)).toBe(player.story.script.scenes.length - 1);
});

it.each(NARRATED_STORIES.filter(({ spec }) => spec.config.lab))(
  "$id offers faults for its clients",
  async ({ id, script }) => {
    const player = playerOf(id);
    const offers = () => faultOffers({ ...player.state, strings: ENGLISH }, script).menu;
    const enabled = () => offers().flatMap(([label, command]) => (command ? label : []));
    player.scrub(0);
    expect(enabled()).toEqual(expect.arrayContaining(["Crash A", "Pause A", "Isolate A", "Crash B"]));
    await player.dispatch(present(new Map(offers()).get("Pause B") ?? undefined, "a pause"));
    expect(enabled()).toContain("Resume B");
  },
);
