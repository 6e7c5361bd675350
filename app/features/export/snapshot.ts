/**
 * Any part of the page as it is shown, as SVG around a copy of its HTML. Browsers draw that; slide programs do not.
 *
 * The whole document is copied, and the picture is a window on it: what a part looks like depends on all around it.
 */
import { type Box, escaped, tag } from "../../shared/draw/svg.ts";
import { addressOf } from "./canvas.ts";

export function snapshotOf({ x, y, width, height }: Box, theme: "light" | "dark"): string {
  const size = { width: Math.ceil(width), height: Math.ceil(height) };
  // A picture within the picture, so that queries of the width get the window's.
  const page = { width: innerWidth, height: Math.max(innerHeight, Math.ceil(y + scrollY + height)) };
  const rules = ownRules();
  const copy = new XMLSerializer().serializeToString(copyOf(document.body, rules));
  const root = Object.fromEntries([...document.documentElement.attributes].map(({ name, value }) => [name, value]));
  const whole = tag(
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
      escaped(`${rules.map(({ cssText }) => cssText).join(" ")} *, ::before, ::after { animation: none !important }`),
    ),
    tag("foreignObject", page, copy.replaceAll(/[^\P{Cc}\n\t]|[\p{Cs}\uFFFE\uFFFF]/gu, " ")),
  );
  return tag(
    "svg",
    { xmlns: SVG, ...size },
    tag("image", { x: -x - scrollX, y: -y - scrollY, ...page, href: addressOf(whole) }),
  );
}

const SVG = "http://www.w3.org/2000/svg";

/** A sheet that an extension has added may not be read. */
function ownRules(): CSSRule[] {
  const own = [...document.styleSheets].filter(({ href }) => href?.startsWith(location.origin) ?? true);
  return own.flatMap(({ cssRules }) => [...cssRules]);
}

function copyOf(body: HTMLElement, rules: readonly CSSRule[]): Element {
  const unwritten = rules.flatMap(unwrittenIn);
  const copy = body.cloneNode(true) as HTMLElement;
  const twins = [copy, ...copy.querySelectorAll<HTMLElement>("*")];
  for (const [i, shown] of [body, ...body.querySelectorAll("*")].entries()) {
    const twin = twins[i] as HTMLElement;
    if (shown.matches("script, noscript, dialog")) twin.remove();
    else carryState(shown, twin);
    for (const { selector, names } of unwritten)
      if (shown.matches(selector))
        for (const name of names) twin.style.setProperty(name, getComputedStyle(shown).getPropertyValue(name));
  }
  return copy;
}

/** A shorthand with a variable in it cannot be written out again once a part of it is overruled. */
function unwrittenIn(rule: CSSRule): { selector: string; names: string[] }[] {
  if (!(rule instanceof CSSStyleRule))
    return rule instanceof CSSGroupingRule ? [...rule.cssRules].flatMap(unwrittenIn) : [];
  const names = rule.style.cssText.match(/[\w-]+(?=: ;)/g);
  return names === null ? [] : [{ selector: rule.selectorText, names }];
}

/** What the markup does not say: pixels, choices, how far it is scrolled. */
function carryState(shown: Element, twin: HTMLElement): void {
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
