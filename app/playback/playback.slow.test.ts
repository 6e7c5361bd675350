/** The contract of `Playback`. Every test runs on both implementations, for a Raft story and a Redis story. */
import { afterEach, describe, expect, it, vi } from "vitest";
import { type Command, present, type ProcessId, SECOND } from "../../engine/index.ts";
import { ALL_SYSTEMS } from "../../engine/run/systems.ts";
import { NARRATED_STORIES } from "../../engine/story/catalog.ts";
import { recordReplay } from "../../engine/story/record-replay.ts";
import { inPageCoordinator } from "../../engine/worker/in-page-systems.ts";
import { decodeLink } from "../shared/link/link.ts";
import { outgoingRun } from "./outgoing.ts";
import { LivePlayer } from "./live/live-player.ts";
import { crashLeader, type Playback } from "./playback.ts";
import { Presentation } from "./replay/presentation.ts";
import { ReplayPlayer } from "./replay/replay-player.ts";
import { computeInPage, linkOf } from "./testing.ts";
import { kindOf } from "./branching.ts";

/** A time in each story at which it has a leader or primary, and before any of its faults. */
const STORIES = { "crash-the-leader": 0.33 * SECOND, "redis-lock": 0.6 * SECOND };

const opened: LivePlayer[] = [];
afterEach(() => Promise.all(opened.splice(0).map((player) => player.close())));

function bundleOf(id: string) {
  const story = present(
    NARRATED_STORIES.find((each) => each.id === id),
    id,
  );
  return { story, replay: recordReplay(ALL_SYSTEMS, story) };
}

async function openLive(id: string): Promise<LivePlayer> {
  const coordinator = inPageCoordinator();
  const player = new LivePlayer(`contract-${opened.length}`, {
    connect: async (name) => ({ name, coordinator, inPageBecause: null, lastError: () => null, dispose() {} }),
    requestFrame: () => () => {},
    isHidden: () => false,
    onVisibility: () => () => {},
    linkBase: () => "",
  });
  opened.push(player);
  await player.openStory(id);
  player.pause();
  await player.runTo(player.position().origin + 2 * SECOND);
  return player;
}

/** Only a live run has to be simulated up to there. */
async function playToEnd(playback: Playback): Promise<void> {
  const end = playback.position().origin + 60 * SECOND;
  await (playback instanceof LivePlayer ? playback.runTo(end) : playback.seek(end));
}

const KINDS: Record<string, (id: string) => Promise<Playback>> = {
  replay: async (id) => new ReplayPlayer(bundleOf(id), computeInPage, { autoplay: false }),
  presentation: async (id) => new Presentation(bundleOf(id), computeInPage, { autoplay: false }),
  live: openLive,
};

describe.each(Object.entries(STORIES))("%s", (id, calmAt) => {
  async function openAt(open: (id: string) => Promise<Playback>, at = calmAt): Promise<Playback> {
    const playback = await open(id);
    await playback.seek(playback.position().origin + at);
    return playback;
  }

  it("has the same view in a replay and in a live run", async () => {
    const [replay, live] = await Promise.all([openAt(present(KINDS["replay"], "a kind")), openAt(openLive)]);
    expect(live.position().at).toBe(replay.position().at);
    expect(live.view()).toEqual(replay.view());
    expect((await live.recording())?.hash).toBe((await replay.recording())?.hash);
  });

  describe.each(Object.entries(KINDS))("%s", (_, open) => {
    it("seeks to an exact time, and no further than the end", async () => {
      const playback = await openAt(open);
      const { at, origin, end } = playback.position();
      expect(at - origin).toBe(calmAt);
      await playback.seek(end + 1_000 * SECOND);
      expect(playback.position().at).toBeGreaterThan(at);
      expect(playback.position().at).toBeLessThanOrEqual(end);
    });

    it("plays and pauses, and notifies subscribers until they unsubscribe", async () => {
      const playback = await openAt(open);
      const seen: boolean[] = [];
      const unsubscribe = playback.subscribe(() => seen.push(playback.position().playing));
      playback.play();
      playback.toggle();
      unsubscribe();
      playback.play();
      expect([seen[0], seen.at(-1), playback.position().playing]).toEqual([true, false, true]);
    });

    it("steps forward and back, and pauses", async () => {
      const playback = await openAt(open);
      const start = playback.position().at;
      playback.play();
      await playback.step("message");
      await playback.step("message");
      const after = playback.position();
      await playback.stepBack("message");
      expect([after.playing, after.at > start, playback.position().at <= after.at]).toEqual([false, true, true]);
      expect(playback.position()).not.toEqual(after);
    });

    it("crashes the leader or primary, and puts that in the recording and the link", async () => {
      const playback = await openAt(open);
      const crash = { type: "crash", process: present(playback.view().leader.id, "a leader") };
      expect(playback.info().isEdited).toBe(false);
      crashLeader(playback);
      await vi.waitFor(() => expect(playback.info().isEdited).toBe(true));
      expect(playback.view().leader.id).toBeNull();
      const fragment = await linkOf(playback);
      const link = fragment.ok ? decodeLink(`#${fragment.value}`) : fragment;
      expect(link).toMatchObject({
        value: { view: { story: id }, commands: expect.arrayContaining([expect.objectContaining({ command: crash })]) },
      });
    });

    it("changes nothing when a command is refused", async () => {
      const playback = await openAt(open);
      const before = [playback.position(), await playback.recording()];
      const command: Command = { type: "crash", process: "n9" as ProcessId };
      expect(await playback.dispatch(command)).toMatchObject({ rule: expect.any(String) });
      expect([playback.position(), await playback.recording()]).toEqual(before);
      expect(playback.info().isEdited).toBe(false);
    });

    it("offers the run without a fault at its end, and compares the two", async () => {
      const playback = await openAt(open);
      const leader = present(playback.view().leader.id, "a leader");
      await playback.dispatch({ type: "crash", process: leader });
      expect(await playback.comparedRuns()).toBeNull();
      await playToEnd(playback);
      const { id: choice, label } = present((await playback.alternatives()).at(-1), "an alternative");
      await playback.whatIf(choice);
      const { runs, canSwitch } = present(await playback.comparedRuns(), "two runs");
      const removed = runs[0].commands.find(({ at }) => !runs[1].commands.some((kept) => kept.at === at));
      expect([label, canSwitch]).toEqual([{ without: kindOf(present(removed, "a removed fault").command) }, true]);
      playback.compare(undefined);
      expect(await playback.comparedRuns()).toBeNull();
    });

    it("gives a replay for export", async () => {
      const playback = await openAt(open);
      const { replay } = await outgoingRun(playback).scenes({ from: 0, to: calmAt });
      expect(replay.servers.map((server) => server.id)).toContain(playback.view().leader.id);
    });

    it("is not affected by a computation that fails", async () => {
      const playback = await openAt(open);
      await expect(playback.compute(() => Promise.reject(new Error("failed")))).rejects.toThrow("failed");
      expect(await playback.recording()).not.toBeNull();
    });
  });
});
