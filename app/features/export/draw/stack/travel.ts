/** The links, the trail and the tokens, for exported images. */
import { circle, type Shapes, stroke, tag } from "../../../../shared/draw/svg.ts";
import { clamp, lengthOf, type Point } from "../../../../views/stage/stack/picture/geometry.ts";
import type { LinkFace } from "../../../../views/stage/stack/picture/link-faces.ts";
import type { Scene } from "../../../../views/stage/stack/picture/scene.ts";
import { placeOf, tokenFaces } from "../../../../views/stage/stack/picture/token-faces.ts";
import type { Trail } from "../../../../views/stage/stack/picture/trail-model.ts";
import type { DrawStyle } from "../style.ts";
import { text } from "../text.ts";
import { arrowhead, glyph, line, pill, pillWidth } from "../parts.ts";

export function drawLinks(style: DrawStyle, { links, wires, layout }: Scene): Shapes {
  const pens: Record<LinkFace["look"], readonly [color: string, width: number, dashes?: string]> = {
    idle: [style.line, 2],
    wire: [style["line-strong"], 2],
    leads: [style.leading, 2],
    asks: [style["asking-wash"], 3],
    votes: [style.asking, 4],
    down: [style["line-strong"], 2, "2 6"],
    cut: [style.danger, 2, "6 6"],
    "one-way": [style.danger, 2, "6 6"],
  };
  return [...links, ...wires].map(({ path, look }) => [
    line(path, ...pens[look]),
    look === "votes" && arrowhead(path, lengthOf(path) - layout.radius - 5, style.asking, 4),
  ]);
}

export function drawBreaks(style: DrawStyle, { links, wires }: Scene): Shapes {
  const cut = [...links, ...wires].filter(({ look }) => look === "cut" || look === "one-way");
  return cut.map(({ breakAt }) => [
    circle(breakAt.x, breakAt.y, 10, style.danger),
    glyph("gap", breakAt, 13, style.raised),
  ]);
}

export function drawTrail(style: DrawStyle, trail: Trail | null): Shapes {
  return trail?.lines.map(({ path, arrows, strength }) => {
    const color = strength === "failed" ? style.danger : style.cause;
    return tag(
      "g",
      { opacity: strength === "past" && 0.6, "data-trail": "" },
      line(path, color, 3.5),
      arrows.map((at) => arrowhead(path, at, color, 3.5)),
    );
  });
}

export function drawNumber(style: DrawStyle, n: number, { x, y }: Point, color: string): Shapes {
  return [
    circle(x, y, 11, color, stroke(style.paper, 2)),
    text(String(n), x, y, { size: 13, bold: true, anchor: "middle", fill: style.raised }),
  ];
}

export function drawTokens(style: DrawStyle, scene: Scene): Shapes {
  return tokenFaces(scene).map((token) => {
    const { kind, look, glyph: sign } = token;
    const hue = {
      cause: style.cause,
      expiry: style.danger,
      vote: style.asking,
      "pre-vote": style.asking,
      refusal: style["ink-2"],
    }[look];
    const isHollow = look === "pre-vote" || look === "refusal";
    const colors = isHollow
      ? { fill: style.raised, ink: hue, edge: hue }
      : { fill: hue, ink: style.raised, edge: style.paper };
    const half = pillWidth(token.text, { sign, size: 15 }) / 2;
    const { x, y } = placeOf(token, scene.clock);
    const point = { x: clamp(x, half, scene.layout.width - half), y };
    return tag("g", { "data-token": kind }, pill(token.text, point, { ...colors, sign, size: 15 }));
  });
}
