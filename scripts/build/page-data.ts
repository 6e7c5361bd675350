/** What the page's build records: the stories, and the moment at which the home page and each sandbox open. */
import type { FirstName } from "../../app/pages/home/first/route.ts";
import type { Opening } from "../../app/playback/live/opening.ts";
import { loadStory, storyNamed } from "../../app/playback/live/stories.ts";
import {
  ETCD_STACK_OPENS_AT,
  FIRST_LOCK_STORY,
  SUBJECT_SPECS,
  SUBJECT_SPEEDS,
} from "../../app/playback/live/subjects.ts";
import type { Speed } from "../../app/shared/speed.ts";
import { inMicros, type Micros, present } from "../../engine/index.ts";
import { ALL_SYSTEMS } from "../../engine/scenario/systems.ts";
import { createCoordinator } from "../../engine/worker/coordinator.ts";

export { stillTemplate } from "../../app/pages/home/still/draw.tsx";
export { storiesWith } from "./story-data.ts";

type Start = Omit<Opening, "commands" | "update"> & { readonly at: Micros };

/** @param seconds on the page's clock */
function startOfStory(id: string, speed: Speed, seconds: number): Start {
  const story = present(storyNamed(id), id);
  const at = story.startsAt + inMicros(seconds);
  return { spec: story.spec, story: id, loadedStory: loadStory(story), speed, at };
}

/** C is about to put its key, so the first thing that a visitor sees is a request on its way to the log. */
const BEFORE_THIRD_PUT = 0.24;

const STARTS: Readonly<Record<FirstName | "home", Start>> = {
  home: startOfStory("lock-queue", "auto", BEFORE_THIRD_PUT),
  raft: { spec: SUBJECT_SPECS.raft, speed: SUBJECT_SPEEDS.raft, at: 0 },
  etcd: { spec: SUBJECT_SPECS.etcd, speed: SUBJECT_SPEEDS.etcd, at: 0 },
  "etcd-stack": { spec: SUBJECT_SPECS.etcd, speed: SUBJECT_SPEEDS.etcd, at: ETCD_STACK_OPENS_AT },
  locks: startOfStory(FIRST_LOCK_STORY, 1, BEFORE_THIRD_PUT),
};

export async function openingOf(name: string): Promise<Opening> {
  const { at: opensAt, ...start } = present(new Map(Object.entries(STARTS)).get(name), `the opening ${name}`);
  const engine = createCoordinator(ALL_SYSTEMS, null);
  const commands = start.loadedStory === undefined ? [] : await engine.commandsOf(start.loadedStory.plot);
  let update = await engine.open(name, start.spec, commands, null);
  if (opensAt > 0) {
    // Only the answer to `open` has the whole view.
    const { n, at } = (await engine.advance(name, opensAt, Number.POSITIVE_INFINITY)).delta;
    update = await engine.open(name, start.spec, commands, { n, at });
  }
  // The build has no workers, which says nothing about the browser.
  return { ...start, commands, update: { ...update, workers: true } };
}
