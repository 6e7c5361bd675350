import { type Attributes, type Rect, escapeXml, round1, tag } from "../../../shared/draw/svg.ts";
import { BASELINE, type Paint, type Renderer } from "./renderer.ts";

function styleOf({ fill = "none", stroke, width, dash, alpha }: Paint): Attributes {
  return { fill, stroke, "stroke-width": width, "stroke-dasharray": dash?.join(" "), opacity: alpha };
}

interface Document extends Pick<Rect, "width" | "height"> {
  readonly title: string;
  readonly family: string;
  readonly measure: Renderer["measure"];
}

export function svgOf({ width, height, title, family, measure }: Document, draw: (gfx: Renderer) => void): string {
  const parts = [tag("title", {}, escapeXml(title))];
  const add = (...written: Parameters<typeof tag>): void => void parts.push(tag(...written));
  draw({
    measure,
    line: (points, paint) => add("polyline", { points: points.flat().map(round1).join(" "), ...styleOf(paint) }),
    box: (box, paint, rx) => add("rect", { ...box, rx, ...styleOf(paint) }),
    boxes: (boxes, paint) =>
      add(
        "g",
        styleOf(paint),
        boxes.map((box) => tag("rect", { ...box })),
      ),
    shape: (d, at, scale, paint) =>
      add("path", { d, transform: `translate(${at.map(round1).join(" ")}) scale(${scale})`, ...styleOf(paint) }),
    text(text, [x, y], { fill, size, bold, centred }) {
      const type = {
        "font-size": size,
        "font-weight": bold ? 600 : undefined,
        "text-anchor": centred ? "middle" : undefined,
      };
      add("text", { x, y: y + BASELINE * size, fill, ...type }, escapeXml(text));
    },
    clipped(box, inside) {
      const id = `clip${parts.length}`;
      add("clipPath", { id }, tag("rect", { ...box }));
      parts.push(`<g clip-path="url(#${id})">`);
      inside();
      parts.push("</g>");
    },
  });
  const frame = { xmlns: "http://www.w3.org/2000/svg", width, height, viewBox: `0 0 ${width} ${height}`, role: "img" };
  return tag("svg", { ...frame, "font-family": family, "stroke-linejoin": "round" }, parts);
}
