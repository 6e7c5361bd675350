import type { StoryBundle } from "../../../playback/playback.ts";

type CodeViews = typeof import("./story-code.tsx");
type Story = Pick<StoryBundle["story"], "spec">;

let loaded: CodeViews | undefined;

/** Call this before a user's story is rendered, so that its first frame has its final height. */
export async function loadCodeViews({ spec }: Story): Promise<void> {
  if (spec.config.lab?.source) loaded = await import("./story-code.tsx");
}

/** Undefined unless the story's clients run a user's program. */
export const codeViewsOf = ({ spec }: Story): CodeViews | undefined => spec.config.lab?.source && loaded;
