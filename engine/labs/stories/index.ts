import type { LabCase } from "../story.ts";

/** Add stories here that are not in a lock's folder. Those are found automatically. */
export const OTHER_STORIES: readonly LabCase[] = [];
