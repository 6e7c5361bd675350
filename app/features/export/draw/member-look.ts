/** A member's colours, crown and term, which all of its drawings in an exported image share. */
import { circle, rect, type Shapes, stroke } from "../../../shared/draw/svg.ts";
import { hasCrown, type MemberLook, type MemberModel } from "../../../views/stage/cluster/model.ts";
import type { Point } from "../../../views/picture/marks/geometry.ts";
import { glyph } from "./parts.ts";
import type { DrawStyle } from "../../../views/image/style.ts";
import { text, widthOf } from "../../../views/image/text.ts";

interface MemberColors {
  readonly edge: string;
  readonly fill: string;
  readonly ink: string;
  readonly dashes?: string;
}

export function memberColors(style: DrawStyle, look: MemberLook): MemberColors {
  const follower: MemberColors = { edge: style.following, fill: style.raised, ink: style.ink };
  const stopped: MemberColors = { edge: style.mark, fill: style.paper, ink: style["ink-2"], dashes: "3 4" };
  const faded = style.rgbOf("color-mix(in oklab, var(--leading) 30%, var(--leading-wash))");
  const colors: Readonly<Record<MemberLook, MemberColors>> = {
    follower,
    learner: { ...follower, dashes: "1 4" },
    candidate: { edge: style.asking, fill: style.asking, ink: style.rgbOf("var(--on-strong)") },
    leader: { edge: style.leading, fill: style.leading, ink: style.rgbOf("var(--on-leading)") },
    isolated: { edge: style.danger, fill: faded, ink: style.ink, dashes: "5 3" },
    down: stopped,
    paused: stopped,
  };
  return colors[look];
}

export function drawCrown(style: DrawStyle, { look }: MemberModel, centre: Point, radius = 8): Shapes {
  if (!hasCrown(look)) return null;
  return [
    circle(centre.x, centre.y, radius, style.raised, stroke(style["line-strong"], 0.7)),
    glyph("crown", centre, 1.35 * radius, style["leading-ink"]),
  ];
}

/** @param size the font size of "term 7". Without it, the badge is a small "t7". */
export function drawTerm(style: DrawStyle, { term, termNumber }: MemberModel, { x, y }: Point, size?: number): Shapes {
  if (term === null) return null;
  const label = size === undefined ? `t${termNumber}` : term;
  const type = { size: size ?? 10, bold: true, anchor: "middle", fill: style.term(termNumber, "ink") } as const;
  const width = widthOf(label, type) + 0.5 * type.size;
  const height = 1.25 * type.size;
  return [
    rect({ x: x - width / 2, y: y - height / 2, width, height }, height / 2, style.term(termNumber, "wash")),
    text(label, x, y, type),
  ];
}
