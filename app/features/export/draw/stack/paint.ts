/** Paints a scene's faces as SVG. It decides nothing, and a kind of mark that it lacks is a type error. */
import { unreachable } from "../../../../../engine/index.ts";
import {
  type Attributes,
  circle,
  escapeXml,
  path,
  rect,
  type Shapes,
  stroke,
  tag,
} from "../../../../shared/draw/svg.ts";
import { foldFaces } from "../../../../views/picture/marks/face-tree.ts";
import { along, type Box, centreOf, headingAt, pathData } from "../../../../views/picture/marks/geometry.ts";
import {
  ARROWHEAD,
  type BarMark,
  type Corners,
  cornersOf,
  cssOf,
  type Edge,
  type LineMark,
  type Mark,
  type Paint,
  type PlateMark,
  type RingMark,
  SHADOW_COLOR,
  SHADOWS,
  SHARE_BEFORE,
  type TextMark,
} from "../../../../views/picture/marks/marks.ts";
import { glyph, ROUND } from "../parts.ts";
import type { DrawStyle } from "../../../../views/image/style.ts";
import { BASELINE, MONO_FAMILIES } from "../../../../views/image/text.ts";

type Colors = (paint: Paint) => string;

/** @param faces any tree that has faces in it */
export function paintFaces(style: DrawStyle, faces: unknown): Shapes {
  return foldFaces<Shapes>(faces, ({ marks, term, part }, inner) => {
    const colors: Colors = (paint) => style.rgbOf(cssOf(paint), term);
    const shapes = [marks.map((mark) => paintMark(mark, colors)), inner];
    return part === undefined ? shapes : tag("g", { [`data-${part[0]}`]: part[1] }, shapes);
  });
}

function paintMark(mark: Mark, colors: Colors): Shapes {
  switch (mark.is) {
    case "plate":
      return paintPlate(mark, colors);
    case "text":
      return paintText(mark, colors);
    case "glyph":
      return glyph(mark.name, centreOf(mark.box), mark.box.width, colors(mark.paint), mark.turn);
    case "line":
      return paintLine(mark, colors);
    case "bar":
      return paintBar(mark, colors);
    case "ring":
      return paintRing(mark, colors);
    default:
      return unreachable(mark);
  }
}

/** @param grown by how much the outline lies outside the box */
function outline(box: Box, corners: Corners, grown: number, fill: string, more: Attributes = {}): string {
  const x = box.x - grown;
  const y = box.y - grown;
  const width = box.width + 2 * grown;
  const height = box.height + 2 * grown;
  const [a = 0, b = 0, c = 0, d = 0] = corners.map((radius) => radius && Math.max(0, radius + grown));
  if (a === b && b === c && c === d) return rect({ x, y, width, height }, a, fill, more);
  const turn = (radius: number, toX: number, toY: number): string => `A${radius} ${radius} 0 0 1 ${toX} ${toY}`;
  const sides = [
    `M${x + a} ${y}H${x + width - b}${turn(b, x + width, y + b)}`,
    `V${y + height - c}${turn(c, x + width - c, y + height)}`,
    `H${x + d}${turn(d, x, y + height - d)}`,
    `V${y + a}${turn(a, x + a, y)}Z`,
  ];
  return path(sides.join(""), { fill, ...more });
}

function dashesOf({ style, width }: Edge): Attributes {
  if (style === "dotted") return { "stroke-dasharray": `${width} ${width}` };
  return { "stroke-dasharray": style === "dashed" && `${Math.max(3, 3 * width)} ${Math.max(2, 2 * width)}` };
}

function paintPlate(mark: PlateMark, colors: Colors): Shapes {
  const { box, fill, hatching, edge, shadow } = mark;
  const corners = cornersOf(mark);
  // Slide programs have no blur, so a shadow is sharp.
  const { drop = 0, opacity = 0 } = shadow ? SHADOWS[shadow] : {};
  const shade = `rgb(${SHADOW_COLOR.join(",")})`;
  const id = `hatching-${Math.round(box.x)}-${Math.round(box.y)}`;
  const tile = {
    width: hatching?.pitch,
    height: hatching?.pitch,
    patternUnits: "userSpaceOnUse",
    patternTransform: "rotate(45)",
  };
  return [
    shadow && outline({ ...box, y: box.y + drop }, corners, 0, shade, { opacity: String(opacity) }),
    fill && outline(box, corners, 0, colors(fill)),
    hatching && [
      tag(
        "pattern",
        { id, ...tile },
        rect({ x: 0, y: 0, width: hatching.width, height: hatching.pitch }, 0, colors(hatching.paint)),
      ),
      outline(box, corners, 0, `url(#${id})`),
    ],
    edge &&
      outline(box, corners, edge.width / 2 - (edge.inset ?? edge.width), "none", {
        ...stroke(colors(edge.paint), edge.width),
        ...dashesOf(edge),
      }),
  ];
}

function paintText({ lines, type, box, anchor, paint, isStruck }: TextMark, colors: Colors): Shapes {
  const look = {
    fill: colors(paint),
    "font-size": type.size,
    // Slide programs and resvg know only whole hundreds.
    "font-weight": type.weight !== undefined && type.weight !== 400 && (type.weight >= 600 ? 700 : type.weight),
    "font-family": type.isMono === true && MONO_FAMILIES,
    "xml:space": type.isMono === true && "preserve",
    "text-anchor": anchor !== "start" && anchor,
    "text-decoration": isStruck === true && "line-through",
  };
  return lines.map((line, i) => {
    const y = box.y + ((i + 0.5) * box.height) / lines.length + BASELINE * type.size;
    return tag("text", { x: box.x + SHARE_BEFORE[anchor] * box.width, y, ...look }, escapeXml(line.trimEnd()));
  });
}

function paintLine(
  { path: points, paint, width, dashes, arrows = [], dot, isBlunt }: LineMark,
  colors: Colors,
): Shapes {
  const pen = { ...stroke(colors(paint), width), ...ROUND };
  const [start] = points;
  return [
    path(pathData(points), {
      ...pen,
      "stroke-dasharray": dashes?.join(" "),
      ...(isBlunt && { "stroke-linecap": "butt" }),
    }),
    dot !== undefined && start && circle(start.x, start.y, dot, colors(paint)),
    arrows.map((at) => {
      const { x, y } = along(points, at);
      const transform = `translate(${x.toFixed(1)} ${y.toFixed(1)}) rotate(${headingAt(points, at).toFixed(0)})`;
      return path(ARROWHEAD, { ...pen, transform });
    }),
  ];
}

function paintBar({ box, level, paint, track }: BarMark, colors: Colors): Shapes {
  return [
    rect(box, box.height / 2, colors(track)),
    rect({ ...box, width: box.width * level }, box.height / 2, colors(paint)),
  ];
}

function paintRing({ box, width, level, paint, track }: RingMark, colors: Colors): Shapes {
  const { x, y } = centreOf(box);
  const radius = (box.width - width) / 2;
  const arc = stroke(colors(paint), width, level < 1 && `${(2 * Math.PI * radius * level).toFixed(0)} 999`);
  return [
    level < 1 && circle(x, y, radius, "none", stroke(colors(track), width)),
    circle(x, y, radius, "none", { ...arc, transform: level < 1 && `rotate(-90 ${x.toFixed(1)} ${y.toFixed(1)})` }),
  ];
}
