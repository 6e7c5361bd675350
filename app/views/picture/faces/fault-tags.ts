/**
 * Names each fault that is not a crash where it is: a running fsync at its member, and a bad direction at its link. A
 * learner or a removed member gets a tag too, if nothing else has room to say what it is.
 */
import { nameOf, present } from "../../../../engine/index.ts";
import { marksIn } from "../marks/face-tree.ts";
import { along, type Box, centreOf, lengthOf, type Point } from "../marks/geometry.ts";
import { type Figure, squareAt } from "../marks/marks.ts";
import { figure, type Piece } from "../marks/pieces.ts";
import type { MemberContent } from "../model/content.ts";
import { clearSpot, inkIn, inside, obstacleAt } from "../scene/clearing.ts";
import { type LinkTag, linkTags } from "../scene/link-tags.ts";
import { laneAt } from "../scene/routes.ts";
import type { SceneContent } from "../scene-content.ts";
import type { BreakFace } from "./link.ts";
import type { FootFace, LogFace } from "./log.ts";
import { type MemberFace, noteStart } from "./member.ts";
import { rolePiece, syncBar, syncWordings, TAG_HEIGHT, tagPiece } from "./tag-pieces.ts";

export interface FaultTag extends Figure {
  /** The accessible name. Empty if the member's own name says it. */
  readonly label: string;
}

/** The faces that are already placed. */
interface Placed {
  readonly members: readonly MemberFace[];
  readonly logs: readonly LogFace[];
  readonly breaks: readonly BreakFace[];
  readonly foot: FootFace | null;
  readonly sites?: readonly Figure[];
}

/** A tag keeps clear of a link by avoiding squares of this side along it. */
const STRAND_ROOM = 16;
/** From a disc's edge to the middle of a tag on a ring. The term stands on the lower edge. */
const RING_GAP = { above: 14, below: 22 };
/** A wider bar would reach across the ring, and seem to be another member's. */
const RING_BAR_MAX = 150;

/** @param solids what no tag may cover, apart from the texts and signs of `raft` and of the other `layers` */
export function faultTags(scene: SceneContent, raft: Placed, layers: unknown, solids: readonly Box[]): FaultTag[] {
  const { members, layout, ruler, links, wires } = scene;
  if (raft.members.length === 0) return [];
  const ofLinks = linkTags(scene);
  const syncing = members.filter(({ sync }) => sync);
  const unnamed = members.filter((member, lane) => lacksItsName(member, raft.members[lane]));
  if (ofLinks.length + syncing.length + unnamed.length === 0) return [];
  const taken = [...solids, ...obstaclesIn(raft), ...inkIn(layers)];
  const placed: Box[] = [];
  const strands = squaresAlong([...links, ...wires].filter((link) => link.strands));
  const avoided = [
    [...strands, ...(layout.lines ? [] : squaresAlong(links.filter((link) => !link.strands)))],
    strands,
    [],
  ];
  const put = (piece: Piece, point: Point, label: string): FaultTag => {
    const tag = figure(piece, point, "middle");
    taken.push(tag.box);
    placed.push(tag.box);
    return { ...tag, label };
  };
  /** A tag names its members, so where the picture is crowded it may stand further away, or else on a link. */
  const putNear = (piece: Piece, wanted: Point, label: string): FaultTag => {
    let spot: Point | null = null;
    for (const lines of avoided) spot ??= clearSpot(wanted, piece, [...taken, ...lines], layout);
    // A search gives up far from where it began, so the next begins above the logs. The last may cover their entries.
    const aboveLogs = { x: layout.width, y: laneAt(layout, 0).box.y - TAG_HEIGHT };
    const besideLogs = (box: Box): boolean => box.x < layout.log.x || placed.includes(box);
    spot ??=
      clearSpot(aboveLogs, piece, taken, layout) ?? clearSpot(aboveLogs, piece, taken.filter(besideLogs), layout);
    return put(piece, spot ?? inside(wanted, piece, layout), label);
  };
  const bars = syncing.map((member) => {
    const [lane, sync] = [members.indexOf(member), present(member.sync, "a running fsync")];
    const wordings = syncWordings(scene, sync);
    const choices = wordings.flatMap((texts) => {
      const piece = syncBar(scene, sync, texts);
      return spotsAt(scene, lane, piece).map((point) => ({ piece, point }));
    });
    const isInPlace = ({ piece, point }: (typeof choices)[number]): boolean =>
      (layout.lines ? piece.width <= RING_BAR_MAX : point.x + piece.width / 2 < layout.log.x - 3) &&
      obstacleAt(point, { ...piece, height: piece.height - 2 }, taken) === undefined;
    const chosen = choices.find(isInPlace);
    if (chosen !== undefined) return put(chosen.piece, chosen.point, "");
    const named = `${nameOf(scene.view, member.id, "short")}: ${wordings.at(-1)?.[0]}`;
    return putNear(syncBar(scene, sync, [named, named]), laneAt(layout, lane).disc, "");
  });
  const tags = ofLinks.map((tag) => {
    const piece = tagPiece(ruler, tag.text);
    return putNear(piece, wantedFor(scene, tag, piece), tag.label);
  });
  const roles = unnamed.map((member) =>
    putNear(
      rolePiece(ruler, `${nameOf(scene.view, member.id, "short")}: ${member.role}`),
      laneAt(layout, members.indexOf(member)).disc,
      "",
    ),
  );
  return [...bars, ...tags, ...roles];
}

