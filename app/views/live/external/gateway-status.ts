/** Whether the gateway accepts external clients. Only the gateway page writes this. Other pages replay clients. */
import { create } from "zustand";
import type { GatewayStatus } from "../../../../engine/gateway/protocol.ts";
import type { ProcessId, RunSpec } from "../../../../engine/index.ts";
import { useRunState } from "../../../playback/live/use.ts";

export interface GatewayState extends GatewayStatus {
  /** Identifies the run that clients connect to. */
  readonly spec: RunSpec | null;
}

export const gatewayStore = create<GatewayState>(() => ({
  spec: null,
  state: "opening",
  connections: 0,
  inherited: [],
  isBusy: false,
}));

/** Null if the current run is not attached to the gateway. */
export function useGateway(): GatewayStatus["state"] | null {
  const spec = useRunState((state) => state.spec);
  return gatewayStore((state) => (state.spec === spec ? state.state : null));
}

/** Whether real clients send so many requests that drawing would slow them down. */
export function useIsGatewayBusy(): boolean {
  const spec = useRunState((state) => state.spec);
  return gatewayStore((state) => state.spec === spec && state.isBusy);
}

/** Whether the process in this slot suffers a fault that was there before it connected. */
export function useInheritedFault(slot: ProcessId): boolean {
  const spec = useRunState((state) => state.spec);
  return gatewayStore((state) => state.spec === spec && state.inherited.includes(slot));
}
