/** Engine entry point for console line editing, completion and history. The app loads it when it shows a console. */
export { completions } from "./systems/etcd/core/ctl/complete.ts";
export { EMPTY_HISTORY, entered, type ShellHistory, shownLine, walked } from "./systems/etcd/core/shell/history.ts";
export { PASTED_LINES_MAX } from "./systems/etcd/core/shell/shell.ts";
export type { Rule as ShellRule, ConsoleMessage } from "./systems/etcd/core/shell/messages.ts";
export {
  FILLED_BYTES_MAX,
  fillLine,
  joinLine,
  restoreLine,
  restoresWithBump,
  saveLine,
} from "./systems/etcd/core/ctl/server/command-lines.ts";
