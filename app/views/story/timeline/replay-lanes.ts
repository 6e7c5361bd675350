/** Chooses the lanes of any replay, for the room that a story, a slide or an image has. */
import { type Replay, revisionTracks, type ShownScene } from "../../../../engine/api/replay.ts";
import type { Lang } from "../../../i18n/lang.ts";
import type { LaneBand } from "../../../shared/draw/lanes.ts";
import { clusterLane, type TimelineLane } from "../../stage/timeline/lanes.ts";
import { LANE_MESSAGES } from "../../stage/timeline/messages.ts";
import { CLUSTER_MESSAGES } from "../stage/cluster/messages.ts";
import { programLanes } from "./program-lanes.ts";
import { storeLanes } from "./store-lanes.ts";

/** The story's timeline has room for the names of this many servers. */
const SERVER_LANES_MAX = 5;
/** A lane with more bands is thinned, because most of them would be narrower than a few pixels. */
const BANDS_MAX = 200;

/** @param scenes if a user captioned them, every lane on which something happens is a main lane */
export function replayLanes(replay: Replay, lang: Lang, scenes: readonly ShownScene[] = []): TimelineLane[] {
  const since = scenes.find(({ moment }) => moment)?.from ?? Infinity;
  const isOwn = since !== Infinity;
  return withKeys(programLanes(replay, lang), replay, lang, isOwn).map((lane) => ({
    ...lane,
    bands: thinned(lane.bands),
    main: lane.main || lane.bands.some(({ from }) => from > since),
  }));
}

/** Like `replayLanes`, for a small space: of a large cluster, it leaves out the servers on which nothing happens. */
export function timelineLanes(replay: Replay, lang: Lang, scenes: readonly ShownScene[]): TimelineLane[] {
  const { account, endsAt: end } = replay;
  const lanes = replayLanes(replay, lang, scenes);
  if (account.subject !== "register" || lanes.length <= SERVER_LANES_MAX) return lanes;
  const servers = lanes.filter(({ of }) => of !== "writes");
  const shown = servers.length <= SERVER_LANES_MAX ? servers : servers.filter(({ bands }) => bands.length > 0);
  if (shown.length <= SERVER_LANES_MAX) return shown;
  const cluster = clusterLane({ account, end, messages: LANE_MESSAGES[lang] });
  return [{ ...cluster, bands: thinned(cluster.bands), main: true }];
}

/** Unless etcd's clients use locks, its keys are the subject, and a client has a lane only if a fault hits it. */
function withKeys(lanes: TimelineLane[], replay: Replay, lang: Lang, isOwn: boolean): TimelineLane[] {
  const { store, account } = replay;
  if (store === undefined || account.subject !== "store" || account.spans.some(({ kind }) => kind === "waiting"))
    return lanes;
  const others = lanes.filter(
    ({ of }) => of === "cluster" || account.spans.some(({ process, kind }) => process === of && kind !== "cut"),
  );
  // Only a built-in story opens its members, whose stores the lanes must agree with.
  const revisions = replay.hasStack && replay.views && !isOwn ? revisionTracks(replay.views) : undefined;
  return [...storeLanes(replay, store, CLUSTER_MESSAGES[lang], revisions), ...others];
}

/** Merges the bands of one kind that start close together. */
function thinned(bands: readonly LaneBand[]): readonly LaneBand[] {
  if (bands.length <= BANDS_MAX) return bands;
  const starts = bands.map(({ from }) => from).toSorted((a, b) => a - b);
  const grain = ((starts.at(-1) ?? 0) - (starts[0] ?? 0) + 1) / (BANDS_MAX / 2);
  const merged = new Map<string, LaneBand>();
  for (const band of bands) {
    const key = `${band.kind} ${Math.floor(band.from / grain)}`;
    merged.set(key, { ...band, from: merged.get(key)?.from ?? band.from });
  }
  return [...merged.values()];
}
