/** Resolves the CSS colour tokens for canvases. They are cached until the theme, contrast or font size changes. */
import { useSyncExternalStore } from "react";
import { termHue } from "../draw/term-hue.ts";
import { COLOR_TOKENS, type ColorToken } from "../styles/color-tokens.ts";

export interface Palette extends Readonly<Record<ColorToken, string>> {
  /** The colour of the nth item in a series, such as a term. Neighbours contrast with each other. */
  readonly series: (n: number) => string;
  readonly font: string;
  readonly mono: string;
  /** The root font size, in units of 16 px. */
  readonly scale: number;
}

/** Must match the breakpoint at which the sandbox's font size grows. */
const LARGE = "(min-width: 106rem) and (min-height: 56rem)";

let cached: Palette | null = null;
const listeners = new Set<() => void>();
let watching = false;

function resolve(): Palette {
  const probe = document.createElement("span");
  probe.dataset["term"] = "";
  probe.hidden = true;
  probe.style.setProperty("forced-color-adjust", "none");
  document.body.append(probe);
  const colour = (property: string): string => {
    probe.style.setProperty("color", `var(${property})`);
    return getComputedStyle(probe).color;
  };
  const tokens = Object.fromEntries(COLOR_TOKENS.map((token) => [token, colour(`--${token}`)])) as Record<
    ColorToken,
    string
  >;
  const root = getComputedStyle(document.documentElement);
  const font = root.getPropertyValue("--font").trim();
  const mono = root.getPropertyValue("--mono").trim();
  const scale = Number.parseFloat(root.fontSize) / 16;
  probe.remove();

  const known = new Map<number, string>();
  const series = (n: number): string => {
    const seen = known.get(n);
    if (seen !== undefined) return seen;
    document.body.append(probe);
    probe.style.setProperty("--term-hue", String(termHue(n)));
    const made = colour("--term-color");
    probe.remove();
    known.set(n, made);
    return made;
  };
  return { ...tokens, series, font, mono, scale };
}

function changed(): void {
  cached = null;
  for (const listener of listeners) listener();
}

function watch(): void {
  if (watching) return;
  watching = true;
  for (const query of ["(prefers-color-scheme: dark)", "(forced-colors: active)", "(prefers-contrast: more)", LARGE])
    window.matchMedia(query).addEventListener("change", changed);
  new MutationObserver(changed).observe(document.documentElement, {
    attributes: true,
    attributeFilter: ["data-theme", "data-present"],
  });
}

export function palette(): Palette {
  watch();
  cached ??= resolve();
  return cached;
}

export function onPaletteChange(listener: () => void): () => void {
  watch();
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function usePalette(): Palette {
  return useSyncExternalStore(onPaletteChange, palette);
}
