/** Draws the ring of servers, with their links and messages, for exported images. */
import { type MemberState } from "../../../../engine/index.ts";
import { hasCrown } from "../../../views/stage/cluster/model.ts";
import {
  clampedRatio,
  reachableFrom,
  type ReplayMessage,
  serversAt,
  type ServerSnapshot,
} from "../../../../engine/replay.ts";
import { circle, cross, path, type Rect, rect, type Shapes, stroke, tag } from "../../../shared/draw/svg.ts";
import type { Point } from "../../../views/stage/cluster/ring.ts";
import { isInside, movesFor, type Shape, touches } from "../../../views/story/stage/label-geometry.ts";
import type { Ring } from "../../../views/story/stage/ring.ts";
import {
  entryIn,
  isVisible,
  linkBetween,
  type ReplayFrame,
  serverModel,
  timerLeft,
  visibleMessages,
} from "../../../views/story/stage/server-state.ts";
import { drawHighlight, type StageFrame } from "./highlight.ts";
import { drawCrown, drawTerm, memberColors } from "./member-look.ts";
import type { DrawnRing } from "./rings.ts";
import type { DrawStyle } from "./style.ts";
import { text, widthOf } from "./text.ts";

/** With more messages than this, there is no room for labels. */
const LABELLED_MAX = 8;
const PILL = { size: 10, bold: true, anchor: "middle" } as const;

export function drawServers(style: DrawStyle, moment: StageFrame, box: Rect, drawn: DrawnRing): Shapes {
  const { ring, radius, areas } = drawn;
  const servers = serversAt(moment.replay, moment.at);
  const messages = visibleMessages(moment).filter(
    ({ kind }) => moment.replay.lab === undefined || (kind !== "request" && kind !== "response"),
  );
  const notes = servers.flatMap((server) => {
    const { note, look } = serverModel(server, moment, style.strings);
    const { x, y } = ring.placeOf(server.id);
    return note === null
      ? []
      : { ...pillAt(note, x, y + radius + 1), color: look === "isolated" ? style.danger : style.asking };
  });
  const taken = [
    ...servers.map(({ id }) => ({ ...ring.placeOf(id), halfWidth: 0, halfHeight: 0, radius })),
    ...servers.flatMap(({ id, role }) => (role === "leader" ? signOf(ring.placeOf(id), radius) : [])),
    ...notes,
    ...drawn.labels.map(shapeOf),
  ];
  const bounds = shapeOf({ ...box, x: 0, y: 0 });
  return tag(
    "g",
    { transform: `translate(${box.x} ${box.y})` },
    areas,
    servers.map((a, i) => servers.slice(i + 1).map((b) => drawLink(style, a, b, drawn, moment))),
    !isVisible(moment.replay.messages[0]?.duration ?? 0, moment) &&
      servers.map((server) => drawHeartbeats(style, server, ring, moment)),
    messages.map((sent) => drawMessage(style, sent, ring, moment)),
    servers.map((server) => drawServer(style, server, ring.placeOf(server.id), radius, moment)),
    notes.map((note) => drawPill(note, note.color, style.paper)),
    messages.length <= LABELLED_MAX && messages.map((sent) => drawLabel(style, sent, ring, moment, bounds, taken)),
  );
}

function shapeOf({ x, y, width, height }: Rect): Shape {
  return { x: x + width / 2, y: y + height / 2, halfWidth: width / 2, halfHeight: height / 2, radius: 0 };
}

/** The place of a member's crown, or of the sign that it has stopped. */
function signOf({ x, y }: Point, r: number): Shape {
  return { x: x - r * 0.8, y: y - r * 0.8, halfWidth: 0, halfHeight: 0, radius: Math.max(8, r / 3) };
}

function linkPath(ring: Ring, a: MemberState, b: MemberState, from = 0, to = 1): string {
  const [start, end] = [ring.between(a.id, b.id, from), ring.between(a.id, b.id, to)];
  return `M${start?.x} ${start?.y}L${end?.x} ${end?.y}`;
}

function drawLink(
  style: DrawStyle,
  a: ServerSnapshot,
  b: ServerSnapshot,
  { ring, areas }: DrawnRing,
  moment: ReplayFrame,
): Shapes {
  const state = linkBetween(a, b, moment);
  if (state === "cut" && areas !== null) return null;
  if (state === "cut") return path(linkPath(ring, a, b, 0, 0.2) + linkPath(ring, a, b, 0.8, 1), stroke(style.danger));
  return path(linkPath(ring, a, b), stroke(style["line-strong"], 1.2, state === "down" && "2 6"));
}

function drawHeartbeats(
  style: DrawStyle,
  leader: ServerSnapshot,
  ring: Ring,
  { replay, at, playbackTime }: ReplayFrame,
): Shapes {
  if (leader.role !== "leader") return null;
  const grain = {
    ...stroke(style.leading, 4, "0.1 17.9"),
    "stroke-linecap": "round",
    "stroke-dashoffset": 18 - ((playbackTime * 36) % 18),
  };
  return reachableFrom(leader, replay, at).map(
    (other) => other.id !== leader.id && path(linkPath(ring, leader, other), grain),
  );
}