function lacksItsName({ look, role, isAlone, sync }: MemberContent, face: MemberFace | undefined): boolean {
  if ((look !== "learner" && look !== "removed") || isAlone || sync) return false;
  return face?.note.marks.length === 0 && !face.disc.marks.some((mark) => mark.is === "text" && mark.lines[0] === role);
}

function squaresAlong(links: SceneContent["links"]): Box[] {
  return links.flatMap(({ path }) =>
    Array.from({ length: Math.ceil(lengthOf(path) / STRAND_ROOM) }, (_, i) =>
      squareAt(along(path, i * STRAND_ROOM), STRAND_ROOM),
    ),
  );
}

function obstaclesIn(raft: Placed): Box[] {
  const ofNotes = marksIn(raft.members.map(({ note }) => note)).flatMap((mark) => ("box" in mark ? mark.box : []));
  return [
    ...raft.members.flatMap(({ disc, badge: term }) => (term.marks.length > 0 ? [disc.box, term.box] : disc.box)),
    ...ofNotes,
    ...(raft.sites ?? []).map(({ box }) => box),
    ...raft.breaks.map(({ box }) => box),
    ...raft.logs.flatMap(({ cells }) => cells.map(({ box }) => box)),
    ...[raft.foot?.help, raft.foot?.older, raft.foot?.turnout].flatMap((one) => one?.box ?? []),
    ...inkIn(raft),
  ];
}

/** The places of a member's note. */
function spotsAt({ layout }: SceneContent, lane: number, piece: Piece): Point[] {
  const { x, y } = laneAt(layout, lane).disc;
  const start = noteStart(layout, lane);
  if (layout.lines === undefined) return [{ x: start.x + piece.width / 2, y: start.y }];
  const heights = [y + layout.radius + RING_GAP.below, y - layout.radius - RING_GAP.above];
  return heights.map((height) => inside({ x, y: height }, piece, layout));
}

function wantedFor(scene: SceneContent, { ways, member }: LinkTag, piece: Piece): Point {
  const { layout, members, links, wires } = scene;
  const lane = members.findIndex(({ id }) => id === member);
  if (lane >= 0) return present(spotsAt(scene, lane, piece)[0], "a place");
  const ends = ways.flatMap(({ from, to }) => [from, to]);
  const link = [...links, ...wires].find(({ from, to }) => ends.includes(from) && ends.includes(to));
  if (link !== undefined) return link.breakAt;
  const discs = layout.lanes.map(({ disc }) => disc);
  const mean = (axis: keyof Point): number => discs.reduce((sum, disc) => sum + disc[axis], 0) / discs.length;
  // Under a staircase, the links cross an otherwise empty corner.
  return layout.lines ? { x: mean("x"), y: mean("y") } : { x: 0, y: centreOf(laneAt(layout, discs.length - 1).box).y };
}
