import type { Plot, StoryScene } from "../../story.ts";

/** The lesson is drawn in the Raft page's picture. */
export const IN_PICTURE = { hasStack: true, picture: "register" } as const satisfies Partial<Plot>;

/** A scene about elections, in which the ring has the whole stage. */
export const RING_ALONE = { show: "stack", hides: ["logs"] } as const satisfies Partial<StoryScene>;
