/**
 * Command resolution as in cobra, etcdctl's CLI library: finds the command that the arguments name, or produces cobra's
 * error. Usage text is in `usage.ts`. (pkg.go.dev/github.com/spf13/cobra)
 */
import { type Flag, flag, type FlagValues, parseFlags } from "./flags.ts";
import { quote } from "../../go/quote.ts";

export interface CobraCommand {
  readonly name: string;
  /** The command name, followed by its argument syntax. */
  readonly use: string;
  readonly short: string;
  /** A longer description; may be empty. */
  readonly long: string;
  readonly flags: readonly Flag[];
  /** Flags that subcommands inherit. */
  readonly persistent: readonly Flag[];
  /** In the order used for suggestions. Usage sorts them by name. */
  readonly commands: readonly CobraCommand[];
  /** False for a command that only groups subcommands. */
  readonly runnable: boolean;
  /** The exact number of arguments, if cobra enforces one. */
  readonly wordCount: number | null;
  /** The valid arguments; empty allows any. */
  readonly choices: readonly string[];
  /** Example text; may be empty. */
  readonly example: string;
  /** Subcommand names by usage heading. If empty, the usage lists them under a single heading. */
  readonly groups: Readonly<Record<string, readonly string[]>>;
  /** Whether the usage line ends with `[flags]`. */
  readonly flagsInUseLine: boolean;
}

/** The commands from the root down to a subcommand. */
export type Path = readonly CobraCommand[];

export const command = (
  use: string,
  short: string,
  flags: readonly Flag[] = [],
  more: Partial<CobraCommand> = {},
): CobraCommand => ({
  name: use.replace(/ .*/s, ""),
  use,
  short,
  long: "",
  flags,
  persistent: [],
  commands: [],
  runnable: true,
  wordCount: null,
  choices: [],
  example: "",
  groups: {},
  flagsInUseLine: true,
  ...more,
});

export const family = (
  use: string,
  short: string,
  commands: readonly CobraCommand[],
  more: Partial<CobraCommand> = {},
) => command(use, short, [], { commands, runnable: false, ...more });

/** The full command name, such as "etcdctl member add". */
export const pathText = (path: Path): string => path.map(({ name }) => name).join(" ");

const last = (path: Path): CobraCommand => path.at(-1) as CobraCommand;

/** Every command has `--help`. */
function helpFlag(path: Path): Flag {
  const { name } = last(path);
  return flag("bool", "help", `help for ${name === "" ? "this command" : name}`, "", "h");
}

/** The command's own flags, including its persistent flags. */
export function localFlags(path: Path): readonly Flag[] {
  const own = [...last(path).flags, ...last(path).persistent];
  return byName(own.some(({ name }) => name === "help") ? own : [...own, helpFlag(path)]);
}

export function inheritedFlags(path: Path): readonly Flag[] {
  return byName(path.slice(0, -1).flatMap((of) => of.persistent));
}

/** Sorts subcommands by name, as the usage lists them. */
export const sorted = (commands: readonly CobraCommand[]) => commands.toSorted((a, b) => (a.name < b.name ? -1 : 1));

const byName = (flags: readonly Flag[]) => [...flags].sort((a, b) => (a.name < b.name ? -1 : 1));

export type Found =
  | { readonly type: "run"; readonly path: Path; readonly flags: FlagValues }
  | { readonly type: "help"; readonly path: Path }
  /** Unknown command. No usage is printed. */
  | { readonly type: "unknown"; readonly error: string }
  /** Invalid flags or arguments. The command's usage is printed. */
  | { readonly type: "mistake"; readonly path: Path; readonly error: string };

/** Resolves `args` to a command with its parsed flags, a request for help, or an error. */
export function resolve(root: CobraCommand, args: readonly string[]): Found {
  const { path, rest } = descend([root], args);
  const spec = last(path);
  const left = withoutFlags(path, rest);
  if (path.length === 1 && spec.commands.length > 0 && left.length > 0)
    return { type: "unknown", error: unknownCommand(path, left[0] as string) };
  const parsed = parseFlags([...localFlags(path), ...inheritedFlags(path)], rest);
  if (!parsed.ok) return { type: "mistake", path, error: parsed.error };
  if (parsed.values["help"] === true || !spec.runnable) return { type: "help", path };
  const error = argumentsError(path, parsed.words) ?? missingFlags(path, parsed);
  return error === null ? { type: "run", path, flags: parsed } : { type: "mistake", path, error };
}

