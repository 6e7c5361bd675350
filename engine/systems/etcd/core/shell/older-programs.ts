/**
 * The programs of the engines without `hasStrictPrograms`, which ignore the options and conversions that they lack.
 * Stored runs depend on their exact output. In later engines, `lock` and `watch` come here only for a program that no
 * shell has started, which is usually one that does not exist.
 */
import { type Bytes, fromText } from "../api/bytes.ts";
import { quote } from "../go/quote.ts";
import { MADE_TEXT_MAX, plainName, type Readable } from "./programs.ts";

export interface ProgramResult {
  readonly stdout: Bytes;
  /** The error that Go's exec would report; null on success. */
  readonly error: string | null;
}

const tooLong = (name: string): ProgramResult => ({
  stdout: "",
  error: `${name}: the output is longer than ${MADE_TEXT_MAX} characters`,
});

/** @param args the program name, followed by its arguments */
export function runOlderProgram(
  args: readonly string[],
  env: () => Readonly<Record<string, string>>,
  from?: Readable,
): ProgramResult {
  const [name = "", ...rest] = args;
  switch (plainName(name)) {
    case "printf":
      return printf(rest);
    case "cat":
      return cat(rest, from);
    case "mkdir":
      // Always behaves like `mkdir -p`, because the directories of a real machine do not exist here.
      for (const path of rest) if (!path.startsWith("-")) from?.files.makeFolder(path);
      return { stdout: "", error: null };
    case "echo":
      return { stdout: fromText(echo(rest)), error: null };
    case "printenv":
    case "env":
      return printenv(rest, env());
    case "true":
      return { stdout: "", error: null };
    case "false":
      return { stdout: "", error: "exit status 1" };
    default:
      return { stdout: "", error: notFound(name) };
  }
}

/** The error of Go's exec for a program that does not exist. */
function notFound(name: string): string {
  if (name.includes("/")) return `fork/exec ${name}: no such file or directory`;
  return `exec: ${quote(name)}: executable file not found in $PATH`;
}

/** Supports the coreutils options `-n`, `-e` and `-E`. */
function echo(words: readonly string[]): string {
  let newline = true;
  let escapes = false;
  let first = 0;
  for (; first < words.length && /^-[neE]+$/.test(words[first] as string); first += 1) {
    const option = words[first] as string;
    if (option.includes("n")) newline = false;
    if (option.includes("e")) escapes = true;
    if (option.includes("E")) escapes = false;
  }
  const text = words.slice(first).join(" ");
  const plain = escapes ? unescaped(text) : text;
  return newline ? `${plain}\n` : plain;
}

const unescaped = (text: string): string =>
  text.replace(/\\([nt\\])/g, (_, c: string) => ({ n: "\n", t: "\t", "\\": "\\" })[c] ?? "");

/** Supports `%s`, `%d` and `%%`. The format is reused while arguments remain. */
function printf([format = "", ...words]: readonly string[]): ProgramResult {
  let [text, used] = ["", 0];
  for (;;) {
    text += unescaped(format).replace(/%([sdi%])/g, (_, kind: string) =>
      kind === "%" ? "%" : (words[(used += 1) - 1] ?? (kind === "s" ? "" : "0")),
    );
    if (text.length > MADE_TEXT_MAX) return tooLong("printf");
    if (used === 0 || used >= words.length) return { stdout: fromText(text), error: null };
  }
}

function cat(names: readonly string[], from: Readable | undefined): ProgramResult {
  let stdout = "";
  for (const name of names.length === 0 ? ["-"] : names) {
    const content = name === "-" ? (from?.stdin ?? "") : (from?.files.read(name) ?? null);
    if (content === null) return { stdout, error: `cat: ${name}: No such file or directory` };
    stdout += content;
    if (stdout.length > MADE_TEXT_MAX) return tooLong("cat");
  }
  return { stdout, error: null };
}

function printenv(names: readonly string[], env: Readonly<Record<string, string>>): ProgramResult {
  const lines = names.length === 0 ? Object.entries(env).map(([name, value]) => `${name}=${value}`) : [];
  for (const name of names) if (env[name] !== undefined) lines.push(env[name]);
  if (lines.reduce((sum, { length }) => sum + length, 0) > MADE_TEXT_MAX) return tooLong("printenv");
  const missing = names.some((name) => env[name] === undefined);
  return { stdout: fromText(lines.map((line) => `${line}\n`).join("")), error: missing ? "exit status 1" : null };
}
