/** Builds the timeline's lanes for the real clients of a recorded run. */
import type { Replay } from "../../../../engine/replay.ts";
import { claimLanes } from "../../stage/timeline/claim-lanes.ts";
import { ENDING_LABELS } from "../../stage/timeline/ending-labels.ts";
import type { TimelineBand, TimelineLane } from "../../stage/timeline/lane.ts";
import type { StoryStrings } from "../messages.ts";

export function realClientLanes({ endsAt, realClients }: Replay, strings: StoryStrings): TimelineLane[] {
  const { claims = [], incidents = [] } = realClients ?? {};
  const pausesOf = (name: string | undefined): TimelineBand[] =>
    incidents
      .filter(({ what, figures }) => figures["name"] === name && !what.startsWith("outside-"))
      .flatMap(({ what, at }, i, own) =>
        what === "paused"
          ? { kind: "frozen", from: at, to: own[i + 1]?.at ?? endsAt, label: strings.roles.paused }
          : [],
      );
  const lanes = claimLanes(claims, endsAt, ENDING_LABELS[strings.lang], ([first]) => pausesOf(first?.name));
  return lanes.map((lane) => ({ ...lane, main: true }));
}
