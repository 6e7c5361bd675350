/** The stories of lab programs, in the order in which one learns by them. */
import type { ScriptedStory } from "../../story.ts";
import { TWO_OWNERS } from "./two-owners.ts";

export const LOCK_STORIES: readonly ScriptedStory[] = [TWO_OWNERS];

/** What else programs do with etcd. */
export const USE_STORIES: readonly ScriptedStory[] = [];
