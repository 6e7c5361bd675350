import type { Language } from "../../i18n/language.ts";
import { defineMessages } from "../../i18n/messages.ts";
import type { LinkProblem } from "../../shared/problem.ts";

const EN = {
  "not-a-link": "This is not a Lockstep run file.",
  "too-large": "The file is too large: the limit is {}.",
  cut: "The file is truncated. Save or download it again.",
  damaged: "The file is damaged.",
  "not-valid": "The file has an invalid value at {}.",
  newer: "The file is from a newer release of Lockstep than this one.",
  "not-replayable": "The file could not be replayed: {}.",
};

const ZH: typeof EN = {
  "not-a-link": "这不是 Lockstep 的运行文件。",
  "too-large": "文件过大：最多 {}。",
  cut: "文件不完整，请重新保存或下载。",
  damaged: "文件已损坏。",
  "not-valid": "文件在 {} 处无效。",
  newer: "文件来自更新版本的 Lockstep。",
  "not-replayable": "文件无法重放：{}。",
};

const MESSAGES = defineMessages({ en: EN, zh: ZH });

/** Why a run file was not opened. */
export function describeFileProblem(
  language: Pick<Language, "lang" | "text" | "number">,
  problem: LinkProblem,
): string {
  return MESSAGES[language.lang][problem.why].replace("{}", () => {
    if (problem.why === "too-large")
      return language.text(`link.limit.${problem.of}`, { limit: language.number(problem.limit) });
    return "path" in problem ? problem.path : "detail" in problem ? problem.detail : "";
  });
}
