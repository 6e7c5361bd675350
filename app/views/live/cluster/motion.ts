/** Draws messages in flight on a canvas. It keeps no state between frames. */
import type { Flight, MessageId, SimulationView } from "../../../../engine/index.ts";
import type { Palette } from "../../../shared/ui/palette.ts";
import { chipSize, drawChip } from "./chip.ts";
import { flightPoint } from "./flight-point.ts";
import { type Point, type StageBox, type StageLayout } from "./geometry.ts";
import { drawEntries, drawGlyph, GLYPHS, LOST, RESPONSE_REFUSED } from "./glyphs.ts";
import { LabelRoom } from "./label-room.ts";

export interface MotionInput {
  readonly view: Pick<SimulationView, "flights" | "members">;
  readonly now: number;
  readonly layout: StageLayout;
  readonly palette: Palette;
  readonly pointedAt: MessageId | null;
  /** Shared by both canvases of a frame. */
  readonly room: LabelRoom;
  /** A message's label, or null for none. */
  readonly label: (flight: Flight, broken: boolean) => string | null;
  /** The label of an append's entries. Null if the sender no longer has them. */
  readonly carried: (flight: Flight) => string | null;
}

const TAU = Math.PI * 2;
/** With more messages in flight than this, labels are left out. */
const LABELLED_MAX = 6;
/** With more messages than this, icons would be unreadable and slow, so plain squares are drawn. */
const SHAPED_MAX = 220;

/** The area that members' messages can cover. A canvas of this size costs half as much as a full one. */
export function ringBox(
  { places, disc, scale, width, height, moving }: StageLayout,
  members: Iterable<string>,
): StageBox {
  // A resized canvas is blank for a frame, so use the full stage while members move.
  if (moving) return { x: 0, y: 0, width, height };
  const reach = disc + 15 * scale;
  let [left, top, right, bottom] = [width, height, 0, 0];
  for (const id of members) {
    const place = places.get(id);
    if (place === undefined) continue;
    left = Math.min(left, place.x - reach);
    top = Math.min(top, place.y - reach);
    right = Math.max(right, place.x + reach);
    bottom = Math.max(bottom, place.y + reach);
  }
  const x = Math.max(0, Math.floor(left));
  const y = Math.max(0, Math.floor(top));
  return {
    x,
    y,
    width: Math.max(1, Math.min(width, Math.ceil(right + LABEL_ROOM * scale)) - x),
    height: Math.max(1, Math.min(height, Math.ceil(bottom)) - y),
  };
}

/** Space to the right of the ring for message labels. */
const LABEL_ROOM = 44;

/** Draws the messages between members. The context's origin is the stage's. */
export function drawMotion(context: CanvasRenderingContext2D, box: StageBox, input: MotionInput): void {
  const { members, flights } = input.view;
  context.clearRect(box.x, box.y, box.width, box.height);
  const between = [...flights.values()].filter(({ from, to }) => members.has(from) && members.has(to));
  drawFlights(context, between, box, input);
}

/** Draws messages between clients and members. They have their own canvas, because they are rare. */
export function drawClientMotion(context: CanvasRenderingContext2D, input: MotionInput): void {
  const { layout, view } = input;
  context.clearRect(0, 0, layout.width, layout.height);
  drawFlights(context, clientFlights(view), { x: 0, y: 0, width: layout.width, height: layout.height }, input);
}

export function clientFlights({ flights, members }: Pick<SimulationView, "flights" | "members">): readonly Flight[] {
  const found: Flight[] = [];
  for (const flight of flights.values()) if (!members.has(flight.from) || !members.has(flight.to)) found.push(flight);
  return found;
}

export interface Drawn extends Pick<SimulationView, "flights"> {
  readonly now: number;
  readonly pointedAt: MessageId | null;
}

/** Redraw when a message has moved this many CSS pixels. */
const FLIGHT_STEP = 0.75;

/** Whether a frame can be skipped because nothing has visibly changed. */
export function looksTheSame(
  drawn: Drawn | null,
  view: Pick<SimulationView, "flights">,
  now: number,
  pointedAt: MessageId | null,
  layout: StageLayout,
): boolean {
  if (drawn === null || drawn.pointedAt !== pointedAt || drawn.flights !== view.flights) return false;
  const passed = Math.abs(now - drawn.now);
  const reach = Math.min(layout.width, layout.height);
  for (const flight of view.flights.values()) {
    if (flight.arrivesAt === null || flight.heldAt !== null) continue;
    if ((passed * reach) / Math.max(1, flight.arrivesAt - flight.sentAt) >= FLIGHT_STEP) return false;
  }
  return true;
}

