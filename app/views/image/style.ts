/** The language and colours of an exported image. The colours are the page's CSS tokens, converted to RGB. */
import type { Localized } from "../../../engine/api/replay.ts";
import type { Lang } from "../../i18n/lang.ts";
import { localize, oneLine } from "../../i18n/messages.ts";
import { STORY_MESSAGES } from "../stage/words/messages.ts";
import type { StoryStrings } from "../stage/words/strings.ts";
import { COLOR_TOKENS, type ColorToken } from "../../shared/styles/color-tokens.ts";
import { escapeXml, path, rect, type Shapes, stroke, tag } from "../../shared/draw/svg.ts";
import { rgbOf } from "./colors.ts";

export interface Appearance {
  readonly lang: Lang;
  readonly theme: "light" | "dark";
}

export interface DrawStyle extends Readonly<Record<ColorToken, string>> {
  readonly lang: Lang;
  readonly strings: StoryStrings;
  /** Picks this language's text, without line breaks. */
  readonly of: (both: Localized) => string;
  readonly term: (term: number, shade?: "color" | "wash" | "ink") => string;
  /** Converts a colour that is written in CSS. `term` gives `--term-ink` and its like their hue. */
  readonly rgbOf: (color: string, term?: number) => string;
}

/** The fill for a false belief, such as a client that wrongly thinks it holds the lock. */
export const HATCHING = "url(#hatching)";

export function drawStyleOf({ lang, theme }: Appearance): DrawStyle {
  const colors = Object.fromEntries(COLOR_TOKENS.map((name) => [name, rgbOf(`var(--${name})`, theme)]));
  return {
    ...(colors as Record<ColorToken, string>),
    lang,
    strings: STORY_MESSAGES[lang],
    of: (text) => oneLine(localize(text, lang)),
    term: (term, shade = "color") => rgbOf(`var(--term-${shade})`, theme, term),
    rgbOf: (color, term) => rgbOf(color, theme, term),
  };
}

/** resvg does not know `system-ui`, misreads quoted names, and falls back to any font that has a missing glyph. */
const FONT_FAMILIES: Readonly<Record<Lang, string>> = {
  en: "Inter, system-ui, Segoe UI, Helvetica Neue, Roboto, Noto Sans, DejaVu Sans, Liberation Sans, sans-serif",
  "zh-CN":
    "Inter, system-ui, PingFang SC, Hiragino Sans GB, Microsoft YaHei, Noto Sans CJK SC, DejaVu Sans, sans-serif",
};

/** The definition that `HATCHING` refers to. */
export function hatchingOf(style: DrawStyle): string {
  const tile = { x: 0, y: 0, width: 8, height: 8 };
  const hatching = tag(
    "pattern",
    { id: "hatching", ...tile, patternUnits: "userSpaceOnUse", patternTransform: "rotate(45)" },
    rect(tile, 0, style["danger-wash"]),
    path("M4 0v8", { ...stroke(style.danger, 1), opacity: 0.2 }),
  );
  return tag("defs", {}, hatching);
}

export function svgDocument(style: DrawStyle, width: number, height: number, title: string, shapes: Shapes): string {
  const size = { width, height, viewBox: `0 0 ${width} ${height}` };
  return tag(
    "svg",
    {
      xmlns: "http://www.w3.org/2000/svg",
      ...size,
      role: "img",
      "xml:lang": style.lang,
      "font-family": FONT_FAMILIES[style.lang],
    },
    tag("title", {}, escapeXml(title)),
    hatchingOf(style),
    rect({ x: 0, y: 0, width, height }, 0, style.paper),
    shapes,
  );
}
