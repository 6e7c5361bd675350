/**
 * Finds layout defects by measuring the rendered text. It runs in the browser: `check.ts` sends the source of every
 * export to the page, so this file has no imports and exports all of its values.
 */

interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** One rendered line of a text node. */
interface Line {
  readonly node: Node;
  readonly element: Element;
  readonly text: string;
  readonly box: Box;
}

interface Clip {
  /** The area that is visible now. */
  readonly port: Box;
  /** The area that scrolling can reveal. */
  readonly reach: Box;
  readonly hasEllipsis: boolean;
  readonly content: string;
}

/** Glyphs may share this many pixels with something else, so a thin line may cross a label. */
export const TOLERANCE = 2.5;
/** Glyphs may lose this many pixels, because their measured bounds are rounded outwards. */
export const CUT_MAX = 1.5;
export const POPUPS =
  "dialog[open], [role=dialog], [role=menu], [role=listbox], [role=tooltip], :popover-open, [data-menu][open] > div";

/** @returns one sentence for each defect */
export function findDefects(): string[] {
  const popups = [...document.querySelectorAll(POPUPS)].filter((popup) => popup.checkVisibility());
  const root = popups.at(-1) ?? document.body;
  // Hit testing reveals the paint order, but it skips elements that ignore the pointer.
  const sheet = new CSSStyleSheet();
  sheet.replaceSync("* { pointer-events: auto !important; scroll-behavior: auto !important }");
  document.adoptedStyleSheets.push(sheet);
  const defects = [...popups.flatMap(offScreen), ...atEachScrollPosition(root, () => textDefects(root))];
  document.adoptedStyleSheets.pop();
  return [...new Set(defects)];
}

export function offScreen(popup: Element): string[] {
  const box = popup.getBoundingClientRect();
  const name = popup.getAttribute("aria-label") ?? popup.textContent;
  return isCut(box, intersection(box, windowBox())) ? [`off screen: ${quote(name)}`] : [];
}

/** Pages through the large scrollable regions, because hit testing only works inside the window. */
export function atEachScrollPosition(root: Element, measure: () => string[]): string[] {
  const found = measure();
  for (const region of [document.documentElement, root, ...root.querySelectorAll("*")]) {
    const { scrollTop, scrollHeight, clientHeight } = region;
    if (clientHeight < innerHeight / 2 || scrollHeight <= clientHeight + TOLERANCE) continue;
    if (region !== document.documentElement && !scrolls(getComputedStyle(region).overflowY)) continue;
    for (let top = 0; top < scrollHeight - clientHeight * 0.2; top += clientHeight * 0.8) {
      region.scrollTop = top;
      if (region.scrollTop !== scrollTop) found.push(...measure());
    }
    region.scrollTop = scrollTop;
  }
  return found;
}

export function textDefects(root: Element): string[] {
  const defects: string[] = [];
  const shown: Line[] = [];
  for (const line of linesIn(root)) {
    const { box, isClipped } = visiblePart(line);
    if (isClipped) defects.push(`clipped: ${quote(line.text)}`);
    if (hasArea(box)) shown.push({ ...line, box });
  }
  const opaque = [...root.querySelectorAll("*")]
    .filter(isOpaque)
    .map((element) => ({ element, box: element.getBoundingClientRect() }));
  for (const [i, line] of shown.entries()) {
    const meets = (other: Pick<Line, "element" | "box">): boolean =>
      hasArea(intersection(line.box, other.box)) && layerOf(line.element) === layerOf(other.element);
    for (const other of shown.slice(i + 1))
      if (other.node !== line.node && meets(other))
        defects.push(`overlap: ${quote(line.text)} and ${quote(other.text)}`);
    const cover = opaque.find((other) => !other.element.contains(line.element) && meets(other) && covers(other, line));
    if (cover !== undefined) defects.push(`covered: ${quote(line.text)} by ${describe(cover.element)}`);
  }
  return defects;
}

