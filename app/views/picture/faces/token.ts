/** The tokens that travel. The first picture has none, so they are added to a scene by whoever shows them. */
import type { Hop } from "../model/hops.ts";
import { clearSpot, inside, obstacleAt } from "../scene/clearing.ts";
import {
  along,
  type Box,
  clamp,
  distance,
  lengthOf,
  mix,
  nearestOn,
  type Path,
  type Point,
} from "../marks/geometry.ts";
import type { Room } from "../scene/layout.ts";
import { type Figure, HALO, type Paint } from "../marks/marks.ts";
import { badge, coin, figure, type Piece, row, sign, words } from "../marks/pieces.ts";
import { hasSmallDiscs } from "../scene/routes.ts";
import type { Scene } from "../scene.ts";
import { type TokenContent, tokenContents } from "../scene/token-content.ts";

/** Its marks stand where it is at the scene's moment. */
export interface TokenFace extends Figure, Pick<TokenContent, "id" | "kind" | "span"> {
  /** @param part of the span, from 0 to 1 */
  readonly pointAt: (part: number) => Point;
}

interface Look {
  readonly hue: Paint;
  readonly isHollow?: boolean;
  /** The colour of its words, unless it is hollow. */
  readonly ink?: Paint;
  /** Its diameter without words, in ems. */
  readonly bareSide?: number;
}

const LOOKS: Readonly<Record<TokenContent["look"], Look>> = {
  cause: { hue: "cause" },
  answer: { hue: "cause", isHollow: true },
  expiry: { hue: "danger" },
  vote: { hue: "asking" },
  "pre-vote": { hue: "asking", isHollow: true },
  refusal: { hue: "ink-2", isHollow: true },
  heartbeat: { hue: "leading", ink: "on-leading", bareSide: 1 },
};

/** All but `size` are in ems. */
const SIZES = { usual: { size: 15, height: 2.2, padding: 0.7 }, small: { size: 13, height: 2, padding: 0.5 } };
const BARE_SIDE = 1.8;
/** An entry has the shape of its cell. */
const ENTRIES: ReadonlySet<Hop["kind"]> = new Set(["ask", "forward", "propose", "copy", "apply"]);
const ENTRY_RADIUS = 0.65;

/** A token that would have to stand further than this from its way leaves out its words. */
const ASIDE_MAX = { atRest: 64, atEnds: 120, alongPath: 120 };
/** The parts of its path at which a token that stands still looks for another place. */
const FURTHER = [0.2, 0.4, 0.6, 0.8, 1];
/** A token's way is shortened at each end in steps of this many pixels, and by at most this part. */
const TRIM = { step: 6, most: 0.4 };

const eased = (part: number): number => (1 - Math.cos(Math.PI * clamp(part, 0, 1))) / 2;

/** @param isMoving a token in motion may pass over text, but one that stands still steps aside */
export function tokenFaces(scene: Scene, isMoving: boolean): TokenFace[] {
  const { layout, clock } = scene;
  const taken = [...scene.obstacles];
  return tokenContents(scene).map((token) => {
    const { id, kind, span } = token;
    const worded = pieceOf(scene, token);
    const bare = pieceOf(scene, { ...token, text: "" });
    const journey = journeyOf(scene, token, worded);
    const piece = journey.aside <= ASIDE_MAX.atEnds ? worded : bare;
    const { pointAt } = piece === worded ? journey : journeyOf(scene, token, bare);
    const point = pointAt(span === null ? 1 : clamp((clock - span.from) / (span.to - span.from), 0, 1));
    const face = { id, kind, span, pointAt, part: ["token", kind] } as const;
    if (isMoving && span !== null) return { ...face, ...figure(piece, point, "middle") };
    const spot = restingSpot(point, token, piece, taken, layout);
    const resting =
      spot !== null
        ? figure(piece, spot, "middle")
        : figure(bare, clearSpot(point, bare, taken, layout) ?? point, "middle");
    taken.push(resting.box);
    return { ...face, ...resting };
  });
}

/** A token that has lost touch with its path seems to travel on another, so it first looks further along its own. */
function restingSpot(
  point: Point,
  { path, span }: TokenContent,
  size: Room,
  taken: readonly Box[],
  room: Room,
): Point | null {
  const nearest = clearSpot(point, size, taken, room);
  if (nearest === null || distance(nearest, point) > ASIDE_MAX.atRest) return null;
  const isOnPath = (spot: Point): boolean => nearestOn(path, spot).away <= size.height;
  // The place of a stopped token says how far it came.
  if (span === null || isOnPath(nearest)) return nearest;
  const others = FURTHER.flatMap((part) => clearSpot(along(path, part * lengthOf(path)), size, taken, room) ?? []);
  const byDistance = others.filter(isOnPath).toSorted((a, b) => distance(a, point) - distance(b, point));
  return byDistance.find((spot) => distance(spot, point) <= ASIDE_MAX.alongPath) ?? nearest;
}

interface Journey extends Pick<TokenFace, "pointAt"> {
  /** How far from its path it starts or stops. */
  readonly aside: number;
}

/** The journey leaves out the ends of the path that lie within the source and the target, and bends to a clear place there. */
function journeyOf({ obstacles, layout }: Scene, { path, reach }: TokenContent, size: Room): Journey {
  const length = lengthOf(path);
  const probe = { width: size.height / 2, height: size.height / 2 };
  const openingOf = (way: Path): Point & Record<"trim" | "aside", number> => {
    let trim = 0;
    while (trim + TRIM.step < TRIM.most * length && obstacleAt(along(way, trim), probe, obstacles)) trim += TRIM.step;
    const point = along(way, trim);
    const spot = clearSpot(point, size, obstacles, layout);
    if (spot === null) return { trim, aside: Infinity, x: 0, y: 0 };
    return { trim, aside: distance(spot, point), x: spot.x - point.x, y: spot.y - point.y };
  };
  const start = openingOf(path);
  const end = openingOf(path.toReversed());
  const pointAt = (part: number): Point => {
    const done = eased(part * reach);
    const point = along(path, mix(start.trim, length - end.trim, done));
    const bent = (axis: keyof Point): number => point[axis] + start[axis] * (1 - done) ** 2 + end[axis] * done ** 2;
    // The page has little margin on a phone, and a token must not leave it.
    return inside({ x: bent("x"), y: bent("y") }, size, layout);
  };
  return { pointAt, aside: Math.max(start.aside, end.aside) };
}

function pieceOf({ layout, ruler }: Scene, token: TokenContent): Piece {
  const { size, height, padding } = hasSmallDiscs(layout) ? SIZES.small : SIZES.usual;
  const { kind, glyph, text } = token;
  const { hue, isHollow, ink: onHue = "on-strong", bareSide = BARE_SIDE } = LOOKS[token.look];
  const ink = isHollow ? hue : onHue;
  const look = {
    fill: isHollow ? "raised" : hue,
    edge: isHollow ? { ...HALO, paint: hue } : HALO,
    shadow: "lifted",
    ...(ENTRIES.has(kind) && { radius: ENTRY_RADIUS * size }),
  } as const;
  const content = row(0.3 * size, glyph && sign(glyph, size, ink), words(ruler, text, { size, weight: 650 }, ink));
  return text === ""
    ? coin(content, bareSide * size, look)
    : badge(content, { ...look, height: height * size, padding: padding * size + HALO.width });
}
