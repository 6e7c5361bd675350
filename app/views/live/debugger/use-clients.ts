import type { LabClientView } from "../../../../engine/index.ts";
import { useRunState } from "../../../playback/live/use.ts";
import { useThrottledPart } from "../../../playback/live/use-throttled.ts";
import { type Position, positionOf } from "./position.ts";
import { useSession } from "./session-state.ts";

export function useClients(): readonly LabClientView[] | undefined {
  return useThrottledPart((view) => view.lab?.clients);
}

export function usePositionOf(): (client: LabClientView) => Position {
  const session = useSession();
  const hit = useRunState((state) => state.breakpointHit);
  return (client) => positionOf(client, session, hit);
}

/** The text of the user's program. It is empty for a built-in one. */
export const useSourceText = (): string => useRunState(({ spec }) => spec.config.lab?.source?.text ?? "");
