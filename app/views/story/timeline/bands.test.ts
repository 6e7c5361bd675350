import { expect, it } from "vitest";
import { present } from "../../../../engine/index.ts";
import { ALL_SYSTEMS } from "../../../../engine/scenario/systems.ts";
import { NARRATED_STORIES } from "../../../../engine/story/catalog.ts";
import { recordReplay } from "../../../../engine/story/record-replay.ts";
import { layoutLane, linearAxis } from "../../../shared/draw/lanes.ts";
import { STORY_MESSAGES } from "../messages.ts";
import { lanesOf } from "./bands.ts";

it.each(["lease", "lease-and-leader"])("%s: the holder's band shows its lease draining", (id) => {
  const story = present(
    NARRATED_STORIES.find((each) => each.id === id),
    id,
  );
  const replay = recordReplay(ALL_SYSTEMS, story);
  const bands = lanesOf(replay, STORY_MESSAGES.en).flatMap((lane) => lane.bands.filter(({ kind }) => kind === "holds"));
  const [first] = layoutLane(bands, linearAxis({ from: 0, to: replay.endsAt }, 0, 100));
  expect(first?.fill?.some(([, y]) => y > 0.1 && y < 0.9)).toBe(true);
});
