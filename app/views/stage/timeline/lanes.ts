/** The one builder of lanes. Sandboxes, stories, images, the catalogue and the search all get theirs from an account. */
import { type Account, givenName, type Micros, type ProcessId } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import type { LaneBand } from "../../../shared/draw/lanes.ts";
import { type BandSource, fileBands, markAt, processBands, requestBands } from "./bands.ts";
import { LANE_MESSAGES } from "./messages.ts";

export interface TimelineLane {
  /** What the lane shows. */
  readonly of: ProcessId | "file" | "writes" | "cluster" | "network" | "disks" | "key";
  readonly name: string;
  readonly bands: readonly LaneBand[];
  /** Bands that are too many and too narrow for outlines and labels. */
  readonly stripes?: readonly LaneBand[];
  /** The lane shows the run's subject, so small images keep it. */
  readonly main: boolean;
  /** The lane is one of many, and has no room for labels. */
  readonly thin?: boolean;
}

/** etcd can have many clients, so only those that were active last have a lane. */
const STORE_CLIENTS_MAX = 5;

/** @param end the time at which open bands end */
export function lanesOf(account: Account, end: Micros, lang: Lang): TimelineLane[] {
  const source = { account, end, messages: LANE_MESSAGES[lang] };
  const { subject, servers, clients } = account;
  const laneOf = (of: ProcessId, name: string = of) => ({ of, name, bands: processBands(source, of), main: true });
  const extraLane = (of: "file" | "writes", name: string, bands: LaneBand[]): TimelineLane[] =>
    bands.length === 0 ? [] : [{ of, name, bands, main: false }];
  if (subject === "register")
    return [...extraLane("writes", source.messages.writes, requestBands(source)), ...servers.map((id) => laneOf(id))];
  const own = clients.map(({ id, name }) => laneOf(id, name));
  const file = extraLane(
    "file",
    source.messages[subject === "version" ? "count" : account.reads ? "counter" : "file"],
    fileBands(source),
  );
  return [...(subject === "store" ? activeLanes(own) : own), ...file, clusterLane(source)];
}

function activeLanes(lanes: readonly TimelineLane[]): TimelineLane[] {
  const lastChange = ({ bands }: TimelineLane): Micros => bands.reduce((last, { from }) => Math.max(last, from), 0);
  const active = lanes.filter(({ bands }) => bands.length > 0);
  const latest = active.toSorted((a, b) => lastChange(b) - lastChange(a)).slice(0, STORE_CLIENTS_MAX);
  return active
    .filter((lane) => latest.includes(lane))
    .map((lane, i, all) => {
      const name = abbreviate(lane.name);
      const isAmbiguous = all.some((other) => other !== lane && abbreviate(other.name) === name);
      return { ...lane, name: isAmbiguous ? `${name.slice(0, 3)}…#${i + 1}` : name };
    });
}

/** The timeline's margin fits about seven characters. The end of a name tells its copies apart. */
function abbreviate(name: string): string {
  return name.length > 7 ? `${name.slice(0, 4)}…${name.slice(-2).trim()}` : name;
}

/** One lane for all servers: which ones think that they lead, who campaigns while none does, and a cross at each fault. */
export function clusterLane(source: BandSource): TimelineLane {
  const { servers, topology } = source.account;
  const bands = servers.flatMap((id) => processBands(source, id)).sort((a, b) => a.from - b.from);
  const leads = bands.filter(({ kind }) => kind === "leader" || kind === "primary");
  const stale = bands.filter(({ kind }) => kind === "stale-leader");
  const leaderless = bands
    .filter(({ kind }) => kind === "candidate")
    .map((band) => ({
      ...band,
      from: leads.find(({ from, to }) => from <= band.from && band.from < to)?.to ?? band.from,
    }))
    .filter(({ from, to }) => from < to);
  // Bands are translucent, so each ends where the next begins.
  const roles = [...leaderless, ...leads]
    .sort((a, b) => a.from - b.from)
    .map((band, i, all) =>
      leads.includes(band) ? band : { ...band, to: Math.min(band.to, all[i + 1]?.from ?? band.to) },
    )
    .filter(({ from, to }) => from < to);
  const faults = bands.flatMap(({ kind, from, label }) =>
    ["down", "isolated", "failure"].includes(kind) ? markAt(kind === "down" ? kind : "failure", from, label) : [],
  );
  // The members of a lost site share one cross.
  const marks = new Map(faults.map((mark) => [`${mark.kind} ${mark.from} ${mark.label}`, mark]));
  const range = servers.length > 1 ? `n1–${servers.length}` : "n1";
  return {
    of: "cluster",
    name: servers.some((id) => givenName(topology, id)) ? source.messages.cluster : range,
    bands: [...stale, ...roles, ...marks.values()],
    main: false,
  };
}

/** Adds marks that only one kind of playback records, such as votes or wake-ups. */
export function withMarks(
  lanes: readonly TimelineLane[],
  marksOf: (of: TimelineLane["of"]) => LaneBand[],
): TimelineLane[] {
  return lanes.map((lane) => ({ ...lane, bands: [...lane.bands, ...marksOf(lane.of)] }));
}
