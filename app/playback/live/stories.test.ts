import { describe, expect, it } from "vitest";
import { present, type ProcessId, SECOND } from "../../../engine/index.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { runPlot } from "../../../engine/story/run-plot.ts";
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

  it("counts as the unmodified story only with the story's seed and exactly its commands", () => {
    const { commands } = runPlot(ALL_SYSTEMS, story, []);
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
])("an engine 8 link to %s counts as the unmodified story: %s", (id, expected) => {
  const story = present(storyNamed(id), "a story");
  const { commands } = runPlot(ALL_SYSTEMS, story, []);
  expect(isAsWritten(story, story.spec, commands)).toBe(true);
  expect(isAsWritten(story, { ...story.spec, engine: 8 }, commands)).toBe(expected);
});
