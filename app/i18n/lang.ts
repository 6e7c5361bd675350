export type Lang = "en" | "zh-CN";

/** The first of the wanted languages that we speak: "zh", "zh-CN", "zh-Hans-SG" all mean the one Chinese we have. */
export function pickLang(wanted: readonly (string | null | undefined)[]): Lang {
  for (const tag of wanted) {
    const base = tag?.toLowerCase().split("-")[0];
    if (base === "zh") return "zh-CN";
    if (base === "en") return "en";
  }
  return "en";
}
