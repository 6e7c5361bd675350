/** Lays out the external clients beside the cluster, or below it on a narrow stage. */
import { type StageBox, layoutStage, type NodePosition, type Point, type StageLayout } from "../cluster/geometry.ts";

type Size = Pick<StageLayout, "width" | "height" | "scale">;

/** In pixels, at a root font size of 16 px. */
const [WIDE, LOW, TOP, MARGIN, GAP, HEAD, CARD, PAD] = [264, 92, 76, 18, 64, 44, 148, 10];

export const isNarrow = ({ width, scale }: Size): boolean => width < 620 * scale;

export function areaOf(size: Size): StageBox {
  const { width, height, scale } = size;
  return isNarrow(size)
    ? { x: 8 * scale, y: height - LOW * scale, width: width - 16 * scale, height: (LOW - 4) * scale }
    : { x: MARGIN * scale, y: TOP * scale, width: WIDE * scale, height: height - (TOP + MARGIN) * scale };
}

export function cardOf(size: Size, i: number, count: number): StageBox {
  const { x, y, width, height } = areaOf(size);
  const pad = PAD * size.scale;
  if (isNarrow(size))
    return { x: x + (i * (width + pad / 2)) / count, y, width: (width + pad / 2) / count - pad / 2, height };
  const step = Math.min(CARD * size.scale, (height - HEAD * size.scale) / count);
  return { x: x + pad, y: y + HEAD * size.scale + i * step, width: width - 2 * pad, height: step - pad };
}

export function layoutWithExternalClients(
  members: readonly string[],
  externalClients: readonly string[],
  size: Size,
): StageLayout {
  const { width, height, scale } = size;
  const narrow = isNarrow(size);
  const [left, top] = narrow ? [0, 0] : [(MARGIN + WIDE + GAP) * scale, 20 * scale];
  const cluster = layoutStage(members, [], width - left, height - top - (narrow ? LOW * scale : 0), scale);
  const moved = <Some extends Point>(point: Some): Some => ({ ...point, x: point.x + left, y: point.y + top });
  const plugs = externalClients.map((id, i): [string, NodePosition] => {
    const card = cardOf(size, i, externalClients.length);
    return [
      id,
      narrow
        ? { x: card.x + card.width / 2, y: card.y, rim: 0 }
        : { x: left + MARGIN * scale, y: card.y + card.height / 2, rim: 0 },
    ];
  });
  const places = new Map([...Array.from(cluster.places, ([id, place]) => [id, moved(place)] as const), ...plugs]);
  return { ...cluster, width, height, center: moved(cluster.center), area: moved(cluster.area), places };
}
