import { BASELINE, type Box, type Paint, type Pen } from "./pen.ts";

type Attributes = Readonly<Record<string, string | number | undefined>>;

const short = (value: number): number => Math.round(value * 100) / 100;

/** Labels hold what a reader typed. XML has no way to write a control character or half a pair. */
function escaped(text: string): string {
  return text
    .replaceAll(/[\p{Cc}\p{Cs}\ufffe\uffff]/gu, " ")
    .replaceAll(/[&<>"]/gu, (mark) => `&#${mark.codePointAt(0)};`);
}

function element(name: string, attributes: Attributes, content = ""): string {
  const written = Object.entries(attributes).flatMap(([key, value]) =>
    value === undefined ? [] : ` ${key}="${typeof value === "number" ? short(value) : escaped(value)}"`,
  );
  return `<${name}${written.join("")}${content === "" ? "/>" : `>${content}</${name}>`}\n`;
}

function painted({ fill = "none", stroke, width, dash, alpha }: Paint): Attributes {
  return { fill, stroke, "stroke-width": width, "stroke-dasharray": dash?.join(" "), opacity: alpha };
}

interface Document extends Pick<Box, "width" | "height"> {
  readonly title: string;
  readonly family: string;
  readonly measure: Pen["measure"];
}

export function svgOf({ width, height, title, family, measure }: Document, draw: (pen: Pen) => void): string {
  const parts = [element("title", {}, escaped(title))];
  const add = (...written: Parameters<typeof element>): void => void parts.push(element(...written));
  draw({
    measure,
    line: (points, paint) => add("polyline", { points: points.flat().map(short).join(" "), ...painted(paint) }),
    box: (box, paint, rx) => add("rect", { ...box, rx, ...painted(paint) }),
    boxes: (boxes, paint) => add("g", painted(paint), boxes.map((box) => element("rect", { ...box })).join("")),
    shape: (d, at, scale, paint) =>
      add("path", { d, transform: `translate(${at.map(short).join(" ")}) scale(${scale})`, ...painted(paint) }),
    text(text, [x, y], { fill, size, bold, centred }) {
      const type = {
        "font-size": size,
        "font-weight": bold ? 600 : undefined,
        "text-anchor": centred ? "middle" : undefined,
      };
      add("text", { x, y: y + BASELINE * size, fill, ...type }, escaped(text));
    },
    clipped(box, inside) {
      const id = `clip${parts.length}`;
      add("clipPath", { id }, element("rect", { ...box }));
      parts.push(`<g clip-path="url(#${id})">`);
      inside();
      parts.push("</g>");
    },
  });
  const frame = { xmlns: "http://www.w3.org/2000/svg", width, height, viewBox: `0 0 ${width} ${height}`, role: "img" };
  return element("svg", { ...frame, "font-family": family, "stroke-linejoin": "round" }, parts.join(""));
}
