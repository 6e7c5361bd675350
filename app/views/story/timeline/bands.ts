/** Builds the timeline's lanes from any replay. */
import type { Replay } from "../../../../engine/replay.ts";
import type { TimelineLane } from "../../stage/timeline/lane.ts";
import type { StoryStrings } from "../messages.ts";
import { CLUSTER_MESSAGES } from "../stage/cluster/messages.ts";
import { labLanes } from "./lab-bands.ts";
import { clusterBands, serverLanes } from "./server-bands.ts";
import { storeLanes } from "./store-lanes.ts";

export function lanesOf(replay: Replay, strings: StoryStrings): TimelineLane[] {
  if (replay.programs.length > 0) return labLanes(replay, strings);
  if (replay.store === undefined) return serverLanes(replay, strings);
  return [
    ...storeLanes(replay, replay.store, CLUSTER_MESSAGES[strings.lang]),
    { name: "Raft", bands: clusterBands(replay, strings), main: false },
  ];
}
