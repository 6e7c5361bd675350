import { pickLang } from "../../i18n/lang.ts";
import { speak } from "../../views/story/strings.ts";
import { setTheme } from "../../shared/ui/theme.ts";
import type { EmbedOptions } from "./options.ts";

export function applyLooks({ theme = "auto", lang, size }: EmbedOptions): void {
  const html = document.documentElement;
  const spoken = pickLang([lang, ...navigator.languages]);
  html.lang = spoken;
  html.dataset["view"] = size === "talk" ? "talk" : "frame";
  setTheme(theme, { remember: false });
  speak(spoken);
}

export function shownTheme(): "light" | "dark" {
  const { theme } = document.documentElement.dataset;
  return (theme === undefined ? matchMedia("(prefers-color-scheme: dark)").matches : theme === "dark")
    ? "dark"
    : "light";
}

/** On the site that this file stands in. In another page's text it stands in none. */
export function pageUrl(path: string): string {
  try {
    return new URL(`./${path}`, location.href).href;
  } catch {
    return path;
  }
}
