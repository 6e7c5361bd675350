/** Builds the servers' lanes from a replay: elections, leaders, crashes and partitions. */
import { isDown, type Micros } from "../../../../engine/index.ts";
import {
  activeLeader,
  isCampaigning,
  majorityOf,
  reachableFrom,
  type Replay,
  type ServerReplay,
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
  const leads = bands.filter(({ kind }) => kind === "leads");
  // A leader's band covers the others, so they end where it, or the next of them, begins.
  const leaderless = ["asks", "wrong"]
    .flatMap((shown) => bands.filter(({ kind }) => kind === shown))
    .flatMap((band) => {
      const from = leads.find((lead) => lead.from <= band.from && band.from < lead.to)?.to ?? band.from;
      const to = leads.reduce((end, lead) => (lead.from >= from ? Math.min(end, lead.from) : end), band.to);
      return from < to ? { ...band, from, to } : [];
    })
    .toSorted((a, b) => a.from - b.from)
    .map((band, i, all) => ({ ...band, to: Math.min(band.to, all[i + 1]?.from ?? band.to) }))
    .filter(({ from, to }) => from < to);
  return [...leaderless, ...leads, ...crashes];
}

/** The times at which any server's state or reach changes. */
export function stateInstants({ servers, cluster, cuts, lab }: Replay): Micros[] {
  const tracks = [cluster, cuts, lab?.hosts ?? [], ...servers.map(({ samples }) => samples)];
  return [...new Set(tracks.flat().map(([at]) => at))].sort((a, b) => a - b);
}

function serverBands(replay: Replay, place: number, strings: typeof EN): TimelineBand[] {
  const { id, samples } = replay.servers[place] as ServerReplay;
  const track = stateInstants(replay).map((at) => [at, { ...valueAt(samples, at), id, place }] as const);
  const kindOf = (server: ServerSnapshot, at: Micros) => {
    if (server.isAbsent) return false;
    if (isDown(server.liveness)) return "down";
    if (server.role === "leader") return activeLeader(replay, at)?.id === server.id ? "leads" : "wrong";
    return isCampaigning(server) && "asks";
  };
  const isCutOff = (server: ServerSnapshot, at: Micros): boolean =>
    !server.isAbsent &&
    server.liveness === "running" &&
    valueAt(replay.cuts, at).some((link) => link.startsWith(server.id)) &&
    reachableFrom(server, replay, at).length < majorityOf(replay, at);
  return [
    ...spansOf(track, replay.endsAt, kindOf),
    ...spansOf(track, replay.endsAt, (server, at) => isCutOff(server, at) && "split"),
  ].map(({ key: kind, ...span }) => {
    const { term } = valueAt(track, span.from);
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
