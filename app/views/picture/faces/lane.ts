/** The band behind a member and its log. */
import type { MemberContent } from "../model/content.ts";
import { LANE_RIM } from "../scene/layout.ts";
import { blend, type Corners, type Edge, type Hatching, type Paint, plate, type PlateMark } from "../marks/marks.ts";
import type { Piece } from "../marks/pieces.ts";
import { laneAt } from "../scene/routes.ts";
import type { SceneContent } from "../scene-content.ts";
import { tonesOf } from "./tones.ts";

const QUIET = blend("ink", "3.5%", "paper");

const WASHES: Readonly<Record<MemberContent["look"], Paint | null>> = {
  leader: blend("leading-wash", "85%", "paper"),
  isolated: "sunk",
  candidate: "asking-wash",
  "pre-vote": QUIET,
  follower: QUIET,
  learner: QUIET,
  neutral: QUIET,
  paused: QUIET,
  down: null,
  removed: null,
  unstarted: null,
};

const ALONE_EDGE: Edge = { paint: blend("danger", "45%", "paper"), width: 1.5 };
const ALONE_HATCHING: Hatching = { paint: blend("danger", "13%", "paper"), width: 3.5, pitch: 11 };

export function laneMark(scene: SceneContent, { look, isAlone }: MemberContent, lane: number): PlateMark {
  const { box } = laneAt(scene.layout, lane);
  const { fill } = tonesOf(scene);
  const start = Math.min(box.height / 2, scene.layout.radius + LANE_RIM);
  const end = Math.min(16, 0.66 * start);
  const radius: Corners = [start, end, end, start];
  if (isAlone) return plate(box, { radius, edge: ALONE_EDGE, hatching: ALONE_HATCHING });
  const edges: Partial<Record<typeof look, Edge>> = {
    down: { paint: fill("line-strong"), width: 2, style: "dotted" },
    unstarted: { paint: fill("line-strong"), width: 1.5, style: "dashed" },
    paused: { paint: fill("line-strong"), width: 1.5, style: "dashed" },
  };
  const wash = WASHES[look];
  return plate(box, { radius, fill: wash === null ? undefined : fill(wash), edge: edges[look] });
}

/** Gives words the colour of their lane as a ground, so that wires and trails pass behind them. */
export function onLane(scene: SceneContent, lane: number, text: Piece): Piece {
  const { look = "down", isAlone = false } = scene.members[lane] ?? {};
  const wash = isAlone ? null : WASHES[look];
  const { width, height } = text;
  const fill = wash === null ? "paper" : tonesOf(scene).fill(wash);
  const marksAt: Piece["marksAt"] = (corner, anchor) => [
    // In another font, the words may be a little wider.
    plate({ ...corner, width: 1.06 * width, height }, { radius: 0, fill }),
    ...text.marksAt(corner, anchor),
  ];
  return width === 0 ? text : { width, height, marksAt };
}
