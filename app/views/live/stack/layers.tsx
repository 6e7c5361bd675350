/** Chooses the picture of the run's system. */
import type { ComponentType } from "react";
import { picturedIn, type PicturedSystem } from "../../../../engine/index.ts";
import { useRunState } from "../../../playback/live/use.ts";
import { shownView } from "../../../playback/store/selectors.ts";
import { firstPanel, lazyPanel } from "../../boundary/lazy-panel.tsx";
import { LIVE_ETCD } from "./etcd/system.ts";
import type { Typing } from "./etcd/terminals/offers.ts";
import type { StackProps } from "./picture/column.tsx";
import { LockStack } from "./picture/lock-stack.tsx";

const TerminalStack = firstPanel(() => import("./etcd/terminals/stack.tsx"));

/** The home page opens on etcd. Any other system loads with its first run. */
const LOCK_STACKS: Readonly<Record<PicturedSystem, ComponentType<StackProps>>> = {
  etcd: (props) => <LockStack {...props} system={LIVE_ETCD} />,
  redis: lazyPanel(() => import("./redis/live-redis.tsx")),
  zookeeper: lazyPanel(() => import("./zookeeper/live-zookeeper.tsx")),
};

export interface LayersProps extends StackProps {
  readonly typing: Typing;
}

export function Layers({ typing, ...props }: LayersProps) {
  const system = useRunState((state) => picturedIn(shownView(state)));
  const hasLock = useRunState((state) => shownView(state).lab !== null);
  if (system === undefined) return null;
  const Stack = LOCK_STACKS[system];
  return hasLock ? <Stack {...props} /> : <TerminalStack {...props} typing={typing} />;
}
