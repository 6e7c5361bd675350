import { useLanguage } from "./use-text.ts";

/** For words that stand beside their code, in English and Chinese: picks those of the page's language. */
export function useBoth(): <Words>(both: readonly [english: Words, chinese: Words]) => Words {
  return useLanguage().lang === "en" ? english : chinese;
}

const english = <Words>([words]: readonly [Words, Words]): Words => words;
const chinese = <Words>([, words]: readonly [Words, Words]): Words => words;
