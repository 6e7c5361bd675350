/** Lays out the sandbox's stage in CSS pixels, from its size and its processes. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface NodePosition extends Point {
  /** The distance from the centre at which links and messages start. */
  readonly rim: number;
}

export interface StageBox extends Point {
  readonly width: number;
  readonly height: number;
}

/** The area of one side of a partition, and its members. */
export interface PartitionArea extends StageBox {
  readonly ids: readonly string[];
}

export interface StageLayout {
  readonly width: number;
  readonly height: number;
  /** The root font size, in units of 16 px. */
  readonly scale: number;
  readonly center: Point;
  readonly ring: number;
  /** The area left for the members by the headline and the clients. */
  readonly area: StageBox;
  /** Empty unless the cluster is partitioned. */
  readonly grounds: readonly PartitionArea[];
  /** Set by `layoutRing`, whose members leave their logs and ballots to the views beside the ring. */
  readonly compact?: true;
  /** Set while members are animating to new positions. */
  readonly moving?: true;
  /** The radius of a member's circle. Its timer is drawn just outside. */
  readonly disc: number;
  /** The height of a log entry under a member. */
  readonly cell: number;
  /** The maximum width of a log's tail, or 0 if there is no room for one. */
  readonly tail: number;
  readonly clientBox: { readonly width: number; readonly height: number };
  /** The scale of clients and the resource, which are larger in presentation mode. */
  readonly clientScale: number;
  /** How much of each client fits: a full card, a line or two, or only its letter. */
  readonly clientLayout: ClientLayout;
  /** If false, the clients are left of the ring. */
  readonly clientsBelow: boolean;
  /** The size of the protected resource, below the clients. Null if there is none, or no room for it. */
  readonly resourceBox: { readonly width: number; readonly height: number };
  readonly places: ReadonlyMap<string, NodePosition>;
}

export type ClientLayout = "card" | "line" | "square";

const TAU = Math.PI * 2;

/** The distance from a member's edge to the middle of its timer ring, and that ring's width. */
export const TRACK_GAP = 6;
export const TRACK_WIDTH = 3;

/** The space around a member, in radii: votes above, and the log's tail below. */
const ROOM_ABOVE = 0.62;
const ROOM_BELOW = 1.02;

/** Unit vectors of a ring of `count`, the first at the top, clockwise. */
export function ringDirections(count: number): readonly Point[] {
  return Array.from({ length: count }, (_, i) => {
    const angle = (i / count) * TAU;
    return { x: Math.sin(angle), y: -Math.cos(angle) };
  });
}

/**
 * Puts the members on a ring, or a single member in the centre, with the clients beside it. Members are as large as the
 * stage allows, within limits that keep their labels readable.
 */
