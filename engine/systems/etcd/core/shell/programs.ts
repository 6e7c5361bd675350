/** The console's programs that end at once. They run at the prompt, and under `lock` and `watch`. */
import { HOUR, type Micros, SECOND } from "../../../../base/units.ts";
import { type Bytes, fromText } from "../api/bytes.ts";
import { date } from "./date.ts";
import type { EngineRules } from "./engine-rules.ts";
import type { Variables } from "./expand.ts";
import type { Files } from "./files.ts";
import { type Filtered, optionsOf, Unsupported } from "./filters/filter.ts";
import { echo, printf } from "./printf.ts";

/**
 * The most characters that variables and programs may produce before the console next waits. Without a limit, forty
 * repetitions of `a=$a$a` would ask for a terabyte.
 */
export const MADE_TEXT_MAX = 64_000_000;

export interface Readable {
  /** Null for the keyboard, which only the tools can read. */
  readonly stdin: Bytes | null;
  readonly files: Files;
}

export interface ProgramContext extends Readable {
  readonly env: () => Variables;
  readonly wallClock: Micros;
}

type Program = (args: readonly string[], context: ProgramContext) => Filtered;

const PROGRAMS: ReadonlyMap<string, Program> = new Map(
  Object.entries<Program>({
    echo: (args) => ({ stdout: echo(args) }),
    printf: (args) => concatenated("printf", printf(args)),
    date: (args, { wallClock }) => ({ stdout: fromText(date(args, wallClock)) }),
    true: () => ({ stdout: "" }),
    false: () => ({ stdout: "", code: 1 }),
    cat,
    mkdir,
    printenv,
    env: (args, context) => {
      if (args.length > 0) throw new Unsupported(args[0] ?? "");
      return printenv([], context);
    },
  }),
);

export const plainName = (name: string): string => name.replace(/^(\/usr)?\/bin\//, "");

export const isProgram = (name: string, rules: EngineRules): boolean =>
  PROGRAMS.has(plainName(name)) && (rules.hasStrictPrograms || plainName(name) !== "date");

/** @returns the result, or the words for a form that the console lacks */
export function runProgram([name = "", ...args]: readonly string[], context: ProgramContext): Filtered | Unsupported {
  try {
    return PROGRAMS.get(plainName(name))?.(args, context) ?? new Unsupported(name);
  } catch (thrown) {
    if (thrown instanceof Unsupported) return new Unsupported(`${name} ${thrown.what}`);
    throw thrown;
  }
}

/** Null if there is no such file. */
export function readInput(path: string, { stdin, files }: Readable): Bytes | null {
  if (path !== "-") return path === "/dev/null" ? "" : files.read(path);
  if (stdin === null) throw new Unsupported("without a pipe or a file");
  return stdin;
}

function concatenated(name: string, pieces: Iterable<Bytes>): Filtered {
  let stdout = "";
  for (const piece of pieces) {
    stdout += piece;
    if (stdout.length > MADE_TEXT_MAX)
      return { stdout: "", code: 1, error: `${name}: the output is longer than ${MADE_TEXT_MAX} characters` };
  }
  return { stdout };
}

const failures = (errors: readonly string[]): Partial<Filtered> =>
  errors.length === 0 ? {} : { code: 1, error: errors.join("\n") };

function cat(args: readonly string[], context: ProgramContext): Filtered {
  const { words } = optionsOf(args, "");
  const paths = words.length === 0 ? ["-"] : words;
  const stdinAt = paths.indexOf("-");
  const contents = paths.map((path, i) => (path === "-" && i > stdinAt ? "" : readInput(path, context)));
  const errors = paths
    .filter((_, i) => contents[i] === null)
    .map((path) => `cat: ${path}: ${context.files.hasFolder(path) ? "Is a directory" : "No such file or directory"}`);
  return {
    ...failures(errors),
    ...concatenated(
      "cat",
      contents.map((content) => content ?? ""),
    ),
  };
}

/** This always creates the parents, because the directories of a real machine do not exist here. */
function mkdir(args: readonly string[], { files }: ProgramContext): Filtered {
  const { given, words } = optionsOf(args, "pm:", { parents: "p" });
  const errors = words.length === 0 ? ["mkdir: missing operand"] : [];
  for (const path of words)
    if (files.read(path) === null && (given.has("p") || !files.hasFolder(path))) files.makeFolder(path);
    else errors.push(`mkdir: cannot create directory '${path}': File exists`);
  return { stdout: "", ...failures(errors) };
}

function printenv(args: readonly string[], context: ProgramContext): Filtered {
  const { words } = optionsOf(args, "");
  const env = new Map(Object.entries(context.env()));
  const lines =
    words.length === 0 ? [...env].map((entry) => entry.join("=")) : words.flatMap((name) => env.get(name) ?? []);
  const result = concatenated(
    "printenv",
    lines.map((line) => `${line}\n`),
  );
  return { code: Number(lines.length < words.length), ...result, stdout: fromText(result.stdout) };
}

const UNITS: Readonly<Record<string, Micros>> = { "": SECOND, s: SECOND, m: 60 * SECOND, h: HOUR, d: 24 * HOUR };

/** The duration of `sleep`, at most one day; null if the arguments are invalid. */
export function sleepSpan(words: readonly string[]): Micros | null {
  let span = 0;
  for (const word of words) {
    const [, count, unit = ""] = /^(\d+|\d*\.\d+)([smhd]?)$/.exec(word) ?? [];
    if (count === undefined) return null;
    span += Math.round(Number(count) * (UNITS[unit] as Micros));
  }
  return words.length === 0 || span > 24 * HOUR ? null : Math.max(1, span);
}
