import { setLang } from "../../i18n/store.ts";
import { setTheme } from "../../shared/ui/theme.ts";
import type { EmbedOptions } from "./options.ts";

export function applyAppearance({ theme = "auto", lang, size }: EmbedOptions): void {
  document.documentElement.dataset["view"] = size === "talk" ? "talk" : "frame";
  document.documentElement.toggleAttribute("data-own-window", window.parent === window);
  setTheme(theme);
  setLang(lang);
}

/** False in a kit or a standalone file, which has no full page to link to. */
export function hasSite(): boolean {
  return !("copy" in document.documentElement.dataset);
}

/**
 * Resolves a path on the site that serves this file. Without a site, a fragment refers to this file. A `srcdoc` frame
 * has no URL to resolve against.
 */
export function pageUrl(path: string): string {
  try {
    return new URL(hasSite() ? `./${path}` : path, location.href).href;
  } catch {
    return path;
  }
}