export function layoutStage(
  members: readonly string[],
  clients: readonly string[],
  width: number,
  height: number,
  scale = 1,
  resource: string | null = null,
): StageLayout {
  const narrow = width < 540 * scale;
  const tiny = height < 360 * scale;
  const tailOf = (radius: number): number => radius * (narrow ? 3.6 : 4);
  const clientsBelow = narrow;
  const head = (narrow ? (tiny ? 40 : 48) : resource === null ? 44 : 56) * scale;
  const margin = (narrow ? 8 : 18) * scale;
  const lock = resource !== null && !narrow;
  const presented = scale >= 1.5;
  /** Clients start below the headline, which is taller in a lock run. */
  const clientsTop = lock ? (presented ? 78 : LOCK_HEAD) * scale : head;
  const under = lock && height > LOW * scale ? RESOURCE_HEIGHT + RESOURCE_GAP : 0;
  const room = (height - clientsTop - margin) / scale;
  const crowd = crowdOf(clients.length, width / scale, room - under, narrow, lock);
  const crowdHeight = crowd.rows * (crowd.height + crowd.gap) - crowd.gap + under;
  const clientScale = scale * (lock ? Math.min(presented ? 2 : 1, room / crowdHeight) : 1);
  const clientBox = { width: crowd.width * clientScale, height: crowd.height * clientScale };
  const resourceBox = { width: CROWD_WIDTH * clientScale, height: RESOURCE_HEIGHT * clientScale };
  const showClients = clients.length > 0 && (lock || !tiny);
  const left = showClients && !clientsBelow ? (CROWD_WIDTH + 28) * clientScale : 0;
  const below = showClients && clientsBelow ? (crowd.rows * (crowd.height + crowd.gap) + 2) * scale : 0;

  const count = members.length;
  const usableWidth = Math.max(80, width - left - margin * 2);
  const usableHeight = Math.max(80, height - head - below - margin);
  const directions = ringDirections(count);
  const xs = directions.map((d) => d.x);
  const ys = directions.map((d) => d.y);
  const spanX = count <= 1 ? 0 : Math.max(...xs) - Math.min(...xs);
  const top = count <= 1 ? 0 : Math.min(...ys);
  const bottom = count <= 1 ? 0 : Math.max(...ys);

  const largest = (count <= 3 ? 46 : count <= 5 ? 42 : count <= 7 ? 36 : 32) * scale;
  const smallest = 20 * scale;
  let disc = largest;
  let ring = 0;
  for (; disc > smallest; disc -= 1) {
    const reach = disc + (TRACK_GAP + TRACK_WIDTH) * scale;
    const sideways = Math.max(reach, tailOf(disc) / 2);
    const tall = usableHeight - disc * (2 + ROOM_ABOVE + ROOM_BELOW) - (TRACK_GAP + TRACK_WIDTH) * 2 * scale;
    const wide = usableWidth - sideways * 2;
    const fits = count <= 1 ? Math.min(tall, wide) : Math.min(tall / (bottom - top), spanX === 0 ? wide : wide / spanX);
    // Leave room between neighbours for their logs and for messages in flight.
    const apart = count <= 1 ? 0 : (disc * 4) / (2 * Math.sin(Math.PI / count));
    ring = Math.min(fits, (count === 2 ? 190 : 264) * scale);
    if (fits >= apart) break;
  }
  ring = count <= 1 ? 0 : Math.max(ring, 10);

  const outer = disc + (TRACK_GAP + TRACK_WIDTH) * scale;
  const contentTop = top * ring - outer - disc * ROOM_ABOVE;
  const contentBottom = bottom * ring + outer + disc * ROOM_BELOW;
  const freeTop = head;
  const freeBottom = height - below - margin;
  const center = {
    x: left + margin + usableWidth / 2,
    y: (freeTop + freeBottom) / 2 - (contentTop + contentBottom) / 2,
  };

  const rim = rimOf(disc, scale);
  // Stretch the ring horizontally where possible, because the logs need the width.
  const across = Math.max(ring, Math.min(ring * (tiny ? 2 : 1.4), (usableWidth - tailOf(disc)) / Math.max(1, spanX)));
  const places = new Map<string, NodePosition>();
  members.forEach((id, i) => {
    const d = directions[i] ?? { x: 0, y: 0 };
    places.set(id, { x: center.x + d.x * across, y: center.y + d.y * ring, rim });
  });
  if (showClients) {
    const stepX = (crowd.width + (crowd.look === "square" ? crowd.gap : 8)) * clientScale;
    const stepY = (crowd.height + crowd.gap) * clientScale;
    const tall = crowdHeight * clientScale;
    const firstX = clientsBelow
      ? width / 2 - ((crowd.columns - 1) * stepX) / 2
      : margin + 6 * scale + clientBox.width / 2;
    const firstY = clientsBelow
      ? height - margin / 2 - clientBox.height / 2 - (crowd.rows - 1) * stepY
      : Math.min(Math.max(clientsTop, center.y - tall / 2), height - margin / 2 - tall) + clientBox.height / 2;
    const rimX = (clientsBelow ? clientBox.height : clientBox.width) / 2 + 6 * scale;
    clients.forEach((id, i) => {
      const [row, column] = [Math.floor(i / crowd.columns), i % crowd.columns];
      places.set(id, {
        x: firstX + column * stepX,
        y: firstY + row * stepY,
        rim: crowd.look === "square" ? 20 * scale : rimX,
      });
    });
    if (resource !== null && under > 0) {
      const y = firstY - clientBox.height / 2 + tall - resourceBox.height / 2;
      places.set(resource, {
        x: margin + 6 * scale + resourceBox.width / 2,
        y,
        rim: resourceBox.width / 2 + 4 * scale,
      });
    }
  }
  const areaTop = Math.max(clientsTop, (narrow ? 62 : 80) * scale);
  const cell = cellSize(disc, scale);
  return {
    width,
    height,
    scale,
    center,
    ring,
    area: { x: left + margin, y: areaTop, width: usableWidth, height: freeBottom - areaTop },
    grounds: [],
    disc,
    cell,
    tail: tailFor(members, places, disc, cell, scale, tailOf(disc)),
    clientBox,
    clientScale,
    clientLayout: crowd.look,
    clientsBelow,
    resourceBox,
    places,
  };
}

