import { listingId } from "../panels/code/listings.ts";
import type { LabClientView } from "../../../../engine/index.ts";
import { useRunState } from "../../../playback/live/use.ts";
import { useThrottledPart } from "../../../playback/live/use-throttled.ts";
import { type Position, positionOf, questionOf } from "./position.ts";
import { type Question } from "../../stage/lock/card-model.ts";
import { useSession } from "./session-state.ts";

export function useClients(): readonly LabClientView[] | undefined {
  return useThrottledPart((view) => view.lab?.clients);
}

export function usePositionOf(): (client: LabClientView) => Position {
  const session = useSession();
  const hit = useRunState((state) => state.breakpointHit);
  return (client) => positionOf(client, session, hit);
}

/** During playback a running client passes its comparisons too quickly to show them. */
export function useQuestion(client: LabClientView): Question | null {
  const position = usePositionOf()(client);
  const language = useSession((session) => session.language);
  const isMoving = useRunState((state) => state.playing) && client.liveness === "running";
  return isMoving ? null : questionOf(listingId(client), language, position);
}

/** The text of the user's program. It is empty for a built-in one. */
export const useSourceText = (): string => useRunState(({ spec }) => spec.config.lab?.source?.text ?? "");