/** Each box is trimmed from the font's height to that of the glyphs, so tightly set lines do not overlap. */
export function linesIn(root: Element): Line[] {
  const lines: Line[] = [];
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const canvas = new OffscreenCanvas(1, 1).getContext("2d") as OffscreenCanvasRenderingContext2D;
  const range = document.createRange();
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    const [element, data] = [node.parentElement, node.textContent ?? ""];
    const text = data.trim();
    if (element === null || text === "" || !isPainted(element)) continue;
    const style = getComputedStyle(element);
    if (alphaOf(element instanceof SVGElement ? style.fill : style.color) === 0) continue;
    canvas.font = `${style.fontStyle} ${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
    const metrics = canvas.measureText(text);
    range.setStart(node, data.indexOf(text));
    range.setEnd(node, data.indexOf(text) + text.length);
    for (const { left, top, right, bottom, height } of range.getClientRects()) {
      const scale = height / (metrics.fontBoundingBoxAscent + metrics.fontBoundingBoxDescent);
      const above = scale * (metrics.fontBoundingBoxAscent - metrics.actualBoundingBoxAscent);
      const below = scale * (metrics.fontBoundingBoxDescent - metrics.actualBoundingBoxDescent);
      const box = { left, right, top: top + above, bottom: bottom - below };
      if (hasArea(box)) lines.push({ node, element, text, box });
    }
  }
  return lines;
}

/** Applies each clipping ancestor. Text is not clipped if scrolling reveals it, or a title completes its ellipsis. */
export function visiblePart({ element, text, box: whole }: Line): { box: Box; isClipped: boolean } {
  const hasTitle = element.closest("[title]")?.getAttribute("title")?.includes(text) === true;
  // A skip link waits above the page until it has the focus.
  if (whole.bottom < -scrollY && element.matches("a, button") && getComputedStyle(element).position === "absolute")
    return { box: intersection(whole, windowBox()), isClipped: false };
  let [box, isClipped] = [whole, false];
  for (const { port, reach, hasEllipsis, content } of clipsOf(element)) {
    // Text for screen readers is hidden in a box of one pixel.
    if (port.right - port.left <= 1 && port.bottom - port.top <= 1) return { box: port, isClipped: false };
    const reachable = intersection(box, reach);
    // A box that is too small for its label may leave the label out entirely.
    const isLeftOut = !hasArea(reachable) && content === text;
    const isAbridged = hasEllipsis && hasTitle && !isCut(box, { ...reachable, left: box.left, right: box.right });
    isClipped ||= isCut(box, reachable) && !isAbridged && !isLeftOut;
    box = intersection(box, port);
    if (!hasArea(box)) break;
  }
  return { box, isClipped };
}

/** The boxes that clip an element, from the innermost to the window. */
export function clipsOf(element: Element): Clip[] {
  const clips: Clip[] = [];
  let position = "static";
  for (const ancestor of ancestorsOf(element).slice(0, -2)) {
    const style = getComputedStyle(ancestor);
    const containsFixed = [style.transform, style.translate, style.filter].some((value) => value !== "none");
    const isEscaped = position === "fixed" || (position === "absolute" && style.position === "static");
    if (style.display === "contents" || (isEscaped && !containsFixed)) continue;
    ({ position } = style);
    if (style.overflow === "visible" || (style.display === "inline" && !(ancestor instanceof SVGSVGElement))) continue;
    const outer = ancestor.getBoundingClientRect();
    const [left, top] = [outer.left + ancestor.clientLeft, outer.top + ancestor.clientTop];
    const [right, bottom] = [outer.right - ancestor.clientLeft, outer.bottom - ancestor.clientTop];
    const port = {
      ...(style.overflowX === "visible" ? { left: -Infinity, right: Infinity } : { left, right }),
      ...(style.overflowY === "visible" ? { top: -Infinity, bottom: Infinity } : { top, bottom }),
    };
    // A reversed column scrolls upwards from its end.
    const isReversed = style.flexDirection === "column-reverse";
    const reach = {
      ...port,
      ...(scrolls(style.overflowX) && { left: left - ancestor.scrollLeft, right: Infinity }),
      ...(scrolls(style.overflowY) && { top: isReversed ? -Infinity : top - ancestor.scrollTop, bottom: Infinity }),
    };
    const hasEllipsis = style.textOverflow === "ellipsis";
    clips.push({ port, reach, hasEllipsis, content: ancestor.textContent.trim() });
  }
  const port = windowBox();
  const reach = position === "fixed" ? port : { ...port, top: -scrollY, bottom: Infinity };
  return [...clips, { port, reach, hasEllipsis: false, content: "" }];
}

/** Samples the shared area, because a round or slanted shape does not fill its bounding box. */
export function covers(cover: Pick<Line, "element" | "box">, line: Line): boolean {
  const { left, top, right, bottom } = intersection(cover.box, line.box);
  const samples = (from: number, to: number) => [from + TOLERANCE, (from + to) / 2, to - TOLERANCE];
  return samples(left, right).some((x) =>
    samples(top, bottom).some((y) => {
      const stack = document.elementsFromPoint(x, y);
      return stack.includes(cover.element) && stack.indexOf(cover.element) < stack.indexOf(line.element);
    }),
  );
}

/** Drawers, pinned bars and travelling tokens are meant to lie over the page, so text is only compared within its own layer. */
export function layerOf(element: Element): Element | undefined {
  return ancestorsOf(element).find(
    (ancestor) => ancestor.matches("[data-token]") || ["fixed", "sticky"].includes(getComputedStyle(ancestor).position),
  );
}

export function isOpaque(element: Element): boolean {
  const style = getComputedStyle(element);
  const isShape = element.matches("circle, ellipse, rect, path, polygon");
  const alpha = isShape ? alphaOf(style.fill) * Number(style.fillOpacity) : alphaOf(style.backgroundColor);
  return alpha * Number(style.opacity) > 0.9 && isPainted(element);
}

export function isPainted(element: Element): boolean {
  const boxed = ancestorsOf(element).find((ancestor) => getComputedStyle(ancestor).display !== "contents");
  const isFolded = element.matches("details:not([open])");
  return !isFolded && boxed?.checkVisibility({ opacityProperty: true, visibilityProperty: true }) === true;
}

/** @param color a computed colour, such as `rgba(0, 0, 0, 0.5)` or `oklab(0 0 0 / 0.5)` */
export function alphaOf(color: string): number {
  return color === "none" ? 0 : Number(/(?:^rgba\(.*,|\/) ([\d.]+)\)$/.exec(color)?.[1] ?? 1);
}

/** The element, followed by its ancestors up to `body` and `html`. */
export function ancestorsOf(element: Element): Element[] {
  return element.parentElement === null ? [element] : [element, ...ancestorsOf(element.parentElement)];
}

export function scrolls(overflow: string): boolean {
  return overflow === "auto" || overflow === "scroll";
}

export function windowBox(): Box {
  return { left: 0, top: 0, right: innerWidth, bottom: innerHeight };
}

export function intersection(a: Box, b: Box): Box {
  return {
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  };
}

export function hasArea({ left, top, right, bottom }: Box): boolean {
  return right - left > TOLERANCE && bottom - top > TOLERANCE;
}

export function isCut(whole: Box, part: Box): boolean {
  return (["left", "top", "right", "bottom"] as const).some((side) => Math.abs(whole[side] - part[side]) > CUT_MAX);
}

export function describe(element: Element): string {
  const text = ancestorsOf(element).find(({ textContent }) => textContent.trim() !== "")?.textContent ?? "";
  return `<${element.localName}> in ${quote(text)}`;
}

export function quote(text: string): string {
  return `“${text.trim().replaceAll(/\s+/g, " ").slice(0, 40)}”`;
}