/** Fits the longest status label in a wide font, beside the lease's countdown ring. */
const CROWD_WIDTH = 208;
const RESOURCE_HEIGHT = 46;
const RESOURCE_GAP = 22;
const LOCK_HEAD = 102;
/** A stage shorter than this has no room for the resource. */
const LOW = 400;

interface Crowd {
  readonly look: ClientLayout;
  readonly width: number;
  readonly height: number;
  readonly gap: number;
  readonly columns: number;
  readonly rows: number;
}

/** The largest layout that fits `count` clients, at a 16 px root font. Lock clients need only two lines. */
function crowdOf(count: number, width: number, height: number, narrow: boolean, lock: boolean): Crowd {
  if (narrow) {
    const columns = Math.max(1, Math.floor((width - 8) / 112));
    if (count <= columns) return { look: "card", width: 104, height: 40, gap: 8, columns: count, rows: 1 };
    return squares(count, Math.floor((width - 16) / (SQUARE + SQUARE_GAP)));
  }
  const column = { width: CROWD_WIDTH, columns: 1, rows: count };
  const [card, line] = lock ? [54, 36] : [94, 46];
  if (count * (card + 20) <= height) return { look: "card", height: card, gap: 20, ...column };
  if (count * (line + 9) <= height) return { look: "line", height: line, gap: 9, ...column };
  return squares(count, Math.floor((CROWD_WIDTH + SQUARE_GAP) / (SQUARE + SQUARE_GAP)));
}

const SQUARE = 26;
const SQUARE_GAP = 5;

function squares(count: number, columns: number): Crowd {
  return { look: "square", width: SQUARE, height: SQUARE, gap: SQUARE_GAP, columns, rows: Math.ceil(count / columns) };
}

/**
 * The layout for the Raft view's narrow column: an ellipse of members without logs, above rows of small client tiles.
 */
export function layoutRing(
  members: readonly string[],
  tiles: readonly string[],
  { width, height, scale }: Pick<StageLayout, "width" | "height" | "scale">,
): StageLayout {
  const step = (SQUARE + (tiles.length > 8 ? SQUARE_GAP : 16)) * scale;
  const columns = Math.max(1, Math.floor(width / step));
  const below = Math.ceil(tiles.length / columns) * step;
  const area = { x: 0, y: 0, width, height: height - below };
  const { disc, points } = largestFit(scale, (radius) => {
    const outer = rimOf(radius, scale);
    return ellipseIn(members.length, {
      x: outer,
      y: outer,
      width: width - 2 * outer,
      height: area.height - 2 * outer - 6 * scale,
    });
  });
  const places = new Map(members.map((id, i) => [id, { x: 0, y: 0, ...points[i], rim: rimOf(disc, scale) }]));
  const side = SQUARE * scale;
  tiles.forEach((id, i) => {
    const x = width / 2 + ((i % columns) - (Math.min(columns, tiles.length) - 1) / 2) * step;
    places.set(id, { x, y: area.height + (Math.floor(i / columns) + 0.5) * step, rim: side * 0.7 });
  });
  return {
    compact: true,
    width,
    height,
    scale,
    center: { x: width / 2, y: area.height / 2 },
    ring: Math.min(width, area.height) / 2,
    area,
    grounds: [],
    disc,
    cell: 0,
    tail: 0,
    clientBox: { width: side, height: side },
    clientScale: scale,
    clientLayout: "square",
    clientsBelow: true,
    resourceBox: { width: side, height: side },
    places,
  };
}

