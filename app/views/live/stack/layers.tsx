/** Chooses the picture of the run's system. */
import type { ComponentType } from "react";
import { picturedIn, type PicturedSystem } from "../../../../engine/index.ts";
import { useRunState } from "../../../playback/live/use.ts";
import { shownView } from "../../../playback/store/selectors.ts";
import { firstPanel, lazyPanel } from "../../boundary/lazy-panel.tsx";
import type { Typing } from "./terminals/offers.ts";
import type { FrameProps } from "./frame/headline-row.tsx";

export const RegisterStack = firstPanel(() => import("./register/live-register.tsx"));
export const TerminalStack = firstPanel(() => import("./terminals/stack.tsx"));
const WithSites = firstPanel(() => import("./sites/with-sites.tsx"));

/** Each loads with its first run. */
const STACKS: Readonly<Record<Exclude<PicturedSystem, "etcd">, ComponentType<FrameProps>>> = {
  register: RegisterStack,
  redis: lazyPanel(() => import("./redis/live-redis.tsx")),
  zookeeper: lazyPanel(() => import("./zookeeper/live-zookeeper.tsx")),
};

export interface LayersProps extends FrameProps {
  readonly typing: Typing;
  /** The home page opens on etcd, and so includes its picture. An embed loads it only for a run that needs it. */
  readonly EtcdStack: ComponentType<FrameProps>;
}

export function Layers({ typing, EtcdStack, ...props }: LayersProps) {
  const system = useRunState((state) => picturedIn(shownView(state)));
  const hasLock = useRunState((state) => shownView(state).lab !== null);
  const hasSites = useRunState((state) => shownView(state).topology.sites.length > 0);
  if (system === undefined) return null;
  const Stack = system === "etcd" ? EtcdStack : STACKS[system];
  const stack = hasLock || system !== "etcd" ? <Stack {...props} /> : <TerminalStack {...props} typing={typing} />;
  return hasSites ? <WithSites>{stack}</WithSites> : stack;
}
