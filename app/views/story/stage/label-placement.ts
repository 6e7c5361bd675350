/**
 * Keeps the labels of messages clear of the servers, of other text and of each other. A label slides along its
 * message's link to the nearest free place, and is hidden if the link has none.
 */
import type { ReplayMessage } from "../../../../engine/replay.ts";
import type { Point } from "../../stage/cluster/ring.ts";
import { isInside, type LabelRequest, movesFor, type Shape, touches } from "./label-geometry.ts";
import type { Ring } from "./ring.ts";

const requests = new Map<HTMLElement, LabelRequest>();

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

function obstaclesIn(stage: Element): Shape[] {
  return [...stage.querySelectorAll("*")].flatMap((element) => {
    const isCircle = element instanceof SVGCircleElement;
    const isText =
      (element.firstChild instanceof Text || element.matches("[data-term]")) && !requests.has(element as HTMLElement);
    if (!isCircle && !isText) return [];
    const shape = shapeOf(element);
    return isCircle ? { ...shape, halfWidth: 0, halfHeight: 0, radius: shape.halfWidth } : shape;
  });
}

function shapeOf(element: Element): Shape {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x: x + width / 2, y: y + height / 2, halfWidth: width / 2, halfHeight: height / 2, radius: 0 };
}
