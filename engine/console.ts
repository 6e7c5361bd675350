/** The door to how a console's lines are edited, which a page fetches when it shows one. */
export { completions } from "./systems/etcd/core/ctl/complete.ts";
export { EMPTY_HISTORY, entered, type History, shownLine, walked } from "./systems/etcd/core/shell/history.ts";
export { PASTED_LINES_MAX } from "./systems/etcd/core/shell/shell.ts";
export type { Rule as ShellRule, Said } from "./systems/etcd/core/shell/sentences.ts";
export {
  FILLED_BYTES_MAX,
  fillLine,
  joinLine,
  restoreLine,
  restoresWithBump,
  saveLine,
} from "./systems/etcd/core/ctl/server/lines.ts";
