/** Builds the timeline's lanes from any replay. */
import type { Replay } from "../../../../engine/replay.ts";
import type { TimelineBand, TimelineLane } from "../../stage/timeline/lane.ts";
import type { StoryStrings } from "../messages.ts";
import { CLUSTER_MESSAGES } from "../stage/cluster/messages.ts";
import { realClientLanes } from "./client-lanes.ts";
import { labLanes } from "./lab-bands.ts";
import { clusterBands, serverLanes } from "./server-bands.ts";
import { storeLanes } from "./store-lanes.ts";

/** The story's timeline has room for the names of this many servers. */
const SERVER_LANES_MAX = 5;
/** A lane with more bands is thinned, because most of them would be narrower than a few pixels. */
const BANDS_MAX = 200;

export function lanesOf(replay: Replay, strings: StoryStrings): TimelineLane[] {
  return allLanes(replay, strings).map((lane) => ({ ...lane, bands: thinned(lane.bands) }));
}

/** Like `lanesOf`, for a small space: of a large cluster, it leaves out the servers on which nothing happens. */
export function timelineLanes(replay: Replay, strings: StoryStrings): TimelineLane[] {
  const lanes = lanesOf(replay, strings);
  const ids: readonly string[] = replay.servers.map(({ id }) => id);
  if (lanes.filter(({ name }) => ids.includes(name)).length <= SERVER_LANES_MAX) return lanes;
  const eventful = lanes.filter(({ bands }) => bands.length > 0);
  return eventful.length <= SERVER_LANES_MAX ? eventful : [{ ...raftLane(replay, strings), main: true }];
}

/** Merges the bands of one kind that start close together. */
function thinned(bands: readonly TimelineBand[]): readonly TimelineBand[] {
  if (bands.length <= BANDS_MAX) return bands;
  const starts = bands.map(({ from }) => from).toSorted((a, b) => a - b);
  const grain = ((starts.at(-1) ?? 0) - (starts[0] ?? 0) + 1) / (BANDS_MAX / 2);
  const merged = new Map<string, TimelineBand>();
  for (const band of bands) {
    const key = `${band.kind} ${Math.floor(band.from / grain)}`;
    merged.set(key, { ...band, from: merged.get(key)?.from ?? band.from });
  }
  return [...merged.values()];
}

function raftLane(replay: Replay, strings: StoryStrings): TimelineLane {
  return { name: "Raft", bands: thinned(clusterBands(replay, strings)), main: false };
}

function allLanes(replay: Replay, strings: StoryStrings): TimelineLane[] {
  if (replay.programs.length > 0) return labLanes(replay, strings);
  if (replay.store === undefined) return serverLanes(replay, strings);
  const clients = realClientLanes(replay, strings);
  const subject = clients.length > 0 ? clients : storeLanes(replay, replay.store, CLUSTER_MESSAGES[strings.lang]);
  return [...subject, raftLane(replay, strings)];
}
