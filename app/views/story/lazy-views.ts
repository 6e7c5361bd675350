/**
 * The large views that only some stories need. A page loads them before it renders, so that its first frame is
 * complete. A component gets a view only from its loader, so one that is not there yet is waited for, never left out.
 */
import { type ComponentType, use } from "react";
import type { Plot } from "../../../engine/api/replay.ts";
import { loadOnce } from "../boundary/load-once.ts";
import { allLayersOf, type Layers, type StagedStory } from "./layers.ts";

const loadCode = loadOnce(() => import("./code/story-code.tsx"));

const LOAD_LAYERS: Readonly<Record<Layers, () => Promise<ComponentType>>> = {
  drawing: loadOnce(async () => (await import("./stage/drawing.tsx")).Drawing),
  members: loadOnce(async () => (await import("./stage/members/story-members.tsx")).StoryMembers),
  outcomes: loadOnce(async () => (await import("./stage/outcomes.tsx")).Outcomes),
  figure: loadOnce(async () => (await import("./stage/story-figure.tsx")).StoryFigure),
  etcd: loadOnce(async () => (await import("./stage/stack/story-etcd.tsx")).StoryEtcd),
  tour: loadOnce(async () => (await import("./stage/stack/story-tour.tsx")).StoryTour),
  redis: loadOnce(async () => (await import("./stage/stack/story-redis.tsx")).StoryRedis),
  zookeeper: loadOnce(async () => (await import("./stage/stack/story-zookeeper.tsx")).StoryZooKeeper),
  register: loadOnce(async () => (await import("./stage/stack/story-register.tsx")).StoryRegister),
  lanes: loadOnce(async () => (await import("./stage/stack/story-lanes.tsx")).StoryLanes),
  terminals: loadOnce(async () => (await import("./stage/stack/story-terminals.tsx")).StoryTerminals),
};

/** @param rerun the run of a later chapter, which may be on another system */
export async function loadViewsFor(story: StagedStory, rerun?: Plot): Promise<void> {
  await Promise.all([
    story.spec.config.lab?.source && loadCode(),
    ...allLayersOf(story, rerun).map((layers) => LOAD_LAYERS[layers]()),
  ]);
}

export const loadFigure = LOAD_LAYERS.figure;

export const useStageView = (layers: Layers): ComponentType => use(LOAD_LAYERS[layers]());

/** Undefined unless the story's clients run a user's program. */
export const useCodeViews = ({ spec }: StagedStory): typeof import("./code/story-code.tsx") | undefined =>
  spec.config.lab?.source && use(loadCode());
