/**
 * The console's own messages, in English, with `{name}` parameters. Translations use the same keys. The English text
 * goes into `console-output` events, so changing it changes the hash of recorded runs.
 */
import { SERVER_MESSAGES } from "./server-messages.ts";

export const CONSOLE_MESSAGES = {
  ...SERVER_MESSAGES,
  background: "& is not needed here: a command runs until it ends or is stopped, and nothing runs beside it.",
  substitution: "{sign} would put what another command prints into the line; the console cannot. Copy it by hand.",
  parentheses: "{sign} means something to a shell: put the word that holds it in quotes.",
  compound: "{sign}: the console has no loops, conditions and functions. Paste the commands themselves.",
  sign: "{sign} stands where a command or a word is missing.",
  unset: "${name} has no value here. {name}=… gives it one.",
  "not-found":
    "{name}: not found. The console has etcdctl, whose commands may stand alone, and etcd, echo, printf, cat, mkdir, sleep, env and export.",
  moved: "etcdctl {release} does not work on files. Type etcdutl {command} … instead.",
  "no-etcdutl": "etcd {release} has no etcdutl. Type etcdctl in its place.",
  later: "This is etcdctl {release}, which does not know that yet; {newest} does.",
  "api-2":
    "{name} is a command of etcd's old API 2. The console speaks API 3: put, get --prefix, del, endpoint health.",
  placeholder: "{sign} is a placeholder: type your own value in its place.",
  sleep: "sleep takes a number of seconds, a day at most.",
  "txn-unended":
    "Each of a transaction's three parts ends with an empty line, the last one too. Nothing was carried out.",
  "no-file": "{name}: there is no such file in the console.",
  comment: "A line that begins with # is a comment: nothing ran.",
  output: "Lines without a prompt or a command are taken for output, and left out.",
  rest: "After it nothing more of the pasted text ran ({lines} lines).",
  "rest-one": "After it nothing more of the pasted text ran (1 line).",
  open: "{sign} is still open: the next lines belong to it. Ctrl-C drops them.",
  look: "{sign} is a letter like any other to a shell, and was taken as it stands. Type {meant} if you mean that.",
  "too-many": "A text of {lines} lines is too long: {most} can be pasted at once.",
  "too-much-text": "These commands make more than {most} characters at once, which is more than the console can hold.",
  "no-machine": "No machine here has the address {address}. The members have {known}.",
  "lease-replaced": "The pasted text's lease {pasted} was granted as {granted} here, so this command uses that id.",
  "lease-unknown": "This console did not grant the lease {pasted}. Its latest lease is {granted}.",
  "handed-over": "Continued here, because {terminal} is busy.",
  "no-terminal":
    "All {most} terminals are busy or stopped, so the remaining lines did not run. Stop a command, and enter them again.",
  lacking: "{name} is not available here, so this command was skipped.",
  instead: "{name} is not available here, so this command was skipped. Use: {command}",
  unprompted: "This line has no prompt, so it was skipped as output: {line}",
  unsupported: "The console does not support {what}.",
  nested: "{sign} can be nested 8 deep at most.",
  "too-deep": "An {what} can be nested {most} deep at most.",
  "too-much-work": "This command needs more steps than the console allows.",
  "unset-empty": "${name} is not set, so it counts as empty.",
  "address-given": "{address} is {member} here.",
  certificates: "Certificates are ignored, because the members here speak plain HTTP.",
  "moved-line": "In {release}, etcdutl does this. Use: {command}",
  "watch-running": "This watch is already running here.",
  parked: "All {most} terminals are busy or stopped. The remaining lines run once a command ends.",
  "no-tls": "{address}: the members here speak plain http, without certificates.",
  "compound-skipped": "{sign}: the console has no loops, conditions or functions, so this statement was skipped whole.",
  skipping: "The console does not support {sign} here, so it skips all lines up to {awaited}. Ctrl-C ends that.",
  unended: "The console does not support {sign} here. Its {awaited} is missing, so the rest of the paste was skipped.",
  "list-skipped": "The commands that were joined to that one were skipped too.",
  "input-skipped": "The lines after that command were taken for its input, and skipped too ({lines}).",
  "input-ended": "The paste has no more input for this command, so the console ended it, as Ctrl-D would.",
  "needs-skipped": "{name} comes from a line that was skipped, so this command was skipped too.",
  "unset-or-skipped":
    "${name} is not set, so this command was skipped. It may come from the source or eval that was skipped.",
  commented: "This line was taken for a comment, because other commands have another prompt: {line}",
  "runs-without": "${name} comes from a line that was skipped, so this command runs without it.",
  "not-exported": "{name} is not exported, so this command does not see it. Use: export {name}",
  "unset-in-script": "${name} is not set inside sh -c, which sees only exported variables. Use: export {name}=…",
  "not-command": "This line does not begin with a command, so it was skipped: {line}",
  braces: "A shell would expand {sign} into several words, which the console cannot. Write them out, or use quotes.",
  wildcard: "A shell would expand {sign} into file names, which the console cannot. Write the name, or use quotes.",
  redirection: "The console cannot redirect to or from '{name}'. Name one ordinary file, or /dev/null.",
  "not-text": "$(…) printed bytes that are not text, which the console cannot put into a command.",
  "perl-pattern": "The console does not support grep -P. Use grep -oE, or pick a word with awk '{print $2}'.",
  "endless-pipe":
    "The console does not support {name} after a command that never ends. Begin the line with: timeout 10",
  "own-shell": "The console opens no further {name}. The next commands run in this shell.",
  untimed: "time is not available here, so the command runs without being measured.",
  exited: "exit set the code {code}. The terminal stays open.",
  "password-supplied": "The paste has no password for {user}, so the console entered this one: {password}",
  "password-repeated": "The paste has no password here, so the console entered the one that {user} was given.",
  "password-replaced":
    "The console chose the password of {user}, so this command uses that in place of the pasted one.",
} as const;

export type Rule = keyof typeof CONSOLE_MESSAGES;
export type MessageParams = Readonly<Record<string, string | number>>;

export interface ConsoleMessage {
  readonly rule: Rule;
  readonly figures: MessageParams;
}

export function formatMessage({ rule, figures }: ConsoleMessage): string {
  return CONSOLE_MESSAGES[rule].replace(/\{(\w+)\}/g, (all, name: string) => String(figures[name] ?? all));
}
