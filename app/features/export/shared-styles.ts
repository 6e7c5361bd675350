/**
 * Shrinks an SVG by moving its repeated presentation attributes into classes, and dropping unused patterns.
 * The site has thousands of posters, which
 * only browsers show. Exported images keep their attributes, because slide programs ignore style sheets.
 */

const PRESENTATION = / (fill|stroke(?:-[a-z]+)?|opacity|font-(?:size|weight)|text-anchor)="([^"]*)"/g;
const SHAPE = /<(?:rect|path|circle|text) [^>]*>/g;
const PATTERN = /<pattern id="([^"]+)".*?<\/pattern>/g;
/** Attributes that have their default value. */
const DEFAULTS = / (?:(?:x|y|rx)="0"|stroke-width="1"|font-weight="400"|text-anchor="start")/g;

function declarationsOf(shape: string): string {
  return Array.from(shape.replaceAll(DEFAULTS, "").matchAll(PRESENTATION), ([, name, value]) =>
    name === "font-size" ? `${name}:${value}px` : `${name}:${value}`,
  ).join(";");
}

export function withSharedStyles(svg: string): string {
  const all = Array.from(svg.matchAll(SHAPE), ([shape]) => declarationsOf(shape));
  const repeated = [...new Set(all.filter((rule, i) => rule !== "" && all.indexOf(rule) < i))];
  const nameOf = (i: number): string => (i < 26 ? String.fromCodePoint(97 + i) : `c${i}`);
  const shapes = svg.replaceAll(SHAPE, (whole) => {
    const [shape, i] = [whole.replaceAll(DEFAULTS, ""), repeated.indexOf(declarationsOf(whole))];
    return i < 0 ? shape : shape.replaceAll(PRESENTATION, "").replace(/\/?>$/, ` class="${nameOf(i)}"$&`);
  });
  const sheet = repeated.map((rule, i) => `.${nameOf(i)}{${rule}}`).join("");
  return shapes
    .replaceAll(PATTERN, (pattern, id: string) =>
      shapes.includes(`url(#${id})`) || sheet.includes(`url(#${id})`) ? pattern : "",
    )
    .replace("<defs>", `<defs><style>${sheet.replaceAll("#ffffff", "#fff")}</style>`);
}
