import type { FrameProps } from "../frame/headline-row.tsx";
import { LockStack } from "../frame/lock-stack.tsx";
import { LIVE_ETCD } from "./system.ts";

export default function EtcdStack(props: FrameProps) {
  return <LockStack {...props} system={LIVE_ETCD} />;
}
