/** The colour theme: the system's, or the user's choice, which is remembered where storage is allowed. */
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import { queryParam, setQuery } from "../url/location.ts";
import { useMedia } from "./use-media.ts";

export type Theme = "auto" | "light" | "dark";
export type ResolvedTheme = Exclude<Theme, "auto">;
export const THEMES: readonly Theme[] = ["auto", "light", "dark"];
const PREFERS_DARK = "(prefers-color-scheme: dark)";

const STORAGE_KEY = "lockstep.theme";
const store = createStore<Theme | null>(() => null);

/** The first call applies the theme from the URL or from storage, so make it before the first render. */
export function currentTheme(): Theme {
  return store.getState() ?? setTheme(asTheme(queryParam("theme")) ?? remembered() ?? "auto");
}

export function setTheme(theme: Theme): Theme {
  if (theme === "auto") delete document.documentElement.dataset["theme"];
  else document.documentElement.dataset["theme"] = theme;
  store.setState(theme, true);
  return theme;
}

/** For the user's own choice. A theme in the URL would override it after a reload, so that is removed. */
export function chooseTheme(theme: Theme): void {
  setTheme(theme);
  try {
    localStorage.setItem(STORAGE_KEY, theme);
    setQuery({ theme: "" });
  } catch {
    setQuery({ theme });
  }
}

export function useTheme(): Theme {
  return useStore(store, currentTheme);
}

/** An exported image has fixed colours, so it needs to know what "auto" currently means. */
export function resolvedTheme(): ResolvedTheme {
  const { theme } = document.documentElement.dataset;
  return (theme === undefined ? matchMedia(PREFERS_DARK).matches : theme === "dark") ? "dark" : "light";
}

export function asTheme(text: string | null): Theme | null {
  return THEMES.find((theme) => theme === text) ?? null;
}

function remembered(): Theme | null {
  try {
    return asTheme(localStorage.getItem(STORAGE_KEY));
  } catch {
    return null;
  }
}

export function useResolvedTheme(): ResolvedTheme {
  const [theme, isDark] = [useTheme(), useMedia(PREFERS_DARK)];
  return theme !== "auto" ? theme : isDark ? "dark" : "light";
}
