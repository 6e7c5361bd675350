import { expect, it } from "vitest";
import { present, type ProcessId } from "../../../../engine/index.ts";
import type { ShownScene } from "../../../../engine/api/replay.ts";
import { ALL_SYSTEMS } from "../../../../engine/run/systems.ts";
import { NARRATED_STORIES } from "../../../../engine/story/catalog.ts";
import { recordReplay } from "../../../../engine/story/record-replay.ts";
import { layoutLane, linearAxis } from "../../../shared/draw/lanes.ts";
import { replayLanes } from "./replay-lanes.ts";

it.each(["lease", "lease-and-leader"])("%s: the holder's band shows its lease draining", (id) => {
  const story = present(
    NARRATED_STORIES.find((each) => each.id === id),
    id,
  );
  const replay = recordReplay(ALL_SYSTEMS, story);
  const bands = replayLanes(replay, "en").flatMap((lane) => lane.bands.filter(({ kind }) => kind === "holder"));
  const [first] = layoutLane(bands, linearAxis({ from: 0, to: replay.endsAt }, 0, 100));
  expect(first?.fill?.some(([, y]) => y > 0.1 && y < 0.9)).toBe(true);
});

it("a user's captions keep the lanes of the file and the servers, if something happens on them", () => {
  const story = present(
    NARRATED_STORIES.find(({ id }) => id === "pause-open-write"),
    "the story",
  );
  const replay = recordReplay(ALL_SYSTEMS, story, [
    { at: 3_000_000, command: { type: "crash", process: "n1" as ProcessId } },
  ]);
  const mainLanes = (...scenes: object[]) =>
    replayLanes(replay, "en", scenes as ShownScene[]).flatMap(({ main, name }) => (main ? name : []));
  expect(mainLanes()).toEqual(["A", "B"]);
  expect(mainLanes({ from: 0, moment: { isAuthored: true } })).toEqual(["A", "B", "file", "n1–3"]);
});

it.each(["service-discovery", "failure-detection", "job-election"])(
  "%s has no lock, so no band names a holder",
  (id) => {
    const story = present(
      NARRATED_STORIES.find((each) => each.id === id),
      id,
    );
    const labels = replayLanes(recordReplay(ALL_SYSTEMS, story), "en").flatMap(({ bands }) =>
      bands.map(({ label }) => label),
    );
    expect(labels.join()).not.toContain("holder");
  },
);
