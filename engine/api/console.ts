/** Engine entry point for console line editing, completion and history. The app loads it when it shows a console. */
export { completions } from "../systems/etcd/core/ctl/complete.ts";
export { EMPTY_HISTORY, entered, type ShellHistory, shownLine, walked } from "../systems/etcd/core/shell/history.ts";
export type { Rule as ShellRule } from "../systems/etcd/core/shell/messages.ts";
export {
  FILLED_BYTES_MAX,
  fillLine,
  joinLine,
  restoreLine,
  restoresWithBump,
  saveLine,
} from "../systems/etcd/core/ctl/server/command-lines.ts";
