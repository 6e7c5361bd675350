/** The door to how a console's lines are edited, which a page fetches when it shows one. */
export { completions } from "./etcd/ctl/complete.ts";
export { EMPTY_HISTORY, entered, type History, shownLine, walked } from "./etcd/shell/history.ts";
export { PASTED_LINES_MAX } from "./etcd/shell/shell.ts";
export type { Rule as ShellRule, Said } from "./etcd/shell/sentences.ts";
export {
  FILLED_BYTES_MAX,
  fillLine,
  joinLine,
  restoreLine,
  restoresWithBump,
  saveLine,
} from "./etcd/ctl/server/lines.ts";
