/**
 * Extracts the commands from text pasted from documentation, by removing prompts, list numbers, code fences and program
 * output line by line.
 */
import type { EngineRules } from "./engine-rules.ts";
import { isFilter } from "./filters/index.ts";
import type { PasteFormat } from "./input-buffer.ts";
import { looksLikeCommand, startsWithLacking } from "./lacking.ts";
import { PASSWORD_PROMPT, RESULT } from "./printed.ts";
import { beginsCommand, type CommandRecognizer, isSureBySyntax, usesShellSyntax } from "./recognizer.ts";
import { WRAPPERS } from "./wrappers.ts";

/** How a transcript shows Ctrl-C. The next prompt may follow on the same line. */
export const INTERRUPT = /^[ \t]*\^C(?=[^\w]|\w[\w.-]*@|$)/;

const PROMPTS = [
  // ➜  dir git:(main) ✗
  /^➜ {2}(?!\S*etcd[cu]tl\s)\S+(?: git:\([^)]*\))?(?: ✗)? /,
  // $ % ❯ and Windows prompts
  /^(?:[$＄%❯➜»›]\s|PS [^>]*>|[A-Za-z]:\\[^>]*>)\s*/,
  // root@host:~$   user@host dir %
  /^(?:\([\w.-]+\) )?(?:[\w.-]+|I have no name!)@[\w.-]+(?:[: ][^\s$#%>]*)?\s?[$#%>]\s+/,
  // [root@host ~]#   bash-5.1$   /etc #   host:~$
  /^\[[^\]\n]*\]\s?[$#%>]\s*/,
  /^(?:ba|z|da|k)?sh-[\d.]+[$#]\s*/,
  /^(?:[\w.-]+:)?[~/][\w./~-]*\s?[$#%>❯]\s+/,
];
/** Ambiguous prefixes, which count only if a command follows. The boolean marks those that are prompts. */
const AMBIGUOUS_PREFIXES: readonly (readonly [RegExp, boolean])[] = [
  [/^(?:>|[$!]+)\s*/, true],
  [/^[\w.-]+[$#%>]\s+/, true],
  [/^(?:\(?\d{1,4}[.):、．]?|[①-⑳]|[-*•·▸])\s+/, false],
  [/^(?:step|第|步骤)\s*[\d一二三四五六七八九十]+\s*步?\s*[.:：、)]?\s*/i, false],
];
/** A customized prompt can be anything that ends in one of these signs. */
const CUSTOM_PROMPT: typeof AMBIGUOUS_PREFIXES = [[/^[^#'"|;&][^'"|;&\n]{0,120}?[$#%>❯»λ]\s+/, true]];
/** The root prompt `#`, which also starts a comment. */
const ROOT: typeof AMBIGUOUS_PREFIXES = [[/^#\s*(?=(?:sudo\s+)?(?:\w+=\S*\s+)*(?:\S*etcd[cu]tl|export)\s)/, true]];

const firstWord = (text: string): string => /^[^\s;|&<>]*/.exec(text)?.[0] ?? "";

/** Whether a line starts with a command that can run here, after any variable assignments and `sudo`. */
function isCommand(text: string, reader: CommandRecognizer): boolean {
  if (reader.rules.parsesPastedLines) return beginsCommand(text, reader);
  const bare = text.replace(/^(?:(?:sudo|env|export|set)\s+(?:-\w+\s+)*)?(?:[A-Za-z_]\w*=\S*\s*)*/, "");
  if (bare === "") return text !== "";
  if (reader.rules.skipsLackingPrograms && startsWithLacking(bare, reader.rules)) return true;
  return reader.knows(firstWord(bare)) || (bare !== text && reader.knows(firstWord(text)));
}

interface LinePrefix {
  /** The number of characters before the command. */
  readonly length: number;
  readonly isPrompt: boolean;
}

/**
 * Each look for a further prompt may read the rest of the line, and may read this much between them. That is enough for
 * 32 looks in any line, and for a hundred prompts before a short command.
 */
const readLimit = (line: string): number => 32 * line.length + 20_000;

/** Finds the prefix before a line's command. `root`: whether `#` counts as a prompt. */
function linePrefix(line: string, reader: CommandRecognizer, root: boolean): LinePrefix {
  // Several patterns can match one prefix, so without this table the time would double with each prefix.
  const known = new Map<string, LinePrefix>();
  let left = readLimit(line);
  const prefixOf = (text: string, isRoot: boolean): LinePrefix => {
    const key = `${text.length} ${isRoot}`;
    const isNew = !known.has(key) && (left -= text.length) >= 0;
    if (isNew) known.set(key, firstPrefix(text, reader, isRoot, prefixOf));
    return known.get(key) ?? { length: 0, isPrompt: false };
  };
  return prefixOf(line, root);
}

/** @param prefixOf finds the prefixes that follow the first */
function firstPrefix(
  line: string,
  reader: CommandRecognizer,
  root: boolean,
  prefixOf: (text: string, root: boolean) => LinePrefix,
): LinePrefix {
  const start = /^[\s\u200b\ufeff]*/.exec(line)?.[0].length ?? 0;
  const rest = line.slice(start);
  if (isCommand(rest, reader)) return { length: start, isPrompt: false };
  for (const prompt of PROMPTS) {
    const found = prompt.exec(rest)?.[0].length ?? 0;
    if (found > 0) return { length: start + found + prefixOf(rest.slice(found), false).length, isPrompt: true };
  }
  for (const [sign, isPrompt] of [
    ...AMBIGUOUS_PREFIXES,
    ...(root ? ROOT : []),
    ...(reader.rules.knowsCustomPrompts ? CUSTOM_PROMPT : []),
  ]) {
    const found = sign.exec(rest)?.[0].length ?? 0;
    if (found === 0) continue;
    const after = rest.slice(found);
    if (sign === ROOT[0]?.[0] && reader.rules.tellsCommentsFromRootPrompts && isProse(after, reader)) continue;
    const inner = prefixOf(after, root);
    if (isCommand(after.slice(inner.length), reader))
      return { length: start + found + inner.length, isPrompt: isPrompt || inner.isPrompt };
  }
  return { length: start, isPrompt: false };
}

/** Tells "etcdctl talks to this member" from a command. */
function isProse(text: string, { isSubcommand }: CommandRecognizer): boolean {
  const [, word] = /^etcd[cu]tl\s+([^\s$-]\S*)\s+\S/.exec(text) ?? /^export\s+([^\s=]+)(?:\s|$)/.exec(text) ?? [];
  return word !== undefined && !isSubcommand(word);
}

/** The second alternative steps over blank lines, which would otherwise be read again from each of their starts. */
const FENCE = /^\s*(?:```|~~~)[\w ]*$|^(\s+)/gm;

/** Strips code fences and backticks around commands, and converts PowerShell variables and paths to POSIX form. */
export function stripFences(text: string, rules: EngineRules): string {
  if (!rules.parsesPastedLines) return withoutMarkup(text, rules);
  // A here-document is data, so it stays as it is.
  let tag: string | undefined;
  const lines = text.split("\n").map((line) => {
    const isData = tag !== undefined;
    if (!isData) tag = /(?<!<)<<-?\s*['"\\]?([A-Za-z_]\w*)/.exec(line)?.[1];
    else if (line.replace(/^>/, "").trim() === tag) tag = undefined;
    return isData ? line : withoutMarkup(line.replace(/^<?Ctrl ?[-+] ?C>? *$/i, "^C"), rules);
  });
  return lines.join("\n");
}

function withoutMarkup(text: string, { needsExport }: EngineRules): string {
  return text
    .replace(FENCE, "$1")
    .replace(/^([^\S\n]*)`([^`\n]+)`[ \t]*$/gm, "$1$2")
    .replace(/^([^\S\n]*(?:PS [^>\n]*>\s*)?)\$env:(\w+)\s*=\s*/gm, needsExport ? "$1export $2=" : "$1$2=")
    .replace(/(^|[\s>])\.\\(?=\w)/gm, "$1./");
}

const NAMED = /^\s*(?:sudo\s+)?(?:\w+=\S*\s+)*\S*etcd[cu]tl\s/;
const LEASE_OUTPUT = /^lease [\da-f]{1,16} (granted|revoked|keepalived|already expired|expired or)/;

/** Whether a wrapper runs the tool, as in `docker exec box etcdctl get a`. */
function isWrapped(line: string): boolean {
  return WRAPPERS.has(firstWord(line.trimStart())) && /[\s/'"]etcd[cu]tl(\.exe)?\s/.test(line);
}

/** The tools' own output that begins like a command: versions, usage, and the variables that `member add` prints. */
const TOOL_OUTPUT =
  /^(?:etcd(?:[cu]tl)? [Vv]ersion:|etcd[cu]tl (?:- |.*\[(?:options|flags|command|global options)\])|ETCD_(?:NAME|INITIAL_\w+)=")/;
const ASSIGNMENT = /^([A-Za-z_]\w*)=(?:\$\(.*|`.*|(?:"[^"]*"|'[^']*'|[^\s"'()<>|&;])*\s*(?:[;#].*\s*)?)\s*$/;

/** Whether a variable is used in the rest of the paste. */
export type IsUsed = (name: string) => boolean;

/** Whether a line is a command even among lines of output. */
function isSureCommand(line: string, reader: CommandRecognizer, isUsed: IsUsed): boolean {
  if (TOOL_OUTPUT.test(line)) return false;
  if (reader.rules.parsesPastedLines && isSureBySyntax(line, reader)) return true;
  const [, name] = ASSIGNMENT.exec(line) ?? [];
  // A value such as `mode=fast` looks like an assignment.
  if (name !== undefined) return name === name.toUpperCase() || isUsed(name);
  const isLacking =
    startsWithLacking(line.replace(/^sudo\s+/, ""), reader.rules) || /^(?:docker|kubectl)\s+[a-z-]/.test(line);
  const isAliased = reader.isAlias(firstWord(line)) && /\s\S/.test(line);
  return NAMED.test(line) || isWrapped(line) || /^(?:export|alias)\s+[\w-]+=/.test(line) || isLacking || isAliased;
}

/** Whether the text has a command without a `#`, which then begins comments. */
function hasBareCommand(lines: readonly string[], reader: CommandRecognizer): boolean {
  let isInOutput = false;
  for (const line of lines.map((one) => one.trimStart())) {
    if (line.startsWith("#")) isInOutput = /\s(?:txn|-i)\b|\\$/.test(line);
    else if (!isInOutput && /[\s=]\S/.test(line) && isCommand(line, reader) && !isOutput(line, "plain", reader))
      return true;
    else isInOutput = true;
  }
  return false;
}

/** Detects output that resembles a command without its tool name, such as a lease message or a key named `lock`. */
function isOutput(command: string, look: PasteFormat, reader: CommandRecognizer): boolean {
  if (!reader.rules.knowsLookalikeOutput || look === "line") return false;
  if (reader.rules.knowsToolOutput && look === "names" && /^etcd.*\s/.test(command) && TOOL_OUTPUT.test(command))
    return true;
  if (reader.rules.hasFilters && look === "names" && isFilter(command.trim())) return true;
  const isDialogue = RESULT.test(command.trim()) || PASSWORD_PROMPT.test(command.trim());
  if (reader.rules.siftsPastedInput && isDialogue) return true;
  return LEASE_OUTPUT.test(command) || (look === "names" && reader.isSubcommand(command.trim()));
}

/** Where each variable is last used. A paste is read from its start, so the positions count from its end. */
export function lastUsesIn(text: string): Readonly<Record<string, number>> {
  return Object.fromEntries(
    Array.from(text.matchAll(/\$\{?(\w+)/g), ({ 1: name = "", index }) => [name, text.length - index]),
  );
}

/** A command whose output is a file or a list of variables, which may read like commands. */
export const SHOWS_TEXT =
  /^(?:sudo )?(?:(?:cat|less|more|vim?|nano) +[\w~-]*[./][\w./-]+|env|printenv) *(?:\| *grep .*)?$/;

/** One bare command makes each `#` a comment, so output that only looks like one is replaced by plain output. */
function withoutLookalikes(lines: readonly string[]): readonly string[] {
  let command = "";
  return lines.map((line) => {
    const hasHashSign = /^#\s/.test(line);
    if (hasHashSign) command = line.slice(1).trim();
    if (command === "" || hasHashSign) return line;
    // `# env` may also be a comment above a script's settings.
    const printsValues = /^(?:echo|env|printenv)\b|^etcdctl\s.*\bget\s/.test(command);
    const isShown = printsValues ? /^\w+=\S*$/.test(line) : SHOWS_TEXT.test(command);
    return isShown || TOOL_OUTPUT.test(line.trimStart()) ? "OK" : line;
  });
}

/** Detects the format of pasted text. */
export function pasteFormatOf(text: string, reader: CommandRecognizer): PasteFormat {
  const all = text.split("\n").filter((line) => line.trim() !== "");
  if (all.length < 2) return "line";
  const lines = reader.rules.parsesPastedLines ? withoutLookalikes(all) : all;
  if (all.some((line) => linePrefix(line, reader, false).isPrompt)) return "prompts";
  if (lines.some((line) => NAMED.test(line) || (reader.rules.knowsWrappedTools && isWrapped(line)))) return "names";
  const namesTool = (line: string): boolean =>
    /^\s*(?:alias |\w+=).*etcd[cu]tl\b/.test(line) ||
    reader.isAlias(firstWord(line)) ||
    (reader.rules.parsesPastedLines && /^\s*"?\$\{?[A-Za-z_]\S*\s+\S/.test(line));
  if (reader.rules.hasAliases && lines.some(namesTool)) return "names";
  const hasRoot = lines.some((line) => line.includes("#") && linePrefix(line, reader, true).isPrompt);
  return hasRoot && (!reader.rules.tellsCommentsFromRootPrompts || !hasBareCommand(lines, reader))
    ? "root-prompts"
    : "plain";
}

/** Lines after these are a command's input. If such a line were skipped, both txn branches would run as commands. */
export const LEADS_INPUT = /<<-?\s*['"\w]|\stxn(?:\s+-\S+)*\s*$|^\w+\(".*"\) |^success requests/;

/** Whether a pasted line is output or commentary. `command` is the line without its prefix. */
function isLeftOut(command: string, look: PasteFormat, isPrompt: boolean, reader: CommandRecognizer): boolean {
  if (look === "prompts" || look === "root-prompts") return !isPrompt;
  if (isOutput(command, look, reader)) return true;
  if (reader.rules.parsesPastedLines && usesShellSyntax(command, reader)) return false;
  return look === "names" && !command.startsWith("#") && !LEADS_INPUT.test(command) && !isCommand(command, reader);
}

/** The offset of the command in a line; null if the line has none. */
export function commandAt(line: string, look: PasteFormat, reader: CommandRecognizer, isUsed: IsUsed): number | null {
  const { length, isPrompt } = linePrefix(line, reader, look === "line" || look === "root-prompts");
  const command = line.slice(length);
  // Some articles mark output with `>`, and a list in YAML may hold assignments.
  const isMarked = look !== "line" && (LEASE_OUTPUT.test(command) || /^\s*- \w+=\S*\s*$/.test(line));
  if (reader.rules.parsesPastedLines && isMarked) return null;
  if (
    look === "prompts" &&
    reader.rules.runsUnpromptedCommands &&
    !command.startsWith("#") &&
    isSureCommand(command, reader, isUsed)
  )
    return length;
  if (look === "root-prompts" && reader.rules.parsesPastedLines) {
    const sign = /^#\s*/.exec(command)?.[0].length ?? 0;
    const after = command.slice(sign);
    const isPrompted =
      sign > 0 && (SHOWS_TEXT.test(after.trim()) || (isCommand(after, reader) && /\s[-+|$>]/.test(after)));
    if (!isProse(after, reader) && (isPrompted || isSureCommand(after, reader, isUsed))) return length + sign;
  }
  return command.trim() === "" || isLeftOut(command, look, isPrompt, reader) ? null : length;
}

/** A `likely` command, such as `put a 1`, could also be a transaction's request. A `sure` one is only for a shell. */
export type LineKind = "sure" | "likely" | "other";

export function kindOfLine(line: string, look: PasteFormat, reader: CommandRecognizer): LineKind {
  const start = commandAt(line, look, reader, () => false);
  const command = line.slice(start ?? 0);
  if (start === null || command.startsWith("#")) return "other";
  if (isSureCommand(command, reader, () => false)) return "sure";
  const word = firstWord(command);
  const isKnown = isCommand(command, reader) || usesShellSyntax(command, reader) || looksLikeCommand(command);
  if (word.includes("(") || !(isKnown || look.endsWith("prompts"))) return "other";
  if (look.endsWith("prompts") && /[^\s>]/.test(line.slice(0, start))) return "sure";
  return /^(?:get|put|del)$/.test(word) || !/\s\S/.test(command) ? "likely" : "sure";
}
