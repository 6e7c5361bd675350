/** What the timeline's lanes show of a film: who believed what and whether it was so, who led, what the file held. */
import { isDown, type Micros } from "../../../../engine/index.ts";
import {
  asks,
  type Film,
  heardLeader,
  hearersOf,
  instantsOf,
  majorityOf,
  type Server,
  serversAt,
  spansOf,
  valueAt,
} from "../../../../engine/replay.ts";
import type { EN } from "../en.ts";
import { labLanes } from "./lab-bands.ts";
import type { Band, Lane } from "./lane.ts";
import { storeLanes } from "./store-lanes.ts";

export type { Band, Lane };

export function lanesOf(film: Film, words: typeof EN): Lane[] {
  const servers = film.servers.map(({ id }, place) => ({
    name: id,
    bands: serverBands(film, place, words),
    main: true,
  }));
  if (film.programs.length === 0 && film.store === undefined) return servers;
  const bands = servers.flatMap((lane) => lane.bands);
  const crashes = bands
    .filter(({ kind }) => kind === "down")
    .map((band) => ({ ...band, to: band.from + 1, label: "" }));
  const leading = ["asks", "wrong", "leads"].flatMap((shown) => bands.filter(({ kind }) => kind === shown));
  const raft = { name: "Raft", bands: [...leading, ...crashes], main: false };
  if (film.store !== undefined) return [...storeLanes(film, film.store, words.cluster), raft];
  return labLanes(film, words, raft);
}

function serverBands(film: Film, place: number, words: typeof EN): Band[] {
  const track = instantsOf(film).map((at) => [at, serversAt(film, at)[place] as Server] as const);
  const kindOf = (server: Server, at: Micros) => {
    if (isDown(server.liveness)) return "down";
    if (server.role === "leader") return heardLeader(film, at)?.id === server.id ? "leads" : "wrong";
    return asks(server) && "asks";
  };
  const isCutOff = (server: Server, at: Micros): boolean =>
    server.liveness === "running" &&
    valueAt(film.cuts, at).some((link) => link.startsWith(server.id)) &&
    hearersOf(server, film, at).length < majorityOf(film);
  return [
    ...spansOf(track, film.endsAt, kindOf),
    ...spansOf(track, film.endsAt, (server, at) => isCutOff(server, at) && "split"),
  ].map(({ key: kind, ...span }) => {
    const { id, term } = valueAt(track, span.from);
    const labels = {
      down: words.roles.crashed,
      leads: words.leads(id, term),
      wrong: words.unheard,
      asks: words.asksVotes(id),
      split: `${id} ${words.split}`,
    };
    return { ...span, kind, label: labels[kind] };
  });
}
