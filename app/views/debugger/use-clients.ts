import type { LabClientView } from "../../../engine/index.ts";
import { useRunState, useView } from "../../playback/live/use.ts";
import { useThrottled } from "../../playback/live/use-throttled.ts";
import { type Position, positionOf } from "./position.ts";
import { useSession } from "./session.ts";

/** Throttles a value during playback only, so that a step shows at once. */
export function useReadable<T>(value: T): T {
  const throttled = useThrottled(value);
  return useRunState((state) => state.playing) ? throttled : value;
}

export function useClients(): readonly LabClientView[] | undefined {
  return useReadable(useView((view) => view.lab?.clients));
}

export function usePositionOf(): (client: LabClientView) => Position {
  const session = useSession();
  const hit = useRunState((state) => state.breakpointHit);
  return (client) => positionOf(client, session, hit);
}