function argumentsError(path: Path, words: readonly string[]): string | null {
  const { wordCount, choices } = last(path);
  const about = (word: string) => `${quote(word)} for ${quote(pathText(path))}`;
  if (wordCount === 0 && words[0] !== undefined) return `unknown command ${about(words[0])}`;
  if (wordCount !== null && words.length !== wordCount) return `accepts ${wordCount} arg(s), received ${words.length}`;
  const other = words.find((word) => choices.length > 0 && !choices.includes(word));
  return other === undefined ? null : `invalid argument ${about(other)}`;
}

function missingFlags(path: Path, { changed }: FlagValues): string | null {
  const missing = localFlags(path).filter(({ name, isRequired }) => isRequired === true && !changed.includes(name));
  return missing.length === 0 ? null : `required flag(s) ${missing.map(({ name }) => quote(name)).join(", ")} not set`;
}

/** Finds the command for `help WORD…`, or null. Extra words after a subcommand are ignored. */
export function lookUp(root: CobraCommand, words: readonly string[]): Path | null {
  const { path, rest } = descend([root], words);
  return path.length === 1 && withoutFlags(path, rest).length > 0 ? null : path;
}

function descend(path: Path, args: readonly string[]): { readonly path: Path; readonly rest: readonly string[] } {
  const word = withoutFlags(path, args)[0];
  const next = word === undefined ? null : child(last(path), word);
  return next === null
    ? { path, rest: args }
    : descend([...path, next], withoutCommandName(path, args, word as string));
}

/** Finds a subcommand by its name or by an unambiguous prefix. */
function child({ commands }: CobraCommand, word: string): CobraCommand | null {
  const exact = commands.find((of) => of.name === word);
  if (exact !== undefined) return exact;
  const beginning = commands.filter((of) => of.name.startsWith(word));
  return beginning.length === 1 ? (beginning[0] as CobraCommand) : null;
}

/**
 * Whether a flag consumes the next word during command lookup. An unknown flag does, since it may belong to a
 * subcommand. `--help` is unknown at this stage, because cobra adds it after the lookup.
 */
function takesNext(path: Path, word: string): boolean {
  const known = [...last(path).flags, ...last(path).persistent, ...inheritedFlags(path)];
  if (word.startsWith("--")) {
    if (word.includes("=")) return false;
    return known.find((of) => of.name === word.slice(2))?.type !== "bool";
  }
  if (word.includes("=") || word.length !== 2) return false;
  return known.find((of) => of.shorthand === word[1])?.type !== "bool";
}

const isFlag = (word: string) => word.startsWith("-") && word.length > 1;

function withoutFlags(path: Path, args: readonly string[]): readonly string[] {
  const words: string[] = [];
  for (let i = 0; i < args.length; i += 1) {
    const word = args[i] as string;
    if (word === "--") break;
    if (isFlag(word)) {
      if (takesNext(path, word)) i += 1;
    } else if (word !== "" && word !== "-") words.push(word);
  }
  return words;
}

/** Removes the first occurrence of the command name from `args`, skipping flag values. */
function withoutCommandName(path: Path, args: readonly string[], name: string): readonly string[] {
  for (let i = 0; i < args.length; i += 1) {
    const word = args[i] as string;
    if (word === "--") break;
    if (isFlag(word)) {
      if (takesNext(path, word)) i += 1;
    } else if (word === name) return [...args.slice(0, i), ...args.slice(i + 1)];
  }
  return args;
}

function unknownCommand(path: Path, word: string): string {
  const guesses = last(path).commands.filter((of) => of.name !== "help" && resembles(of.name, word));
  const list = guesses.length === 0 ? "" : `\n\nDid you mean this?\n${guesses.map((of) => `\t${of.name}\n`).join("")}`;
  return `unknown command ${quote(word)} for ${quote(pathText(path))}${list}`;
}

function resembles(name: string, word: string): boolean {
  const typed = word.toLowerCase();
  if (typed.length > name.length + 2) return false;
  if (name.toLowerCase().startsWith(typed)) return true;
  return typed.length >= name.length - 2 && editDistance(name.toLowerCase(), typed) <= 2;
}

/** Levenshtein distance over UTF-16 code units. */
function editDistance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i += 1) {
    const next = [i];
    for (let j = 1; j <= b.length; j += 1) {
      const kept = (row[j - 1] as number) + (a[i - 1] === b[j - 1] ? 0 : 1);
      next.push(Math.min((row[j] as number) + 1, (next[j - 1] as number) + 1, kept));
    }
    row = next;
  }
  return row[b.length] as number;
}
