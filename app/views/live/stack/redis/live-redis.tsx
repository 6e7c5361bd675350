import { lazyPanel } from "../../../boundary/lazy-panel.tsx";
import { redisHeadline } from "../../../stage/headline/redis-headline.ts";
import { REDIS_PROGRAMS } from "../../../stage/stack/redis/programs.ts";
import { redisStack } from "../../../stage/stack/redis/stack.ts";
import type { LiveSystem } from "../live-system.ts";
import type { FrameProps } from "../picture/headline-row.tsx";
import { LockStack } from "../picture/lock-stack.tsx";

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
