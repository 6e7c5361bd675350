import type { ScriptedStory } from "../../story.ts";
import { DEAF_MEMBER } from "./deaf-member.ts";
import { LATENCY_SPIKES } from "./latency-spikes.ts";
import { LOST_SITE } from "./lost-site.ts";
import { REPLACE_A_MEMBER } from "./replace-a-member.ts";
import { ROLLING_RESTART } from "./rolling-restart.ts";
import { SLOW_DISK } from "./slow-disk.ts";

export const RUNNING_STORIES: readonly ScriptedStory[] = [
  SLOW_DISK,
  LOST_SITE,
  LATENCY_SPIKES,
  DEAF_MEMBER,
  ROLLING_RESTART,
  REPLACE_A_MEMBER,
];
