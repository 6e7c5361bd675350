import { lazyPanel } from "../../../boundary/lazy-panel.tsx";
import { redisHeadline } from "../../../picture/headline/redis-headline.ts";
import { REDIS_PROGRAMS } from "../../../picture/systems/redis/programs.ts";
import { redisStack } from "../../../picture/systems/redis/stack.ts";
import type { LiveSystem } from "../live-system.ts";
import type { FrameProps } from "../frame/headline-row.tsx";
import { LockStack } from "../frame/lock-stack.tsx";

const LIVE_REDIS: LiveSystem = {
  stack: redisStack,
  headline: redisHeadline,
  programs: REDIS_PROGRAMS,
  loadDetails: () => import("./details.ts"),
  Popups: lazyPanel(() => import("./popups.tsx")),
};

export default function RedisStack(props: FrameProps) {
  return <LockStack {...props} system={LIVE_REDIS} />;
}
