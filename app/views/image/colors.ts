/** Computes a CSS colour as the page would. Slide programs and resvg know neither variables nor `color-mix`. */
import { convertOklabToRgb, serializeHex } from "culori/fn";
import { present } from "../../../engine/index.ts";
import { termHue } from "../../shared/draw/term-hue.ts";
import tokens from "../../shared/styles/tokens.css?raw";

type Theme = "light" | "dark";
type Oklab = readonly [l: number, a: number, b: number];

/** Each token's first declaration. Later ones are for forced colours. */
const TOKENS = new Map(
  Array.from(tokens.matchAll(/--([\w-]+):\s*([^;]+)/g), ([, name, value]) => [name, value] as const).toReversed(),
);

/** An animation asks for the same few colours in every frame. */
const known = new Map<string, string>();

export function rgbOf(color: string, theme: Theme, term = 1): string {
  const hue = termHue(term);
  const key = `${theme} ${hue} ${color}`;
  let rgb = known.get(key);
  if (rgb === undefined) {
    const [l, a, b] = oklabOf(substituted(color, hue), theme);
    rgb = serializeHex(convertOklabToRgb({ l, a, b }));
    known.set(key, rgb);
  }
  return rgb;
}

function substituted(css: string, hue: number): string {
  return css.replaceAll(/var\(--([\w-]+)(?:, ([^)]+))?\)/g, (_, name: string, fallback: string | undefined) =>
    name === "term-hue" ? String(hue) : substituted(present(TOKENS.get(name) ?? fallback, `the token --${name}`), hue),
  );
}

function oklabOf(css: string, theme: Theme): Oklab {
  const open = css.indexOf("(");
  const [first = "", second = "", third = ""] = argumentsOf(css.slice(open + 1, -1));
  const name = css.slice(0, open);
  if (name === "light-dark") return oklabOf(theme === "light" ? first : second, theme);
  if (name === "color-mix") {
    const end = second.lastIndexOf(" ");
    const share = Number.parseFloat(second.slice(end)) / 100;
    const own = oklabOf(second.slice(0, end), theme);
    const base = oklabOf(third, theme);
    const mixed = (axis: 0 | 1 | 2): number => share * own[axis] + (1 - share) * base[axis];
    return [mixed(0), mixed(1), mixed(2)];
  }
  const [percent = 0, chroma = 0, degrees = 0] = first.split(" ").map((part) => Number.parseFloat(part));
  const angle = (degrees * Math.PI) / 180;
  return [percent / 100, chroma * Math.cos(angle), chroma * Math.sin(angle)];
}

/** Splits at the commas that are outside parentheses. */
function argumentsOf(list: string): string[] {
  const found = [""];
  let depth = 0;
  for (const sign of list) {
    depth += Number(sign === "(") - Number(sign === ")");
    if (sign === "," && depth === 0) found.push("");
    else found[found.length - 1] += sign;
  }
  return found.map((one) => one.trim());
}
