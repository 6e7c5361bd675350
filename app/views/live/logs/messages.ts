import { INITIAL_ENTRIES_MAX, INITIAL_TERM_MAX, MEMBERS_MAX } from "../../../../engine/index.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { LABEL_LENGTH_MAX } from "../../../shared/link/labels.ts";
import { shorten } from "../../../shared/shorten.ts";
import type { LogsProblem } from "./parse.ts";

const QUOTED_MAX = 24;

export const LOGS_MESSAGES = defineMessages({
  en: {
    heading: "Start from logs",
    field: "Logs",
    help: "Type one line for each member: an optional label, and the terms of its entries. [] or a label alone is an empty log.",
    start: "Start from these logs",
    figure7: "Fill in Figure 7",
    read: (members: number, term: number) =>
      `${members === 1 ? "1 member starts" : `${members} members start`} in term ${term}. This replaces the current run.`,
    timesOut: (name: string) => `${name} times out`,
    choices: "Who times out first?",
    choicesHelp: "You can crash members or cut links first. If you press Play instead, their timers decide.",
    problem(problem: LogsProblem): string {
      const at = `Line ${problem.line}:`;
      switch (problem.why) {
        case "no-logs":
          return "Type at least one log.";
        case "too-many-members":
          return `${at} a cluster has at most ${MEMBERS_MAX} members.`;
        case "too-many-entries":
          return `${at} this log has ${problem.count} entries, and may have at most ${INITIAL_ENTRIES_MAX}.`;
        case "long-label":
          return `${at} the label “${shorten(problem.text, QUOTED_MAX)}” is longer than ${LABEL_LENGTH_MAX} characters.`;
        case "taken-label":
          return `${at} “${problem.text}” names another member. The logs belong to n1, n2 and so on, in order.`;
        case "repeated-label":
          return `${at} an earlier log also has the label “${problem.text}”. If a label ends in a number, put a colon after it.`;
        case "not-a-term":
          return `${at} “${shorten(problem.text, QUOTED_MAX)}” is not a term. A term is a whole number from 1 to ${INITIAL_TERM_MAX}.`;
        case "falls":
          return `${at} term ${problem.term} at index ${problem.index} follows term ${problem.previous}, but terms never fall along a log.`;
        default:
          return `${at} term ${problem.term} begins at index ${problem.index}, after other entries than on line ${problem.otherLine}. One leader writes all entries of a term, so they follow the same entries in every log (Log Matching).`;
      }
    },
  },
  zh: {
    heading: "从给定日志开始",
    field: "日志",
    help: "每个成员一行：先写标签（可省略），再写各条目的任期。[] 或只写标签表示空日志。",
    start: "从这些日志开始",
    figure7: "填入图 7",
    read: (members, term) => `${members} 个成员从任期 ${term} 开始。当前的运行会被替换。`,
    timesOut: (name) => `${name} 超时`,
    choices: "谁最先超时？",
    choicesHelp: "可以先让成员宕机或切断链路。如果直接播放，则由它们的计时器决定。",
    problem(problem) {
      const at = `第 ${problem.line} 行：`;
      switch (problem.why) {
        case "no-logs":
          return "请至少输入一份日志。";
        case "too-many-members":
          return `${at}集群最多有 ${MEMBERS_MAX} 个成员。`;
        case "too-many-entries":
          return `${at}这份日志有 ${problem.count} 个条目，最多只能有 ${INITIAL_ENTRIES_MAX} 个。`;
        case "long-label":
          return `${at}标签“${shorten(problem.text, QUOTED_MAX)}”超过了 ${LABEL_LENGTH_MAX} 个字符。`;
        case "taken-label":
          return `${at}“${problem.text}”是另一个成员的名字。各份日志依次属于 n1、n2 等成员。`;
        case "repeated-label":
          return `${at}前面已有一份日志的标签是“${problem.text}”。如果标签以数字结尾，请在它后面加冒号。`;
        case "not-a-term":
          return `${at}“${shorten(problem.text, QUOTED_MAX)}”不是任期。任期是 1 到 ${INITIAL_TERM_MAX} 的整数。`;
        case "falls":
          return `${at}索引 ${problem.index} 的任期 ${problem.term} 排在任期 ${problem.previous} 之后，但日志中的任期不会减小。`;
        default:
          return `${at}任期 ${problem.term} 从索引 ${problem.index} 开始，它之前的条目与第 ${problem.otherLine} 行不同。同一任期的条目都由一个领导者写入，所以在每份日志中，它们之前的条目都相同（日志匹配）。`;
      }
    },
  },
});
