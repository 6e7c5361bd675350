/** Asks the shell's parser whether a pasted line is a command, and not output or prose. */
import type { EngineRules } from "./engine-rules.ts";
import { COMPOUND, readLead } from "./grammar.ts";
import { looksLikeCommand, startsWithLacking } from "./lacking.ts";
import { statementAt } from "./statement.ts";
import { literal } from "./syntax.ts";

export interface CommandRecognizer {
  /** Whether a line's first word names a program that can run here. */
  readonly knows: (word: string) => boolean;
  /** Whether a word is a tool's subcommand, since the tool's name may be omitted. */
  readonly isSubcommand: (word: string) => boolean;
  readonly rules: EngineRules;
  readonly isVariable: (name: string) => boolean;
  readonly isAlias: (word: string) => boolean;
}

/** Prose can begin with a reserved word too, so these are the starts that only a shell would have. */
const COMPOUND_STARTS: readonly RegExp[] = [
  /^(?:for|select)\s*(?:\(\(|\s\w+\s+in\s)/,
  /^(?:if|while|until)\s+(?:[[(!$]|(?:true|false|:|test|read|etcdctl|grep|sleep)(?:[\s;]|$))/,
  /^(?:if|while|until|for)\s.*;\s*(?:then|do)(?:\s|$)/,
  /^case\s+(?:"?\$|\S+\s+in\s)/,
  /^(?:function\s+[\w:-]+\s*(?:[({]|$)|[\w:-]+\s*\(\)\s*(?:[({]|$))/,
  /^(?:do|then|\()\s*$|^\[\[?\s+[-!"$].*\s\]|^\(\(|^! +\w/,
];
/** Whatever such a line begins with, the lines after it must not run by themselves. */
const OPENS_BODY = /^(?!#).*(?:(?:&&|\|\|) ?[{(]|; ?(?:do|then))\n$/;
const TOOL = /(?:^|\/)etcd[cu]tl(?:\.exe)?$/;
const PROGRAM_NAME = /^(?:\.?\/)?[a-z][\w./-]*$/;
/** Only this much of a line is parsed, because each line is judged several times. */
const JUDGED_MAX = 2_000;

const startOf = (text: string): string => `${text.slice(0, JUDGED_MAX).trimEnd()}\n`;
const beginsCompound = (line: string): boolean => COMPOUND_STARTS.some((start) => start.test(line));

/** Whether the text begins with a command. If it does, no prompt is looked for. */
export function beginsCommand(text: string, reader: CommandRecognizer): boolean {
  const line = startOf(text);
  if (beginsCompound(line)) return true;
  const { assigned, program, rest } = readLead(line, reader.rules);
  if (program === null) return assigned.length > 0;
  const name = literal(program);
  if (name === null) return assigned.length > 0 || namesProgramByValue(rest, reader);
  // A key in JSON is quoted, and may be named like a command.
  if (program[0]?.quoted) return TOOL.test(name);
  if (assigned.length > 0 && looksLikeCommand(rest)) return true;
  return (reader.knows(name) && !COMPOUND.has(name)) || startsWithLacking(rest, reader.rules);
}

/** `$E put a 1` is a command. `$etcdctl put a 1` has a prompt, unless that variable is set. */
function namesProgramByValue(line: string, reader: CommandRecognizer): boolean {
  const [, name = "", assigns] = /^\$([\w.]+)(=?)/.exec(line) ?? [];
  if (assigns || !/^(?:"?\$[A-Za-z_{(]|~\/[\w./-]+\s+[a-z-])/.test(line)) return false;
  if (reader.isVariable(name)) return true;
  return !reader.knows(name) && !startsWithLacking(line.slice(1), reader.rules) && /\s\S/.test(line);
}

/** Whether a line that begins with an unknown word is a command all the same, as `seq 3 | etcdctl put a` is. */
export function usesShellSyntax(text: string, reader: CommandRecognizer): boolean {
  const line = startOf(text);
  if (line === "{\n" || OPENS_BODY.test(line)) return true;
  const [first = [], ...others] = commandsIn(line);
  const [name = ""] = first;
  if (/^[({!]/.test(line)) return reader.knows(name) && first.length > 1;
  if (!PROGRAM_NAME.test(name)) return false;
  if (name.startsWith("./") && first.length > 1) return true;
  return others.some(([word = ""]) => reader.knows(word)) || first.some((word) => /\$\{?[A-Za-z_]/.test(word));
}

/** Whether a line is a command even where the commands around it have prompts. */
export function isSureBySyntax(text: string, reader: CommandRecognizer): boolean {
  const line = startOf(text);
  if (beginsCompound(line) || OPENS_BODY.test(line)) return true;
  if (/^(?:(?:echo|printf|unset|mkdir)\s+\S|sleep\s+[\d$]|cat\s*[<>])/.test(line)) return true;
  if (/^[^#]*\setcd[cu]tl\s/.test(line) && commandsIn(line).some(([word = ""]) => TOOL.test(word))) return true;
  if (!beginsCommand(line, reader)) return false;
  const { assigned, program } = readLead(line, reader.rules);
  if (program !== null) return assigned.length > 0 || literal(program) === null;
  // A value such as `mode=fast` may be output, unless it looks like a script's.
  return /["'$`<(]/.test(line) || assigned.some((name) => name === name.toUpperCase() || reader.isVariable(name));
}

function commandsIn(line: string): readonly (readonly string[])[] {
  const all: (readonly string[])[] = [];
  for (let from = 0; from < line.length;) {
    const { end, commands } = statementAt(line, from);
    all.push(...commands);
    from = end;
  }
  return all;
}
