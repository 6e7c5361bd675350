/** The keyed dictionary in the page's language. */
import { useSyncExternalStore } from "react";
import { type Language, languageOf, loadLang, onLoaded } from "./language.ts";
import { currentLang, useLang } from "./store.ts";

/** Call this before the first render. The part of English that the sandbox needs first is already bundled. */
export async function prepareLang(): Promise<void> {
  if (currentLang() !== "en") await loadLang(currentLang());
}

export function useLanguage(): Language {
  const lang = useLang();
  return useSyncExternalStore(onLoaded, () => languageOf(lang));
}

export function useText(): Language["text"] {
  return useLanguage().text;
}
