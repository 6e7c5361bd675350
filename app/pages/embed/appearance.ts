import { setLang } from "../../i18n/store.ts";
import { setTheme } from "../../shared/ui/theme.ts";
import type { EmbedOptions } from "./options.ts";

export function applyAppearance({ theme = "auto", lang, size }: EmbedOptions): void {
  document.documentElement.dataset["view"] = size === "talk" ? "talk" : "frame";
  setTheme(theme);
  setLang(lang);
}

/** Resolves a path on the site that serves this file. In a `srcdoc` frame there is no such site. */
export function pageUrl(path: string): string {
  try {
    return new URL(`./${path}`, location.href).href;
  } catch {
    return path;
  }
}
