/** Draws the ring of servers, with their links and messages, for exported images. */
import {
  clampedRatio,
  reachableFrom,
  type ReplayMessage,
  serversAt,
  type ServerSnapshot,
} from "../../../../engine/replay.ts";
import { circle, cross, path, type Rect, rect, type Shapes, stroke, tag } from "../../../shared/draw/svg.ts";
import { type Ring, ringOf } from "../../../views/story/stage/ring.ts";
import {
  entryIn,
  isVisible,
  linkBetween,
  type ReplayFrame,
  memberModel,
  timerLeft,
  visibleMessages,
} from "../../../views/story/stage/server-state.ts";
import type { ColorToken } from "../../../shared/styles/color-tokens.ts";
import { type DrawStyle, HATCHING } from "./style.ts";
import { text, widthOf } from "./text.ts";

/** With more messages than this, there is no room for labels. */
const LABELLED_MAX = 4;

export function drawServers(style: DrawStyle, moment: ReplayFrame, box: Rect): Shapes {
  const servers = serversAt(moment.replay, moment.at);
  const ring = ringOf(
    servers.map(({ id }) => id),
    box,
    true,
  );
  const messages = visibleMessages(moment);
  return tag(
    "g",
    { transform: `translate(${box.x} ${box.y})` },
    servers.map((a) => servers.slice(a.place + 1).map((b) => drawLink(style, a, b, ring, moment))),
    !isVisible(moment.replay.messages[0]?.duration ?? 0, moment) &&
      servers.map((server) => drawHeartbeats(style, server, ring, moment)),
    servers.map((server) => drawServer(style, server, ring, moment)),
    messages.map((sent) => drawMessage(style, sent, ring, moment, messages.length <= LABELLED_MAX)),
  );
}

function linkPath(ring: Ring, a: ServerSnapshot, b: ServerSnapshot, from = 0, to = 1): string {
  const [start, end] = [ring.between(a.id, b.id, from), ring.between(a.id, b.id, to)];
  return `M${start?.x} ${start?.y}L${end?.x} ${end?.y}`;
}

function drawLink(style: DrawStyle, a: ServerSnapshot, b: ServerSnapshot, ring: Ring, moment: ReplayFrame): Shapes {
  const state = linkBetween(a, b, moment);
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

const DISCS: Readonly<
  Record<string, readonly [edge: ColorToken, wash: ColorToken, word: ColorToken, dashes?: string]>
> = {
  leader: ["leading", "leading-wash", "leading-ink"],
  candidate: ["asking", "asking-wash", "asking"],
  isolated: ["danger", "danger-wash", "danger", "5 3"],
  down: ["mark", "paper", "ink-2", "3 4"],
  paused: ["mark", "paper", "ink-2", "3 4"],
};

function drawServer(style: DrawStyle, server: ServerSnapshot, ring: Ring, moment: ReplayFrame): Shapes {
  const { look, role, note } = memberModel(server, moment, style.strings);
  const [edge, wash, word, dashes] = DISCS[look] ?? ["following", "raised", "ink-2"];
  const { x, y } = ring.placeOf(server.id);
  const r = ring.radius * ([4, 5].includes(moment.replay.servers.length) ? 1.2 : 1);
  const left = look === "leader" ? 1 : timerLeft(server, moment);
  const type = { size: r * 0.3, fill: style[word], anchor: "middle", room: r * 1.6 } as const;
  return [
    circle(x, y, r, style.paper, stroke(style.line, 2.5)),
    circle(0, 0, r, "none", {
      ...stroke(style[edge], 2.5, `${Math.round(2 * Math.PI * r * left)} 999`),
      transform: `translate(${x.toFixed(1)} ${y.toFixed(1)}) rotate(-90)`,
    }),
    circle(x, y, r - 3.5, look === "isolated" ? HATCHING : style[wash], stroke(style[edge], 1.2, dashes)),
    text(server.id, x, y - r * 0.4, { ...type, size: r * 0.44, fill: style.ink, bold: true }),
    text(role, x, y + r * 0.05, { ...type, bold: true }),
    text(style.strings.term(server.term), x, y + r * 0.42, { ...type, size: r * 0.28 }),
    look === "down" && cross(x + r * 0.8, y - r * 0.8, 5, style.danger),
    note !== null && drawPill(note, x, y + r + 3, style[word], style.paper),
  ];
}

function drawMessage(
  style: DrawStyle,
  sent: ReplayMessage,
  ring: Ring,
  { replay, at }: ReplayFrame,
  isLabelled: boolean,
): Shapes {
  const point = ring.between(sent.from, sent.to, clampedRatio(at - sent.at, sent.duration));
  if (point === null) return null;
  const { x, y, angle } = point;
  const entry = entryIn(sent, replay);
  if (entry !== undefined) return drawPill(entry.slice(0, 12), x, y, style.paper, style.accent);
  if (sent.kind === "heartbeat") return circle(x, y, 3.5, style.leading);
  const name = (style.strings.trips as Readonly<Record<string, string>>)[sent.kind];
  const isClear = replay.servers.every(
    ({ id }) => Math.hypot((ring.placeOf(id).x - x) / 1.5, ring.placeOf(id).y - y + 14) > 1.3 * ring.radius,
  );
  const fill = style[sent.kind.endsWith("refused") ? "danger" : /granted|ok/.test(sent.kind) ? "keeping" : "asking"];
  const transform = `translate(${x.toFixed(1)} ${y.toFixed(1)}) rotate(${Math.round((angle * 180) / Math.PI)})`;
  return [
    isLabelled && isClear && name !== undefined && drawPill(name, x, y - 14, style.ink, style.paper),
    path("M-7-6 7 0-7 6-3 0Z", { fill, transform }),
  ];
}

function drawPill(content: string, x: number, y: number, fill: string, background: string): Shapes {
  const type = { size: 10, fill, bold: true, anchor: "middle" } as const;
  const width = widthOf(content, type) + 7;
  return [rect({ x: x - width / 2, y: y - 7, width, height: 14 }, 3, background), text(content, x, y, type)];
}
