/**
 * Hints for etcdctl's errors whose text does not say what to change. The simulated etcdctl prints what the real one
 * does, and its output is part of the hashed trace, so the page derives these hints from a terminal's lines.
 */
import type { ConsoleLine } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { defineMessages } from "../../../../i18n/messages.ts";

/** They are short, because a small terminal has six rows of about 30 characters. */
const HINTS = defineMessages({
  en: {
    headings: "Hint: leave out the headings, such as “compares:”. An empty line ends each part.",
    user: "Hint: authentication is enabled. Add --user root, or --user NAME:PASSWORD.",
    lock: "Hint: put -- before the command to run, or etcdctl reads its flags. For example: lock NAME -- sh -c 'echo hi'",
    watch:
      "Hint: put -- before the command to run, or etcdctl reads its flags. For example: watch KEY -- sh -c 'echo hi'",
  },
  zh: {
    headings: "提示：请去掉“compares:”这类标题。每个部分以一个空行结束。",
    user: "提示：认证已启用。请加上 --user root，或 --user 用户名:密码。",
    lock: "提示：请在要运行的命令前加上 --，否则它的选项会被 etcdctl 读取。例如：lock 锁名 -- sh -c 'echo hi'",
    watch: "提示：请在要运行的命令前加上 --，否则它的选项会被 etcdctl 读取。例如：watch 键 -- sh -c 'echo hi'",
  },
});

type Hint = keyof typeof HINTS.en;

const HEADING_ERROR =
  /^Error: (?:malformed comparison|invalid txn (?:compare )?request): (?:compares?|success|failure)(?: requests?)?(?: ?\(.*\))?:?\s*$/im;
const NO_USER = /(?:etcdserver|auth): user name is empty/;
/** etcd gives the same error for the name of a new user. */
const ADDS_NAMELESS_USER = /\buser\s+add\s+(?:-\S+\s+)*(?:''|""|"\$\{?\w+\}?")/;
const UNKNOWN_FLAG = /^Error: unknown (?:shorthand flag: '.' in|flag:) (\S+)/m;
/** The flags of `lock` and `watch`, and the global ones, whose value may be the next word. */
const TAKES_VALUE =
  /^(?:-w|--(?:ttl|rev|endpoints|user|password|write-out|consistency|cacert|cert|key|discovery-srv(?:-name)?|[\w-]+-(?:time|timeout|bytes))|-d)$/;
const WORD = /(?:"[^"]*"|'[^']*'|[^\s"'])+/g;

/** Whether the flag follows the name of a command to run. Otherwise it is a misspelled flag of etcdctl. */
function isFlagOfProgram(command: string, subcommand: string, flag: string): boolean {
  const words: readonly string[] = command.replaceAll("\\\n", " ").match(WORD) ?? [];
  const end = words.findIndex((word) => word === flag || word.startsWith(`${flag}=`));
  const before = words.slice(0, Math.max(0, end));
  const operands = before.filter((word, i) => !word.startsWith("-") && !TAKES_VALUE.test(before[i - 1] ?? ""));
  const start = operands.lastIndexOf(subcommand, -3);
  if (start < 0) return false;
  // The second operand of `watch` may be the end of a range, so only a short flag points to a command.
  return subcommand === "lock" || operands.length - start > 3 || !flag.startsWith("--");
}

const textOf = (lines: readonly ConsoleLine[], ...streams: ConsoleLine["stream"][]): string =>
  lines.flatMap(({ stream, text, said }) => (streams.includes(stream) && said === undefined ? text : [])).join("");

/** @param lines one command with its input and output */
function hintFor(lines: readonly ConsoleLine[]): Hint | undefined {
  const errors = textOf(lines, "stderr");
  if (errors === "") return undefined;
  const command = textOf(lines, "typed", "input");
  if (HEADING_ERROR.test(errors)) return "headings";
  if (NO_USER.test(errors)) return ADDS_NAMELESS_USER.test(command) ? undefined : "user";
  const flag = UNKNOWN_FLAG.exec(errors)?.[1];
  if (flag === undefined) return undefined;
  // etcdctl 3.4 prints its usage to standard output.
  const usage = textOf(lines, "stdout", "stderr");
  return (["lock", "watch"] as const).find(
    (subcommand) => usage.includes(`etcdctl ${subcommand} `) && isFlagOfProgram(command, subcommand, flag),
  );
}

/**
 * Adds each hint after all of its command's output, because a terminal shows its last lines and a usage text is long.
 * A hint's number lies between those of its neighbours.
 */
export function withHints(lines: readonly ConsoleLine[], lang: Lang): ConsoleLine[] {
  const starts = lines.flatMap(({ stream }, i) => (i === 0 || stream === "typed" ? i : []));
  return starts.flatMap((start, i) => {
    const own = lines.slice(start, starts[i + 1]);
    const hint = hintFor(own);
    if (hint === undefined) return own;
    return [...own, { n: (own.at(-1)?.n ?? 0) + 0.5, stream: "input", text: HINTS[lang][hint] } as const];
  });
}
