/** The ring of servers, with their links and messages. */
import { hearersOf, part, type ReplayMessage, type Server, serversAt } from "../../../../engine/replay.ts";
import { type Box, circle, cross, path, rect, type Shapes, stroke, tag } from "../../../shared/draw/svg.ts";
import { type Ring, ringOf } from "../../../views/story/stage/ring.ts";
import {
  entryIn,
  isSeen,
  linkBetween,
  standOf,
  timerLeft,
  visibleMessages,
  type Watched,
} from "../../../views/story/stage/server-state.ts";
import { type Color, HATCHING, type Pen } from "./pen.ts";
import { text, widthOf } from "./text.ts";

/** More messages at once have no room for their words. */
const WORDED_MAX = 4;

export function drawServers(pen: Pen, moment: Watched, box: Box): Shapes {
  const servers = serversAt(moment.replay, moment.at);
  const ring = ringOf(
    servers.map(({ id }) => id),
    box,
    true,
  );
  const trips = visibleMessages(moment);
  return tag(
    "g",
    { transform: `translate(${box.x} ${box.y})` },
    servers.map((a) => servers.slice(a.place + 1).map((b) => link(pen, a, b, ring, moment))),
    !isSeen(moment.replay.trips[0]?.takes ?? 0, moment) &&
      servers.map((server) => heartbeats(pen, server, ring, moment)),
    servers.map((server) => disc(pen, server, ring, moment)),
    trips.map((trip) => message(pen, trip, ring, moment, trips.length <= WORDED_MAX)),
  );
}

function way(ring: Ring, a: Server, b: Server, from = 0, to = 1): string {
  const [start, end] = [ring.between(a.id, b.id, from), ring.between(a.id, b.id, to)];
  return `M${start?.x} ${start?.y}L${end?.x} ${end?.y}`;
}

function link(pen: Pen, a: Server, b: Server, ring: Ring, moment: Watched): Shapes {
  const state = linkBetween(a, b, moment);
  if (state === "cut") return path(way(ring, a, b, 0, 0.2) + way(ring, a, b, 0.8, 1), stroke(pen.harm));
  return path(way(ring, a, b), stroke(pen["line-strong"], 1.2, state === "down" && "2 6"));
}

function heartbeats(pen: Pen, leader: Server, ring: Ring, { replay, at, playbackTime }: Watched): Shapes {
  if (leader.role !== "leader") return null;
  const grain = {
    ...stroke(pen.leading, 4, "0.1 17.9"),
    "stroke-linecap": "round",
    "stroke-dashoffset": 18 - ((playbackTime * 36) % 18),
  };
  return hearersOf(leader, replay, at).map((other) => other.id !== leader.id && path(way(ring, leader, other), grain));
}

const DISCS: Readonly<Record<string, readonly [edge: Color, wash: Color, word: Color, dashes?: string]>> = {
  leader: ["leading", "leading-wash", "leading-ink"],
  asks: ["asking", "asking-wash", "asking"],
  unheard: ["harm", "harm-wash", "harm", "5 3"],
  down: ["mark", "paper", "ink-2", "3 4"],
  paused: ["mark", "paper", "ink-2", "3 4"],
};

function disc(pen: Pen, server: Server, ring: Ring, moment: Watched): Shapes {
  const { stand, look, remark } = standOf(server, moment, pen.words);
  const [edge, wash, word, dashes] = DISCS[look] ?? ["following", "raised", "ink-2"];
  const { x, y } = ring.placeOf(server.id);
  const r = ring.radius * ([4, 5].includes(moment.replay.servers.length) ? 1.2 : 1);
  const left = look === "leader" ? 1 : timerLeft(server, moment);
  const type = { size: r * 0.3, fill: pen[word], anchor: "middle", room: r * 1.6 } as const;
  return [
    circle(x, y, r, pen.paper, stroke(pen.line, 2.5)),
    circle(0, 0, r, "none", {
      ...stroke(pen[edge], 2.5, `${Math.round(2 * Math.PI * r * left)} 999`),
      transform: `translate(${x.toFixed(1)} ${y.toFixed(1)}) rotate(-90)`,
    }),
    circle(x, y, r - 3.5, look === "unheard" ? HATCHING : pen[wash], stroke(pen[edge], 1.2, dashes)),
    text(server.id, x, y - r * 0.4, { ...type, size: r * 0.44, fill: pen.ink, bold: true }),
    text(pen.words.roles[stand], x, y + r * 0.05, { ...type, bold: true }),
    text(pen.words.term(server.term), x, y + r * 0.42, { ...type, size: r * 0.28 }),
    look === "down" && cross(x + r * 0.8, y - r * 0.8, 5, pen.harm),
    remark !== null && pill(remark, x, y + r + 3, pen[word], pen.paper),
  ];
}

function message(pen: Pen, trip: ReplayMessage, ring: Ring, { replay, at }: Watched, isWorded: boolean): Shapes {
  const point = ring.between(trip.from, trip.to, part(at - trip.at, trip.takes));
  if (point === null) return null;
  const { x, y, angle } = point;
  const entry = entryIn(trip, replay);
  if (entry !== undefined) return pill(entry.slice(0, 12), x, y, pen.paper, pen.accent);
  if (trip.kind === "heartbeat") return circle(x, y, 3.5, pen.leading);
  const says = (pen.words.trips as Readonly<Record<string, string>>)[trip.kind];
  const isClear = replay.servers.every(
    ({ id }) => Math.hypot((ring.placeOf(id).x - x) / 1.5, ring.placeOf(id).y - y + 14) > 1.3 * ring.radius,
  );
  const fill = trip.kind.endsWith("refused") ? pen.harm : /granted|ok/.test(trip.kind) ? pen.keeping : pen.asking;
  const transform = `translate(${x.toFixed(1)} ${y.toFixed(1)}) rotate(${Math.round((angle * 180) / Math.PI)})`;
  return [
    isWorded && isClear && says !== undefined && pill(says, x, y - 14, pen.ink, pen.paper),
    path("M-7-6 7 0-7 6-3 0Z", { fill, transform }),
  ];
}

function pill(words: string, x: number, y: number, fill: string, ground: string): Shapes {
  const type = { size: 10, fill, bold: true, anchor: "middle" } as const;
  const width = widthOf(words, type) + 7;
  return [rect({ x: x - width / 2, y: y - 7, width, height: 14 }, 3, ground), text(words, x, y, type)];
}