function drawFlights(
  context: CanvasRenderingContext2D,
  flights: readonly Flight[],
  bounds: StageBox,
  input: MotionInput,
): void {
  const { now, layout, palette, pointedAt, label } = input;
  const many = flights.length > SHAPED_MAX;
  const unlabelled = flights.length > LABELLED_MAX;
  const labelled = new Set<string>();
  const size = glyphScale(layout);
  context.lineJoin = "round";
  context.lineCap = "round";
  for (const flight of flights) {
    const from = layout.places.get(flight.from);
    const to = layout.places.get(flight.to);
    if (from === undefined || to === undefined) continue;
    const { x, y, broken } = flightPoint(flight, now, from, to, laneAside(layout));
    if (many) {
      drawSpeck(context, flight, x, y, size, palette);
      continue;
    }
    context.save();
    context.translate(x, y);
    context.scale(size, size);
    const pointed = flight.id === pointedAt;
    const held = flight.heldAt !== null;
    if (pointed || held) drawHalo(context, held, palette);
    const carried = unlabelled || broken || flight.kind !== "append" ? null : input.carried(flight);
    const [width, height] = carried === null ? [0, 0] : chipSize(context, carried, palette);
    const isChip =
      carried !== null && input.room.take([{ x, y }], width * layout.scale, height * layout.scale, bounds) !== null;
    if (broken) drawGlyph(context, LOST, palette);
    else if (isChip) drawCarried(context, carried, layout.scale / size, palette);
    else if (flight.kind.endsWith("vote-request"))
      drawAsking(context, flight, Math.atan2(to.y - from.y, to.x - from.x), palette);
    else if (flight.kind === "append" && flight.entryTerms.length > 0)
      drawEntries(context, flight.entryTerms, flight.entryCount, palette);
    else if (flight.kind === "response" && flight.figures["rule"] !== undefined)
      drawGlyph(context, RESPONSE_REFUSED, palette);
    else drawGlyph(context, GLYPHS[flight.kind], palette);
    context.restore();

    if (unlabelled || pointed || isChip) continue;
    // Only one message of a broadcast is labelled.
    const group = `${flight.kind} ${flight.from} ${flight.sentAt} ${broken}`;
    if (labelled.has(group)) continue;
    const words = carried ?? label(flight, broken);
    if (words !== null && drawLabel(context, words, { x, y }, bounds, input)) labelled.add(group);
  }
}

/** An append is drawn as the entry that it carries. */
function drawCarried(context: CanvasRenderingContext2D, label: string, zoom: number, palette: Palette): void {
  context.scale(zoom, zoom);
  drawChip(context, label, palette);
}

/** A vote request is drawn larger, and points at its recipient. */
function drawAsking(context: CanvasRenderingContext2D, { kind }: Flight, towards: number, palette: Palette): void {
  context.rotate(towards + TAU / 4);
  context.scale(1.1, 1.6);
  drawGlyph(context, GLYPHS[kind], palette);
}

export function glyphScale(layout: StageLayout): number {
  return layout.scale * Math.min(1, Math.max(0.62, layout.disc / (38 * layout.scale)));
}

export function laneAside(layout: StageLayout): number {
  return 5 * glyphScale(layout);
}

function drawSpeck(
  context: CanvasRenderingContext2D,
  flight: Flight,
  x: number,
  y: number,
  size: number,
  palette: Palette,
): void {
  const term = flight.entryTerms[0];
  const ink = GLYPHS[flight.kind][0]?.ink ?? "ink-2";
  context.fillStyle = flight.lost !== null ? palette.danger : term === undefined ? palette[ink] : palette.series(term);
  const side = 5 * size;
  context.fillRect(x - side / 2, y - side / 2, side, side);
}

function drawHalo(context: CanvasRenderingContext2D, held: boolean, palette: Palette): void {
  context.beginPath();
  context.arc(0, 0, 13.5, 0, TAU);
  context.lineWidth = 1.5;
  context.setLineDash([]);
  context.strokeStyle = held ? palette.ink : palette.accent;
  context.stroke();
  if (!held) return;
  context.fillStyle = palette.ink;
  context.fillRect(9.5, -15.5, 2.2, 7);
  context.fillRect(13, -15.5, 2.2, 7);
}

/** Keeps labels off the processes, and off the remark at the foot of each member. */
export function labelRoomOf({ places, disc, scale }: StageLayout, members: readonly string[]): LabelRoom {
  const remarks = members
    .flatMap((id) => places.get(id) ?? [])
    .map(({ x, y }) => ({ x: x - 36 * scale, y: y + disc, width: 72 * scale, height: 18 * scale }));
  return new LabelRoom(places.values(), remarks);
}

/** @returns false if there is no room beside the message */
function drawLabel(
  context: CanvasRenderingContext2D,
  label: string,
  { x, y }: Point,
  bounds: StageBox,
  input: MotionInput,
): boolean {
  const { layout, palette, room } = input;
  context.font = `${13 * layout.scale}px ${palette.font}`;
  const { width } = context.measureText(label);
  const height = 16 * layout.scale;
  const aside = 14 * glyphScale(layout) + width / 2;
  const beside = [0, -height, height].flatMap((dy) => [aside, -aside].map((dx) => ({ x: x + dx, y: y + dy })));
  const at = room.take([...beside, { x, y: y - height }, { x, y: y + height }], width, height, bounds);
  if (at === null) return false;
  context.textBaseline = "middle";
  context.textAlign = "center";
  context.lineWidth = 4;
  context.setLineDash([]);
  context.strokeStyle = palette.paper;
  context.strokeText(label, at.x, at.y);
  context.fillStyle = palette["ink-2"];
  context.fillText(label, at.x, at.y);
  return true;
}
