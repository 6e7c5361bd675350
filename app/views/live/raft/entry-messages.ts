/** The words for reading a log entry by entry. The home page needs these, and no others of the Raft sandbox. */
import { defineMessages } from "../../../i18n/messages.ts";

export const ENTRY_MESSAGES = defineMessages({
  en: {
    logWindow: "Entries shown",
    logCanvas: "Logs of all members: move with the arrow keys to read an entry",
    logEntry: (member: string, index: number, what: string, term: number, state: string) =>
      `${member}, index ${index}: ${what}, term ${term}, ${state}`,
    logNone: (member: string, index: number) => `${member}, index ${index}: nothing`,
    logState: {
      applied: "applied",
      committed: "committed",
      durable: "on disk, not known to be committed",
      volatile: "not yet on disk",
    },
    logCompacted: (member: string, index: number) => `${member}: entries up to index ${index} are in its snapshot`,
    logOlder: (member: string, index: number) => `${member}: entries up to index ${index} are not shown`,
  },
  zh: {
    logWindow: "显示的条目",
    logCanvas: "所有成员的日志：用方向键移动以查看条目",
    logEntry: (member, index, what, term, state) => `${member}，索引 ${index}：${what}，任期 ${term}，${state}`,
    logNone: (member, index) => `${member}，索引 ${index}：没有条目`,
    logState: { applied: "已应用", committed: "已提交", durable: "已落盘，尚不知是否已提交", volatile: "尚未落盘" },
    logCompacted: (member, index) => `${member}：索引 ${index} 及之前的条目已在快照中`,
    logOlder: (member, index) => `${member}：索引 ${index} 及之前的条目不再显示`,
  },
});
