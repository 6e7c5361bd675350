/** Whether real programs can come in. Only the gateway's page writes here: elsewhere, programs are replayed. */
import { create } from "zustand";
import type { ProcessId, RunSpec } from "../../../engine/index.ts";
import type { GatewayStatus } from "../../../engine/gateway/protocol.ts";
import { useWorld } from "../../playback/store/use.ts";

export interface Door extends GatewayStatus {
  /** Of the run that they come into. */
  readonly spec: RunSpec | null;
}

export const gatewayStore = create<Door>(() => ({ spec: null, door: "opening", connections: 0, inherited: [] }));

/** Null when the run that is shown is a replay. */
export function useGateway(): GatewayStatus["door"] | null {
  const spec = useWorld((world) => world.spec);
  return gatewayStore((state) => (state.spec === spec ? state.door : null));
}

/** Whether the process in this slot suffers a fault that was there before it connected. */
export function useInheritedFault(slot: ProcessId): boolean {
  const spec = useWorld((world) => world.spec);
  return gatewayStore((state) => state.spec === spec && state.inherited.includes(slot));
}
