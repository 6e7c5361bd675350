/**
 * The large views that only some stories need. A page loads them before it renders, so that its first frame is
 * complete. A component gets a view only from its loader, so one that is not there yet is waited for, never left out.
 */
import { type ComponentType, use } from "react";
import { loadOnce } from "../boundary/load-once.ts";
import { type Layers, layersOf, type StagedStory } from "./layers.ts";

const loadCode = loadOnce(() => import("./code/story-code.tsx"));

const LOAD_LAYERS: Readonly<Record<Layers, () => Promise<ComponentType>>> = {
  members: loadOnce(async () => (await import("./stage/members/story-members.tsx")).StoryMembers),
  stack: loadOnce(async () => (await import("./stage/stack/story-stack.tsx")).StoryStack),
  terminals: loadOnce(async () => (await import("./stage/stack/story-terminals.tsx")).StoryStack),
};

export async function loadViewsFor(story: StagedStory): Promise<void> {
  await Promise.all([story.spec.config.lab?.source && loadCode(), story.hasStack && LOAD_LAYERS[layersOf(story)]()]);
}

/** The stage of a story that shows the whole stack, or opens its members. */
export const useLayeredStage = (story: StagedStory): ComponentType => use(LOAD_LAYERS[layersOf(story)]());

/** Undefined unless the story's clients run a user's program. */
export const useCodeViews = ({ spec }: StagedStory): typeof import("./code/story-code.tsx") | undefined =>
  spec.config.lab?.source && use(loadCode());
