import { lazyPanel } from "../../../boundary/lazy-panel.tsx";
import { zooKeeperHeadline } from "../../../picture/headline/zookeeper-headline.ts";
import { ZOOKEEPER_PROGRAMS } from "../../../picture/systems/zookeeper/programs.ts";
import { zooKeeperStack } from "../../../picture/systems/zookeeper/stack.ts";
import type { LiveSystem } from "../live-system.ts";
import type { FrameProps } from "../frame/headline-row.tsx";
import { LockStack } from "../frame/lock-stack.tsx";

const LIVE_ZOOKEEPER: LiveSystem = {
  stack: zooKeeperStack,
  headline: zooKeeperHeadline,
  programs: ZOOKEEPER_PROGRAMS,
  loadDetails: () => import("./details.ts"),
  hidesRaft: true,
  Popups: lazyPanel(() => import("./popups.tsx")),
};

export default function ZooKeeperStack(props: FrameProps) {
  return <LockStack {...props} system={LIVE_ZOOKEEPER} />;
}
