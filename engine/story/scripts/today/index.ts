/** The locks that teams run at work. */
import type { ScriptedStory } from "../../story.ts";
import { KUBERNETES_LEASE } from "./kubernetes-lease.ts";
import { REDISSON_REPLICA } from "./redisson-replica.ts";
import { REDISSON_WATCHDOG } from "./redisson-watchdog.ts";

export const TODAY_STORIES: readonly ScriptedStory[] = [REDISSON_WATCHDOG, REDISSON_REPLICA, KUBERNETES_LEASE];