/** The largest radius at which the members that `arrange` places leave room for messages between them. */
export function largestFit(scale: number, arrange: (disc: number) => readonly Point[]) {
  for (let disc = 39 * scale; ; disc -= 1) {
    const points = arrange(disc);
    if (closest(points) >= 2 * rimOf(disc, scale) + 4 * scale || disc <= 16 * scale) return { disc, points };
  }
}

/** The smallest distance between two of the points. */
export function closest(points: readonly Point[]): number {
  return Math.min(...points.flatMap((p, i) => points.slice(i + 1).map((q) => Math.hypot(p.x - q.x, p.y - q.y))));
}

/** Points on an ellipse, clockwise from the top, stretched to touch every side of the box. */
export function ellipseIn(count: number, { x, y, width, height }: StageBox): readonly Point[] {
  const directions = ringDirections(count);
  const [xs, ys] = [spread(directions.map((d) => d.x)), spread(directions.map((d) => d.y))];
  return xs.map((across, i) => ({ x: x + (across + 0.5) * width, y: y + ((ys[i] ?? 0) + 0.5) * height }));
}

/** Normalises the values to the range -0.5 to 0.5. */
export function spread(values: readonly number[]): number[] {
  const [least, most] = [Math.min(...values), Math.max(...values)];
  return values.map((value) => (most - least < 0.01 ? 0 : (value - least) / (most - least) - 0.5));
}

export function rimOf(disc: number, scale: number): number {
  return disc + (TRACK_GAP + TRACK_WIDTH + 3) * scale;
}

/** The widest log tail that overlaps neither another member nor its tail. */
export function tailFor(
  members: readonly string[],
  places: ReadonlyMap<string, NodePosition>,
  disc: number,
  cell: number,
  scale: number,
  most: number,
): number {
  const band = disc + cell + 12 * scale;
  let room = Number.POSITIVE_INFINITY;
  for (const { a, b } of pairsOf(members)) {
    const [p, q] = [places.get(a), places.get(b)];
    if (p === undefined || q === undefined) continue;
    const [dx, dy] = [Math.abs(p.x - q.x), Math.abs(p.y - q.y)];
    // Members at the same height share the gap between their tails. Otherwise a tail must clear the lower member.
    if (dy < cell * 2) room = Math.min(room, dx);
    else if (dy < band + disc) room = Math.min(room, Math.max(0, (dx - disc) * 2));
  }
  const width = Math.min(most, room - 14 * scale);
  return width < cell * 2 ? 0 : width;
}

function cellSize(disc: number, scale: number): number {
  return Math.max(16 * scale, Math.min(20 * scale, Math.round(disc / 2)));
}

/** The line between the edges of two nodes, shifted to the right by `aside`. */
export function lane(from: NodePosition, to: NodePosition, aside: number): { readonly a: Point; readonly b: Point } {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const length = Math.hypot(dx, dy) || 1;
  const ux = dx / length;
  const uy = dy / length;
  const ox = -uy * aside;
  const oy = ux * aside;
  const start = Math.min(from.rim, length / 2);
  const end = Math.min(to.rim, length / 2);
  return {
    a: { x: from.x + ux * start + ox, y: from.y + uy * start + oy },
    b: { x: to.x - ux * end + ox, y: to.y - uy * end + oy },
  };
}

export interface Pair {
  readonly a: string;
  readonly b: string;
}

export function pairsOf(ids: readonly string[]): readonly Pair[] {
  return ids.flatMap((a, i) => ids.slice(i + 1).map((b) => ({ a, b })));
}
