import type { StackProps } from "../picture/column.tsx";
import { LockStack } from "../picture/lock-stack.tsx";
import { LIVE_ETCD } from "./system.ts";

export default function EtcdStack(props: StackProps) {
  return <LockStack {...props} system={LIVE_ETCD} />;
}
