import { JSON_MISTAKES } from "../../engine/index.ts";
import type { Lang } from "../i18n/lang.ts";
import { defineMessages, localize } from "../i18n/messages.ts";
import type { LinkProblem } from "../shared/problem.ts";

const EN = {
  file: "file",
  link: "link",
  "not-a-link": "This is not a Lockstep run {source}.",
  "too-large": "The {source} is too large: the limit is {}.",
  cut: "The {source} is truncated. Get a complete copy.",
  damaged: "The {source} is damaged.",
  encoding: "The {source} is neither UTF-8 nor UTF-16 with a byte order mark. Save the file as UTF-8.",
  "not-valid": "The {source} has an invalid value at {}.",
  newer: "The {source} is from a newer release of Lockstep than this one.",
  "not-replayable": "The {source} could not be replayed: {}.",
  unknown: "The {source} has an unknown field or value at {}. Check its spelling, or use a newer release of Lockstep.",
  expected: "Expected: {}.",
  empty: "It must not be empty.",
  limit: "The limit is {}.",
  nesting: "It is nested more than {} levels deep.",
  syntax: "The {source} is not valid JSON: {}",
  bytes: "{} bytes",
  characters: "{} characters",
  commands: "{} commands",
  events: "{} events",
  seconds: "{} seconds of virtual time",
};

const ZH: typeof EN = {
  file: "文件",
  link: "链接",
  "not-a-link": "这不是 Lockstep 的运行{source}。",
  "too-large": "{source}过大：最多 {}。",
  cut: "{source}不完整，请获取完整的副本。",
  damaged: "{source}已损坏。",
  encoding: "{source}既不是 UTF-8，也不是带字节顺序标记的 UTF-16。请把文件另存为 UTF-8。",
  "not-valid": "{source}在 {} 处无效。",
  newer: "{source}来自更新版本的 Lockstep。",
  "not-replayable": "{source}无法重放：{}。",
  unknown: "{source}在 {} 处有未知的字段或取值。请检查拼写，或使用更新版本的 Lockstep。",
  expected: "应为：{}。",
  empty: "它不能为空。",
  limit: "上限是 {}。",
  nesting: "它的嵌套超过了 {} 层。",
  syntax: "{source}不是有效的 JSON：{}",
  bytes: "{} 字节",
  characters: "{} 个字符",
  commands: "{} 条命令",
  events: "{} 个事件",
  seconds: "{} 秒虚拟时间",
};

const MESSAGES = defineMessages({ en: EN, zh: ZH });

export function describeLimit(lang: Lang, { of, limit }: Extract<LinkProblem, { why: "too-large" }>): string {
  return MESSAGES[lang][of].replace("{}", limit.toLocaleString(lang));
}

/** Why a run file or a story's link was not opened. It needs no dictionary, so that embeds can use it. */
export function describeFileProblem(lang: Lang, problem: LinkProblem, source: "file" | "link" = "file"): string {
  const say = (key: keyof typeof EN, value: string | number | undefined = ""): string =>
    MESSAGES[lang][key].replace("{source}", MESSAGES[lang][source]).replace("{}", () => value.toLocaleString(lang));
  switch (problem.why) {
    case "too-large":
      return say("too-large", describeLimit(lang, problem));
    case "not-valid": {
      const { path, limit, expected, isEmpty, depthMax } = problem;
      if (depthMax !== undefined) return `${say("not-valid", path)} ${say("nesting", depthMax)}`;
      const more = limit !== undefined ? say("limit", limit) : expected && say("expected", expected);
      return [say("not-valid", path), isEmpty ? say("empty") : more].filter(Boolean).join(" ");
    }
    case "newer":
      return problem.path === undefined ? say("newer") : say("unknown", problem.path);
    case "damaged": {
      const { detail, mistake } = problem;
      if (detail === undefined) return say(problem.isNotUnicode ? "encoding" : "damaged");
      return say("syntax", mistake === undefined ? detail : `${detail}. ${localize(JSON_MISTAKES[mistake], lang)}`);
    }
    default:
      return say(problem.why, "detail" in problem ? problem.detail : "");
  }
}
