/**
 * Takes a screenshot of part of the page, as SVG around a copy of the HTML. Browsers render this, but slide programs do
 * not. The whole document is copied and then cropped, because an element's appearance depends on its surroundings.
 */
import { dataUrlOf, type Rect, escapeXml, tag } from "../../shared/draw/svg.ts";
import { pngOf, rasterize, withFont } from "./canvas.ts";
import { cropOf } from "./crop.ts";

/**
 * @param area in the window's coordinates
 * @param loadFont gives Inter as a `data:` URL
 */
export async function snapshotOf(
  area: Rect,
  theme: "light" | "dark",
  as: "svg" | "png",
  loadFont: () => Promise<string>,
): Promise<Blob> {
  const { crop, page } = cropOf(area, window);
  const whole = pageAsSvg(page, theme);
  // Firefox draws nothing on a canvas for a nested image of the page, so the canvas does the cropping.
  if (as === "png") return await pngOf(await rasterize(withFont(whole, await loadFont()), undefined, crop));
  // The copy is a nested image, so that media queries see the window's width.
  const image = tag("image", { x: -crop.x, y: -crop.y, ...page, href: dataUrlOf(whole) });
  const svg = tag("svg", { xmlns: SVG, width: crop.width, height: crop.height }, image);
  return new Blob([svg], { type: "image/svg+xml" });
}

function pageAsSvg(page: Pick<Rect, "width" | "height">, theme: "light" | "dark"): string {
  const rules = readableRules();
  const copy = new XMLSerializer().serializeToString(copyOf(document.body, rules));
  const root = Object.fromEntries([...document.documentElement.attributes].map(({ name, value }) => [name, value]));
  return tag(
    "svg",
    {
      ...root,
      xmlns: SVG,
      ...page,
      "data-theme": theme,
      style: `font-size: ${getComputedStyle(document.documentElement).fontSize}`,
    },
    tag(
      "style",
      {},
      escapeXml(
        `${rules.map(({ cssText }) => cssText).join(" ")} *, ::before, ::after { animation: none !important } ${NO_SCROLLBARS}`,
      ),
    ),
    tag("foreignObject", page, copy.replaceAll(/[^\P{Cc}\n\t]|[\p{Cs}\uFFFE\uFFFF]/gu, " ")),
  );
}

/** An image draws scrollbars that take up room, even where the page has none, and they would cut the content off. */
const NO_SCROLLBARS = "* { scrollbar-width: none !important }";
const SVG = "http://www.w3.org/2000/svg";

/** Style sheets added by browser extensions may not be readable. */
function readableRules(): CSSRule[] {
  const own = [...document.styleSheets].filter(({ href }) => href?.startsWith(location.origin) ?? true);
  return own.flatMap(({ cssRules }) => [...cssRules]);
}

function copyOf(body: HTMLElement, rules: readonly CSSRule[]): Element {
  const unwritten = rules.flatMap(unserializedProperties);
  const copy = body.cloneNode(true) as HTMLElement;
  const twins = [copy, ...copy.querySelectorAll<HTMLElement>("*")];
  for (const [i, shown] of [body, ...body.querySelectorAll("*")].entries()) {
    const twin = twins[i] as HTMLElement;
    if (shown.matches("script, noscript, dialog")) twin.remove();
    else copyLiveState(shown, twin);
    for (const { selector, names } of unwritten)
      if (shown.matches(selector))
        for (const name of names) twin.style.setProperty(name, getComputedStyle(shown).getPropertyValue(name));
  }
  return copy;
}

/** Finds properties that `cssText` loses: a shorthand that uses a variable, once part of it is overridden. */
function unserializedProperties(rule: CSSRule): { selector: string; names: string[] }[] {
  if (!(rule instanceof CSSStyleRule))
    return rule instanceof CSSGroupingRule ? [...rule.cssRules].flatMap(unserializedProperties) : [];
  const names = rule.style.cssText.match(/[\w-]+(?=: ;)/g);
  return names === null ? [] : [{ selector: rule.selectorText, names }];
}

/** Copies the state that markup does not hold: canvas pixels, form values and scroll positions. */
function copyLiveState(shown: Element, twin: HTMLElement): void {
  if (shown instanceof HTMLCanvasElement) {
    const [width, height] = [`${shown.clientWidth}px`, `${shown.clientHeight}px`];
    const display = getComputedStyle(shown).display.replace(/^inline$/, "inline-block");
    Object.assign(twin.style, { display, width, height, background: `url(${shown.toDataURL()}) 0 0 / 100% 100%` });
    twin.replaceChildren();
  }
  if (shown instanceof HTMLOptionElement) twin.toggleAttribute("selected", shown.selected);
  if (shown instanceof HTMLInputElement) twin.toggleAttribute("checked", shown.checked);
  const { scrollLeft = 0, scrollTop = 0 } = (shown !== document.body && shown.parentElement) || {};
  if (scrollLeft + scrollTop > 0) twin.style.translate = `${-scrollLeft}px ${-scrollTop}px`;
}
