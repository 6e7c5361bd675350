import { expect, it } from "vitest";
import { NARRATED_STORIES } from "./catalog.ts";
import { withServersDrawn } from "./in-picture.ts";
import { recordReplay } from "./record-replay.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import type { ScriptedStory } from "./story.ts";

/** The story as its author would have written it for the servers' own drawing. */
function onServers(id: string): ScriptedStory {
  const { hasStack: _stack, picture: _picture, script, ...plot } = NARRATED_STORIES.find((story) => story.id === id)!;
  return { ...plot, script: { ...script, scenes: script.scenes.map((scene) => ({ ...scene, show: "servers" })) } };
}

it.each([
  ["minority", "stack", "register"],
  ["revisions", "stack", "etcd"],
  ["lease", "stack", "etcd"],
  ["postgres-row-lock", "lock", undefined],
  ["one-put", "servers", undefined],
])('a story like %s with show: "servers" has the view %s', (id, show, picture) => {
  const story = withServersDrawn(onServers(id));
  expect([...new Set(story.script.scenes.map((scene) => scene.show)), story.picture]).toEqual([show, picture]);
  expect(recordReplay(ALL_SYSTEMS, story).views !== undefined).toBe(picture !== undefined);
});
