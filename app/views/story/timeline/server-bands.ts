/** Builds the servers' lanes from a replay: elections, leaders, crashes and partitions. */
import { isDown, type Micros } from "../../../../engine/index.ts";
import {
  activeLeader,
  instantsOf,
  isCampaigning,
  majorityOf,
  reachableFrom,
  type Replay,
  serversAt,
  type ServerSnapshot,
  spansOf,
  valueAt,
} from "../../../../engine/replay.ts";
import type { EN } from "../en.ts";
import type { TimelineBand, TimelineLane } from "../../stage/timeline/lane.ts";

export function serverLanes(replay: Replay, strings: typeof EN): TimelineLane[] {
  return replay.servers.map(({ id }, place) => ({ name: id, bands: serverBands(replay, place, strings), main: true }));
}

/** The leaders and crashes of all servers, for a single lane. */
export function clusterBands(replay: Replay, strings: typeof EN): TimelineBand[] {
  const bands = serverLanes(replay, strings).flatMap((lane) => lane.bands);
  const crashes = bands
    .filter(({ kind }) => kind === "down")
    .map((band) => ({ ...band, to: band.from + 1, label: "" }));
  return [...["asks", "wrong", "leads"].flatMap((shown) => bands.filter(({ kind }) => kind === shown)), ...crashes];
}

function serverBands(replay: Replay, place: number, strings: typeof EN): TimelineBand[] {
  const track = instantsOf(replay).map((at) => [at, serversAt(replay, at)[place] as ServerSnapshot] as const);
  const kindOf = (server: ServerSnapshot, at: Micros) => {
    if (isDown(server.liveness)) return "down";
    if (server.role === "leader") return activeLeader(replay, at)?.id === server.id ? "leads" : "wrong";
    return isCampaigning(server) && "asks";
  };
  const isCutOff = (server: ServerSnapshot, at: Micros): boolean =>
    server.liveness === "running" &&
    valueAt(replay.cuts, at).some((link) => link.startsWith(server.id)) &&
    reachableFrom(server, replay, at).length < majorityOf(replay);
  return [
    ...spansOf(track, replay.endsAt, kindOf),
    ...spansOf(track, replay.endsAt, (server, at) => isCutOff(server, at) && "split"),
  ].map(({ key: kind, ...span }) => {
    const { id, term } = valueAt(track, span.from);
    const labels = {
      down: strings.roles.crashed,
      leads: strings.leads(id, term),
      wrong: strings.unheard,
      asks: strings.asksVotes(id),
      split: `${id} ${strings.split}`,
    };
    return { ...span, kind, label: labels[kind] };
  });
}
