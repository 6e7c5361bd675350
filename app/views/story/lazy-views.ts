/** The views that only some stories need. */
import type { Story as WholeStory } from "../../../engine/replay.ts";

type CodeViews = typeof import("./code/story-code.tsx");
type Story = Pick<WholeStory, "spec" | "hasStack" | "script">;

let codeViews: CodeViews | undefined;
/** Undefined until a story with the whole stack has been loaded. */
export let stackViews: typeof import("./stage/stack/story-stack.tsx") | undefined;
/** Undefined until a story that opens its members has been loaded. */
export let memberViews: typeof import("./stage/members/story-members.tsx") | undefined;

/** Call this before a story is rendered, so that its first frame is complete and has its final height. */
export async function loadViewsFor({ spec, hasStack, script }: Story): Promise<void> {
  if (spec.config.lab?.source) codeViews = await import("./code/story-code.tsx");
  if (script?.staging?.opensMembers) memberViews = await import("./stage/members/story-members.tsx");
  else if (hasStack && spec.config.lab) stackViews = await import("./stage/stack/story-stack.tsx");
  else if (hasStack) stackViews = await import("./stage/stack/story-terminals.tsx");
}

/** Undefined unless the story's clients run a user's program. */
export const codeViewsOf = ({ spec }: Story): CodeViews | undefined => spec.config.lab?.source && codeViews;
