/**
 * Keeps the labels of messages clear of the servers, of other text and of each other. A label slides along its
 * message's link to the nearest free place, and is hidden if the link has none.
 */
import type { ReplayMessage } from "../../../../engine/replay.ts";
import type { Point } from "../../stage/cluster/ring.ts";
import type { Ring } from "./ring.ts";

/** A rounded rectangle in the window's pixels. A circle has no width or height, only a radius. */
interface Shape extends Point {
  readonly halfWidth: number;
  readonly halfHeight: number;
  readonly radius: number;
}

interface Request {
  readonly point: Point;
  readonly message: ReplayMessage;
  readonly ring: Ring;
}

/** The places are fixed, so a label that waits for its message to leave a server stands still. */
const PLACES = Array.from({ length: 41 }, (_, i) => i / 40);
const GAP = 1;

const requests = new Map<HTMLElement, Request>();

/**
 * The labels of one frame are placed together, so the page is measured only once.
 *
 * @param label a child of the message, whose own parent contains the servers
 * @param point the message's position in that parent
 */
export function placeLabel(label: HTMLElement | null, point: Point, message: ReplayMessage, ring: Ring): void {
  if (label === null) return;
  if (requests.size === 0) queueMicrotask(placeAll);
  requests.set(label, { point, message, ring });
}

function placeAll(): void {
  for (const label of requests.keys()) label.style.translate = "";
  const labels = [...requests]
    .map(([label, request]) => ({ label, ...request, shape: shapeOf(label) }))
    .filter(({ shape }) => shape.halfWidth > 0);
  const stages = new Set(labels.flatMap(({ label }) => label.parentElement?.parentElement ?? []));
  const moves = [...stages].flatMap((stage) => {
    const bounds = shapeOf(stage);
    // A talk scales its slide.
    const scale = (2 * bounds.halfWidth) / stage.offsetWidth;
    const taken = obstaclesIn(stage);
    return labels
      .filter(({ label }) => stage.contains(label))
      .map(({ label, shape, ...request }) => {
        const moved = ({ x, y }: Point): Shape => ({ ...shape, x: shape.x + x * scale, y: shape.y + y * scale });
        const move = movesFor(request, (shapeOf(label.parentElement ?? label).y - shape.y) / scale).find((offset) => {
          const place = moved(offset);
          return isInside(place, bounds) && !taken.some((other) => touches(place, other));
        });
        if (move !== undefined) taken.push(moved(move));
        return { label, move };
      });
  });
  for (const { label, move } of moves) {
    label.style.visibility = move === undefined ? "hidden" : "";
    label.style.translate = move === undefined ? "" : `${move.x}px ${move.y}px`;
  }
  requests.clear();
}

/**
 * The offsets from a label's default place, nearest first: above the link, below it, or else on it.
 *
 * @param lift the default place's height above the message
 */
function movesFor({ point, message, ring }: Request, lift: number): Point[] {
  const along = [point, ...PLACES.flatMap((progress) => ring.between(message.from, message.to, progress) ?? [])]
    .map(({ x, y }) => ({ x: x - point.x, y: y - point.y }))
    .sort((a, b) => Math.hypot(a.x, a.y) - Math.hypot(b.x, b.y));
  return [0, 2 * lift, lift].flatMap((drop) => along.map(({ x, y }) => ({ x, y: y + drop })));
}

function obstaclesIn(stage: Element): Shape[] {
  return [...stage.querySelectorAll("*")].flatMap((element) => {
    const isCircle = element instanceof SVGCircleElement;
    const isText = element.firstChild instanceof Text && !requests.has(element as HTMLElement);
    if (!isCircle && !isText) return [];
    const shape = shapeOf(element);
    return isCircle ? { ...shape, halfWidth: 0, halfHeight: 0, radius: shape.halfWidth } : shape;
  });
}

function shapeOf(element: Element): Shape {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x: x + width / 2, y: y + height / 2, halfWidth: width / 2, halfHeight: height / 2, radius: 0 };
}

function touches(a: Shape, b: Shape): boolean {
  const gapX = Math.max(0, Math.abs(a.x - b.x) - a.halfWidth - b.halfWidth);
  const gapY = Math.max(0, Math.abs(a.y - b.y) - a.halfHeight - b.halfHeight);
  return Math.hypot(gapX, gapY) < a.radius + b.radius + GAP;
}

function isInside(a: Shape, bounds: Shape): boolean {
  return (
    Math.abs(a.x - bounds.x) + a.halfWidth <= bounds.halfWidth &&
    Math.abs(a.y - bounds.y) + a.halfHeight <= bounds.halfHeight
  );
}
