export type Lang = "en" | "zh-CN";

/** The first supported language among these tags. Every Chinese variant gets Simplified Chinese. */
export function pickLang(wanted: readonly (string | null | undefined)[]): Lang {
  for (const tag of wanted) {
    const base = tag?.toLowerCase().split("-")[0];
    if (base === "zh") return "zh-CN";
    if (base === "en") return "en";
  }
  return "en";
}

export function otherLang(lang: Lang): Lang {
  return lang === "en" ? "zh-CN" : "en";
}
