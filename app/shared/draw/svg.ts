/** Writes SVG as text, using only shapes and attributes that browsers, slide programs and resvg all render alike. */

export interface Rect {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export type Attributes = Readonly<Record<string, string | number | false | undefined>>;
/** Markup. Text must go through `escapeXml`. */
export type Shapes = string | false | undefined | null | readonly Shapes[];

/** Labels can contain user input, and XML cannot represent control characters or lone surrogates. */
export function escapeXml(text: string): string {
  return text
    .replaceAll(/[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu, " ")
    .replaceAll(/[<>&"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
}

export const round1 = (value: number): number => Math.round(value * 10) / 10;

export function toMarkup(shapes: Shapes): string {
  return typeof shapes === "string" ? shapes : shapes ? shapes.map(toMarkup).join("") : "";
}

export function tag(name: string, attributes: Attributes, ...inside: readonly Shapes[]): string {
  const written = Object.entries(attributes).map(([key, value]) =>
    value === undefined || value === false
      ? ""
      : ` ${key}="${typeof value === "number" ? round1(value) : escapeXml(value)}"`,
  );
  return `<${name}${written.join("")}${inside.length === 0 ? "/>" : `>${toMarkup(inside)}</${name}>`}`;
}

export function stroke(color: string, width = 1.5, dashes?: string | false): Attributes {
  return { stroke: color, "stroke-width": width, "stroke-dasharray": dashes };
}

export function rect({ x, y, width, height }: Rect, rx: number, fill: string, more: Attributes = {}): string {
  return tag("rect", { x, y, width: Math.max(0, width), height: Math.max(0, height), rx, fill, ...more });
}

export function circle(cx: number, cy: number, r: number, fill: string, more: Attributes = {}): string {
  return tag("circle", { cx, cy, r, fill, ...more });
}

export function path(d: string, more: Attributes): string {
  return tag("path", {
    d: d.replaceAll(/-?(?<!\d)\d+\.\d+(?:e-\d+)?/g, (long) => String(round1(Number(long)))),
    fill: "none",
    ...more,
  });
}

export function cross(x: number, y: number, r: number, color: string): string {
  return path(`M${x - r} ${y - r}L${x + r} ${y + r}M${x + r} ${y - r}L${x - r} ${y + r}`, stroke(color, 2));
}

/** The Content-Security-Policy allows `data:` images, but not `blob:`. */
export const dataUrlOf = (svg: string): string => `data:image/svg+xml,${encodeURIComponent(svg)}`;
