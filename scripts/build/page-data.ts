/** What the page's build records: the stories, and the moment at which the home page and each sandbox open. */
import { enFirst } from "../../app/i18n/en-first.ts";
import { en } from "../../app/i18n/en.ts";
import { zh } from "../../app/i18n/zh.ts";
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
import { inMicros, type Micros, present, type RunUpdate } from "../../engine/index.ts";
import { ALL_SYSTEMS } from "../../engine/run/systems.ts";
import { createCoordinator } from "../../engine/worker/coordinator.ts";

export { LESSON_NEEDS } from "./lesson-needs.ts";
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

/** A key that is missing here makes an opening load the whole dictionary, which delays its engine. */
const FIRST_KEYS: readonly string[] = [
  ...Object.keys(enFirst),
  "transport.step.lock",
  "transport.step.client",
  "flight.request",
  "flight.response",
  "labstory.lock-queue",
  "labstory.three-clients-counter",
  "lock.name.etcd-fair",
  "lock.ordered.etcd-fair",
  "lab.fence.off",
  "lab.fence.writes",
  "lab.fence.reads",
];

function firstWordsOf(dictionary: Readonly<Record<string, unknown>>): Record<string, unknown> {
  return Object.fromEntries(FIRST_KEYS.map((key) => [key, present(dictionary[key], `the text of ${key}`)]));
}

export const FIRST_WORDS = { en: firstWordsOf(en), "zh-CN": firstWordsOf(zh) };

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
  const opening = { ...start, commands, update: withWorkers(update) };
  if (name !== "home") return opening;
  const command = { type: "crash", process: present(update.delta.status?.leader, "a leader") } as const;
  const { n, at } = (await engine.dispatch(name, command, start.loadedStory?.plot)).update.delta;
  const recording = await engine.recording(name);
  const crashed = await engine.open(name, start.spec, recording.commands, { n, at });
  return { ...opening, answer: { command, recording, update: withWorkers(crashed) } };
}

/** The build has no workers, which says nothing about the browser. */
const withWorkers = (update: RunUpdate): RunUpdate => ({ ...update, workers: true });
