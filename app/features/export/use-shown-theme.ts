import { useTheme } from "../../shared/ui/theme.ts";
import { useMedia } from "../../shared/ui/use-media.ts";
import type { Looks } from "./draw/pen.ts";

/** A picture has its colours in it, and cannot follow the system. */
export function useShownTheme(): Looks["theme"] {
  const [chosen, isDark] = [useTheme(), useMedia("(prefers-color-scheme: dark)")];
  return chosen !== "auto" ? chosen : isDark ? "dark" : "light";
}
