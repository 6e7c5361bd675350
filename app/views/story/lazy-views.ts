/**
 * The large views that only some stories need. A page loads them before it renders, so that its first frame is
 * complete. If it has not, the component that needs one waits for it.
 */
import { type ComponentType, use } from "react";
import type { Story as WholeStory } from "../../../engine/replay.ts";
import { loadOnce } from "../boundary/load-once.ts";

type Story = Pick<WholeStory, "spec" | "hasStack" | "script">;

const loadCode = loadOnce(() => import("./code/story-code.tsx"));
const loadMembers = loadOnce(async () => (await import("./stage/members/story-members.tsx")).StoryMembers);
const loadStack = loadOnce(async () => (await import("./stage/stack/story-stack.tsx")).StoryStack);
const loadTerminals = loadOnce(async () => (await import("./stage/stack/story-terminals.tsx")).StoryStack);

function loadLayers({ spec, script }: Story): Promise<ComponentType> {
  if (script?.staging?.opensMembers) return loadMembers();
  return spec.config.lab ? loadStack() : loadTerminals();
}

export async function loadViewsFor(story: Story): Promise<void> {
  await Promise.all([story.spec.config.lab?.source && loadCode(), story.hasStack && loadLayers(story)]);
}

/** The stage of a story that shows the whole stack, or opens its members. */
export const useLayers = (story: Story): ComponentType => use(loadLayers(story));

/** Undefined unless the story's clients run a user's program. */
export const useCodeViews = ({ spec }: Story): typeof import("./code/story-code.tsx") | undefined =>
  spec.config.lab?.source && use(loadCode());
