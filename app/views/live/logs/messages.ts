import { INITIAL_ENTRIES_MAX, INITIAL_TERM_MAX, MEMBERS_MAX } from "../../../../engine/index.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { LABEL_LENGTH_MAX } from "../../../shared/link/labels.ts";
import { shorten } from "../../../shared/shorten.ts";
import type { ImpossibleElection } from "./elections.ts";
import type { LogsProblem, Note } from "./problems.ts";

const QUOTED_MAX = 24;

export const LOGS_MESSAGES = defineMessages({
  en: {
    heading: "Start from logs",
    field: "Logs",
    help: "Type one line for each member: an optional label, and the terms of its entries. [] or a label alone is an empty log.",
    start: "Start from these logs",
    earlier: "Continue an earlier table",
    notSaved: "This table is not saved, because this browser’s storage is full or blocked. Copy it before you leave.",
    figure7: "Fill in Figure 7",
    read: (members: number, majority: number, term: number) =>
      `${members === 1 ? "1 member" : `${members} members`}, so a majority is ${majority}. The run starts in term ${term}, and replaces the current one.`,
    preview: "The logs as they were read",
    index: "Index",
    emptyLog: "empty",
    rules: (lines: readonly number[]) =>
      lines.length === 1
        ? `Line ${lines[0]} is skipped: it is table markup.`
        : `Lines ${lines.join(", ")} are skipped: they are table markup.`,
    note(note: Note): string {
      const at = `Line ${note.line}`;
      switch (note.kind) {
        case "header":
          return `${at} is skipped: it is a header.`;
        case "header-from-0":
          return `${at} is skipped: it is a header. Its index 0 is index 1 here.`;
        case "state":
          return `${at} is skipped: only logs can be set.`;
        case "column":
          return `The column “${shorten(note.text, QUOTED_MAX)}” is skipped: only logs can be set.`;
        case "remark":
          return `${at}: “${shorten(note.text, QUOTED_MAX)}” is skipped, because only logs can be set.`;
        case "may-be-header":
          return `${at} is read as a log. If it lists the indexes, label it “index”.`;
        case "may-be-title":
          return `${at} is read as a member with an empty log. If it is a title, delete it.`;
        case "may-be-pair":
          return `${at} is read as two entries, and not as one pair.`;
        case "index-term":
          return "The pairs are read as (index, term).";
        case "term-index":
          return "The pairs are read as (term, index).";
        case "term-command":
          return "The pairs are read as (term, command). The commands are skipped.";
        default:
          return `${at} is skipped: it is a title or a caption.`;
      }
    },
    impossible: ({ term, last, ahead }: ImpossibleElection, members: number, majority: number) =>
      `Warning: no member could have won term ${term}. Its leader’s log ${last.index === 0 ? "was empty" : `ended at index ${last.index} of term ${last.term}`}. By then, ${ahead.length === 1 ? "another member had a log that was" : `${ahead.length} other members had logs that were`} more up to date (${ahead.map((entry) => `index ${entry.index} of term ${entry.term}`).join("; ")}). That leaves at most ${members - ahead.length} of the ${majority} votes needed. You can still start.`,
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
        case "header-or-log":
          return `${at} this could be a row of indexes or a log. Label it “index”, or put its terms in [ ].`;
        case "title-or-log":
          return `${at} “${shorten(problem.text, QUOTED_MAX)}” could be a heading or a member. Delete the line, or put the member’s terms in [ ].`;
        case "bad-header":
          return `${at} the indexes must count up from 1 or 0, because each log is given from its first entry.`;
        case "beyond-header":
          return `${at} this log has more entries than the header’s ${problem.count} indexes. If it begins with a member’s number, put a colon after that.`;
        case "column":
          return `${at} the column “${shorten(problem.text, QUOTED_MAX)}” cannot be told apart from the entries. Delete it, or separate all cells with tabs or |.`;
        case "transposed":
          return `${at} this table seems to have a row for each index. Transpose it, so that each member has one line.`;
        case "gap":
          return `${at} an entry follows an empty cell, but a log has no gaps.`;
        case "pairs":
          return `${at} these entries look like pairs, and it is not certain which number is the term. Type only the terms, as in “1 1 2”.`;
        case "falls":
          return `${at} term ${problem.term} at index ${problem.index} follows term ${problem.previous}, but terms never fall along a log.`;
        default:
          return `${at} term ${problem.term} begins at index ${problem.index}, after other entries than on line ${problem.otherLine}. One leader writes all entries of a term, so they follow the same entries in every log (Log Matching).${problem.mayBeHeader ? ` If line ${problem.otherLine} lists the indexes, label it “index”.` : ""}`;
      }
    },
  },
  zh: {
    heading: "从给定日志开始",
    field: "日志",
    help: "每个成员一行：先写标签（可省略），再写各条目的任期。[] 或只写标签表示空日志。",
    start: "从这些日志开始",
    earlier: "继续之前的表格",
    notSaved: "表格没有保存，因为浏览器的存储已满或不可用。离开前请先复制。",
    figure7: "填入图 7",
    read: (members, majority, term) =>
      `${members} 个成员，所以多数派是 ${majority} 个。运行从任期 ${term} 开始，并替换当前的运行。`,
    preview: "读到的日志",
    index: "索引",
    emptyLog: "空",
    rules: (lines) => `已跳过第 ${lines.join("、")} 行：表格的格式标记。`,
    note(note) {
      const at = `第 ${note.line} 行`;
      switch (note.kind) {
        case "header":
          return `已跳过${at}：表头。`;
        case "header-from-0":
          return `已跳过${at}：表头。其中的索引 0 在这里是索引 1。`;
        case "state":
          return `已跳过${at}：只能设置日志。`;
        case "column":
          return `已跳过“${shorten(note.text, QUOTED_MAX)}”列：只能设置日志。`;
        case "remark":
          return `已跳过${at}的“${shorten(note.text, QUOTED_MAX)}”：只能设置日志。`;
        case "may-be-header":
          return `${at}被读作一份日志。如果它列出的是索引，请把它的标签写成“索引”。`;
        case "may-be-title":
          return `${at}被读作一个日志为空的成员。如果它是标题，请删除。`;
        case "may-be-pair":
          return `${at}被读作两个条目，而不是一个二元组。`;
        case "index-term":
          return "二元组按（索引，任期）读取。";
        case "term-index":
          return "二元组按（任期，索引）读取。";
        case "term-command":
          return "二元组按（任期，命令）读取，命令已跳过。";
        default:
          return `已跳过${at}：标题或说明文字。`;
      }
    },
    impossible: ({ term, last, ahead }, members, majority) =>
      `警告：没有成员能赢得任期 ${term} 的选举。该任期领导者的日志${last.index === 0 ? "当时为空" : `当时止于任期 ${last.term} 的索引 ${last.index}`}，而另有 ${ahead.length} 个成员的日志比它新（${ahead.map((entry) => `任期 ${entry.term} 的索引 ${entry.index}`).join("；")}）。它最多得到 ${members - ahead.length} 票，但需要 ${majority} 票。仍然可以开始。`,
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
        case "header-or-log":
          return `${at}这一行可能是索引，也可能是日志。请把标签写成“索引”，或把各任期放在 [ ] 中。`;
        case "title-or-log":
          return `${at}“${shorten(problem.text, QUOTED_MAX)}”可能是标题，也可能是成员。请删除这一行，或把该成员的任期放在 [ ] 中。`;
        case "bad-header":
          return `${at}索引必须从 1 或 0 开始连续递增，因为每份日志都要从第一个条目写起。`;
        case "beyond-header":
          return `${at}这份日志的条目多于表头的 ${problem.count} 个索引。如果开头是成员的编号，请在它后面加冒号。`;
        case "column":
          return `${at}无法区分“${shorten(problem.text, QUOTED_MAX)}”列和条目。请删除该列，或用制表符或 | 分隔所有单元格。`;
        case "transposed":
          return `${at}这张表似乎是每个索引一行。请将它转置，使每个成员占一行。`;
        case "gap":
          return `${at}空单元格后面还有条目，但日志中不能有空缺。`;
        case "pairs":
          return `${at}这些条目像是二元组，但无法确定哪个数是任期。请只写任期，例如“1 1 2”。`;
        case "falls":
          return `${at}索引 ${problem.index} 的任期 ${problem.term} 排在任期 ${problem.previous} 之后，但日志中的任期不会减小。`;
        default:
          return `${at}任期 ${problem.term} 从索引 ${problem.index} 开始，它之前的条目与第 ${problem.otherLine} 行不同。同一任期的条目都由一个领导者写入，所以在每份日志中，它们之前的条目都相同（日志匹配）。${problem.mayBeHeader ? `如果第 ${problem.otherLine} 行列出的是索引，请把它的标签写成“索引”。` : ""}`;
      }
    },
  },
});
