import { describe, expect, it } from "vitest";
import { present, type ProcessId, SECOND } from "../../../engine/index.ts";
import { ALL_SYSTEMS } from "../../../engine/scenario/systems.ts";
import { perform } from "../../../engine/story/perform.ts";
import { isAsWritten, storyNamed } from "./stories.ts";

// Between them they have every kind of step: timed, at a program's line, at the leader, a lost and a delayed message.
describe.each([
  "three-clients-mended",
  "pause-open-write",
  "leader-dies",
  "lost-heartbeat-published",
  "fencing-token",
  "figure-8",
])("a link to %s", (id) => {
  const story = present(storyNamed(id), id);
  const { spec, startsAt } = story;

  it("is the story as written only with its seed and just its commands", () => {
    const { commands } = perform(ALL_SYSTEMS, story, []);
    const pause = { n: 1, at: startsAt + SECOND, command: { type: "pause", process: "c2" as ProcessId } } as const;
    expect(isAsWritten(story, spec, commands)).toBe(true);
    expect(isAsWritten(story, spec, [...commands, pause])).toBe(false);
    expect(isAsWritten(story, spec, commands.slice(1))).toBe(commands.length === 0);
    expect(isAsWritten(story, { ...spec, seed: spec.seed + 1 }, commands)).toBe(false);
  });
});

it.each([
  ["power-cut-zookeeper", false],
  ["pause-open-write", true],
])("a link of engine 8 to %s is the story as written: %s", (id, expected) => {
  const story = present(storyNamed(id), "a story");
  const { commands } = perform(ALL_SYSTEMS, story, []);
  expect(isAsWritten(story, story.spec, commands)).toBe(true);
  expect(isAsWritten(story, { ...story.spec, engine: 8 }, commands)).toBe(expected);
});