/** Below this radius, a circle has room for one line under its name, so its term stands on its edge. */
const THREE_LINES_RADIUS = 26;

function drawServer(style: DrawStyle, server: ServerSnapshot, { x, y }: Point, r: number, moment: StageFrame): Shapes {
  const member = serverModel(server, moment, style.strings);
  const { look, role } = member;
  const { edge, fill, ink, dashes } = memberColors(style, look);
  const left = timerLeft(server, moment);
  const type = { size: Math.max(8, r * 0.3), fill: ink, anchor: "middle", room: r * 1.6 } as const;
  const name = { ...type, size: Math.max(11, r * 0.44), bold: true };
  const sign = signOf({ x, y }, r);
  return tag(
    "g",
    { "data-member": server.id },
    circle(x, y, r, style.paper, stroke(style.line, 2.5)),
    circle(0, 0, r, "none", {
      ...stroke(edge, 2.5, `${Math.round(2 * Math.PI * r * left)} 999`),
      transform: `translate(${x.toFixed(1)} ${y.toFixed(1)}) rotate(-90)`,
    }),
    circle(x, y, hasCrown(look) ? r + 1 : r - 3.5, fill, stroke(edge, 1.2, dashes)),
    r < THREE_LINES_RADIUS
      ? [
          text(server.id, x, y - r * 0.26, name),
          text(role, x, y + r * 0.24, type),
          drawTerm(style, member, { ...sign, x: x + r * 0.8 }),
        ]
      : [
          text(server.id, x, y - r * 0.4, name),
          text(role, x, y, { ...type, bold: true }),
          drawTerm(style, member, { x, y: y + r * 0.42 }, r * 0.28),
        ],
    drawCrown(style, member, sign, sign.radius),
    look === "down" && cross(sign.x, sign.y, 5, style.danger),
    look === "paused" && path(`M${sign.x - 2} ${sign.y - 5}v10m4 0v-10`, stroke(style.danger, 2)),
    drawHighlight(style, moment, server.id, { x: x - r, y: y - r, width: 2 * r, height: 2 * r }, r, 5),
  );
}

function drawMessage(style: DrawStyle, sent: ReplayMessage, ring: Ring, { replay, at }: ReplayFrame): Shapes {
  const point = ring.between(sent.from, sent.to, clampedRatio(at - sent.at, sent.duration));
  if (point === null) return null;
  const { x, y, angle } = point;
  const hasEntry = entryIn(sent, replay, style.lang) !== undefined;
  if (sent.kind === "heartbeat" || (sent.kind === "append" && !hasEntry)) return circle(x, y, 3.5, style.leading);
  const color = sent.kind.endsWith("refused") ? "danger" : /granted|ok/.test(sent.kind) ? "keeping" : "asking";
  const transform = `translate(${x.toFixed(1)} ${y.toFixed(1)}) rotate(${Math.round((angle * 180) / Math.PI)})`;
  return path("M-7-6 7 0-7 6-3 0Z", { fill: style[hasEntry ? "accent" : color], transform });
}

/** As on the stage, the label slides along its link to a free place, which it adds to `taken`. Without one it is left out. */
function drawLabel(
  style: DrawStyle,
  message: ReplayMessage,
  ring: Ring,
  { replay, at }: ReplayFrame,
  bounds: Shape,
  taken: Shape[],
): Shapes {
  const point = ring.between(message.from, message.to, clampedRatio(at - message.at, message.duration));
  const entry = entryIn(message, replay, style.lang);
  const content = entry ?? (style.strings.trips as Readonly<Record<string, string>>)[message.kind];
  if (point === null || content === undefined) return null;
  const lift = entry === undefined ? 14 : 0;
  const pill = movesFor({ point, message, ring }, lift)
    .map(({ x, y }) => pillAt(content, point.x + x, point.y + y - lift))
    .find((place) => isInside(place, bounds) && !taken.some((other) => touches(place, other)));
  if (pill === undefined) return null;
  taken.push(pill);
  return entry === undefined ? drawPill(pill, style.ink, style.paper) : drawPill(pill, style.paper, style.accent);
}

function pillAt(content: string, x: number, y: number) {
  return { content, x, y, halfWidth: widthOf(content, PILL) / 2 + 3.5, halfHeight: 7, radius: 0 };
}

function drawPill({ content, x, y, halfWidth }: ReturnType<typeof pillAt>, fill: string, background: string): Shapes {
  return [
    rect({ x: x - halfWidth, y: y - 7, width: 2 * halfWidth, height: 14 }, 3, background),
    text(content, x, y, { ...PILL, fill }),
  ];
}
