/** A refused command is skipped, and its block goes on. This finds how much is skipped, and what later lines miss. */
import type { EngineRules } from "./engine-rules.ts";
import { type Read, readCommand } from "./grammar.ts";
import type { ConsoleMessage } from "./messages.ts";
import { type Statement, statementAt } from "./statement.ts";
import { literal, type ShellPipeline, type Word } from "./syntax.ts";

export interface RefusedLine {
  /** Its statements. Those that the parser accepts still run. */
  readonly steps: readonly ShellPipeline[];
  readonly length: number;
  readonly awaited: Statement["awaited"];
}

export type ParseRefusal = Extract<Read, { readonly type: "refused" }>;

/** @param isReported the user was told when the first of its lines was entered */
export function readRefusedLine(
  text: string,
  whole: ParseRefusal,
  isReported: boolean,
  rules: EngineRules,
): RefusedLine {
  const steps: ShellPipeline[] = [];
  for (let from = 0; ;) {
    const { end, commands, awaited } = statementAt(text, from);
    const statement = text.slice(from, end);
    const read = readCommand(`${statement}\n`, rules);
    if (read.type === "steps" && read.length >= statement.length) for (const step of read.steps) steps.push(step);
    else {
      const notice =
        isReported || awaited !== null ? null : noticeOf(read.type === "refused" ? read : whole, statement);
      steps.push({ after: ";", pipe: [], refusal: { notice, commands } });
    }
    if (statement.endsWith("\n") || end >= text.length) return { steps, length: end, awaited };
    from = end;
  }
}

function noticeOf({ why, sign }: ParseRefusal, statement: string): ConsoleMessage {
  const [, name] = /^\s*([\w:.-]+)\s*\(\s*\)/.exec(statement) ?? [];
  if (name !== undefined) return { rule: "compound-skipped", figures: { sign: `${name}()` } };
  if (why === "compound") return { rule: "compound-skipped", figures: { sign } };
  if (why === "substitution" && !/^(?:`|\$\()/.test(sign)) return { rule: "unsupported", figures: { what: sign } };
  const [, form] = /^\s*(\(\(?|\w+\+?=\()/.exec(statement) ?? [];
  if (why !== "parentheses" || form === undefined) return { rule: why, figures: { sign } };
  return { rule: "unsupported", figures: { what: `${form}…${form === "((" ? "))" : ")"}` } };
}

/** The words of the commands that could set a variable or read the keyboard, with `$` for each expansion. */
function commandsOf({ pipe: [first], refusal }: ShellPipeline): Statement["commands"] {
  if (first === undefined) return refusal?.commands ?? [];
  const written = (word: Word): string => word.map((part) => (part.type === "text" ? part.text : "$")).join("");
  const input = first.redirections.some(({ to }) => to === "stdin") ? ["<"] : [];
  return [[...first.assigned.map(([name]) => `${name}=`), ...first.words.map(written), ...input]];
}

const ASSIGNS = /^([A-Za-z_]\w*)(?:\[.*\])?(?:[-+*/]?=|\+\+|--)/;
const TAKES_NAMES = /^(?:export|unset|read|declare|typeset|local|readonly|let|mapfile|readarray)$/;

/** What a pipeline would have set, in the notation of `ScopeState`. */
export function namesSetBy(step: ShellPipeline): readonly string[] {
  const parsed = step.pipe.flatMap(({ redirections }) =>
    redirections.flatMap((one) => ("append" in one ? (literal(one.name) ?? []) : [])),
  );
  const unparsed = step.refusal?.commands.flatMap((words) => words.filter((_, i) => words[i - 1] === ">")) ?? [];
  const files = [...parsed, ...unparsed].filter((name) => name !== "/dev/null");
  return ["?", ...variablesSetBy(step), ...files.map((name) => `>${name}`)];
}

function variablesSetBy(step: ShellPipeline): readonly string[] {
  return commandsOf(step).flatMap((words) => {
    const at = words.findIndex((word) => !ASSIGNS.test(word));
    const [program = "", ...args] = at < 0 ? [] : words.slice(at);
    const defaulted = words.flatMap((word) => /\$\{(\w+):?=/.exec(word)?.[1] ?? []);
    const namesIn = (some: readonly string[]): string[] => [
      ...defaulted,
      ...some.flatMap((word) => ASSIGNS.exec(word)?.[1] ?? (/^\w+$/.test(word) ? word : [])),
    ];
    if (program.endsWith("()")) return [program];
    if (/^(?:source|\.|eval)$/.test(program)) return ["*"];
    // In `ID=<id>`, the placeholder looks like a redirection.
    if (program === "" || program === "<") return namesIn(at < 0 ? words : words.slice(0, at));
    if (program === "for" || program === "select") return namesIn(args.slice(0, 1));
    if (program === "printf" && args[0] === "-v") return namesIn(args.slice(1, 2));
    const end = args.findIndex((arg) => arg.startsWith("<"));
    return namesIn(TAKES_NAMES.test(program) ? args.slice(0, end < 0 ? undefined : end) : []);
  });
}

/** Whether the lines after a pipeline are its input. As commands, both branches of a transaction would run. */
export function leadsInput(step: ShellPipeline): boolean {
  const [words = []] = commandsOf(step);
  const isPartOfTxn = /^(?:c|create|m|mod|val|value|ver|version|lease|(?:success|failure) requests)$/.test(
    words.join(" "),
  );
  const isInteractive = words.includes("watch") && words.some((word) => /^(?:-i|--interactive)/.test(word));
  const hasInput = words.at(-1) === "<" || words.some((word) => word.startsWith("<<"));
  return (isPartOfTxn && step.refusal !== undefined) || ((words.includes("txn") || isInteractive) && !hasInput);
}
