import type { ScriptedStory } from "../../story.ts";
import { LEASE_AND_LEADER } from "./lease-and-leader.ts";
import { ONE_PUT } from "./one-put.ts";
import { REVISIONS } from "./revisions.ts";
import { WATCH } from "./watch.ts";

export const ETCD_STORIES: readonly ScriptedStory[] = [ONE_PUT, REVISIONS, LEASE_AND_LEADER, WATCH];
