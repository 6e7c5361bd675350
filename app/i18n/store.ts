/** The language of the page: from the URL, else from the browser, until the user switches. */
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import { queryParam, setQuery } from "../shared/url/location.ts";
import { type Lang, pickLang } from "./lang.ts";
import type { Messages } from "./messages.ts";

/** Null until first read, because the build imports views without a browser. */
const store = createStore<Lang | null>(() => null);

export const onLangChange = store.subscribe;

export function currentLang(): Lang {
  return store.getState() ?? setLang(queryParam("lang"));
}

/** @param tag any language tag. Without a supported one, the browser's preference applies. */
export function setLang(tag: string | null | undefined): Lang {
  const lang = pickLang([tag, ...navigator.languages]);
  document.documentElement.lang = lang;
  store.setState(lang, true);
  return lang;
}

/** For the user's own choice. It goes into the URL, so that reloads and links to other pages keep it. */
export function chooseLang(lang: Lang): void {
  setQuery({ lang });
  setLang(lang);
}

export function useLang(): Lang {
  return useStore(store, currentLang);
}

export function useMessages<Strings>(messages: Messages<Strings>): Strings {
  return messages[useLang()];
}
