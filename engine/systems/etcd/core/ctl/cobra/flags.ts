/**
 * Flag parsing as in pflag, which etcdctl uses: types, defaults, shorthands and error messages.
 *
 * Conformance tests compare the messages with the real tool's, which no JavaScript parser reproduces exactly.
 * (pkg.go.dev/github.com/spf13/pflag)
 */
import { unreachable } from "../../../../../base/assert.ts";
import { quote } from "../../go/quote.ts";
import { parseBool, type Parsed, parseDuration, parseInt64, parseUint64, toSafeNumber } from "../../go/strconv.ts";

export type FlagType = "bool" | "string" | "int" | "int64" | "uint" | "duration" | "stringSlice";

export interface Flag {
  readonly name: string;
  /** The one-letter form; empty if there is none. */
  readonly shorthand: string;
  readonly type: FlagType;
  /** The default value, as printed in the usage. */
  readonly default: string;
  readonly usage: string;
  /** Omitted from the usage. */
  readonly isHidden?: true;
  readonly isRequired?: true;
}

/** Integers are clamped to the safe integer range. Durations are in microseconds. */
export type FlagValue = boolean | string | number | readonly string[];

export interface FlagValues {
  readonly values: Readonly<Record<string, FlagValue>>;
  /** The names of the flags that were set explicitly. */
  readonly changed: readonly string[];
  /** Positional arguments. */
  readonly words: readonly string[];
}

export const flag = (type: FlagType, name: string, usage: string, preset = "", shorthand = ""): Flag => ({
  name,
  shorthand,
  type,
  usage,
  default: preset === "" ? zeroText(type) : preset,
});

function zeroText(type: FlagType): string {
  switch (type) {
    case "bool":
      return "false";
    case "int":
    case "int64":
    case "uint":
      return "0";
    case "duration":
      return "0s";
    case "string":
      return "";
    case "stringSlice":
      return "[]";
    default:
      return unreachable(type);
  }
}

/** The flag's default value. */
export function defaultOf(of: Flag): FlagValue {
  if (of.type === "stringSlice")
    return of.default
      .slice(1, -1)
      .split(",")
      .filter((part) => part !== "");
  const preset = read(of, of.default);
  return preset.ok ? preset.value : of.default;
}

/** Parses `text` according to the flag's type. */
function read({ type }: Flag, text: string): Parsed<FlagValue> {
  switch (type) {
    case "bool":
      return parseBool(text);
    case "string":
      return { ok: true, value: text };
    case "int":
    case "int64":
    case "uint": {
      const parsed = type === "uint" ? parseUint64(text, 0) : parseInt64(text, 0);
      return parsed.ok ? { ok: true, value: toSafeNumber(parsed.value) } : parsed;
    }
    case "duration":
      return parseDuration(text);
    case "stringSlice":
      return readList(text);
    default:
      return unreachable(type);
  }
}

/** Parses one line of comma-separated values, which may be quoted (Go's encoding/csv). */
function readList(text: string): Parsed<readonly string[]> {
  const items: string[] = [];
  let at = 0;
  const wrong = (column: number, why: string): Parsed<never> => ({
    ok: false,
    error: `parse error on line 1, column ${column}: ${why}`,
  });
  if (text === "") return { ok: true, value: items };
  for (;;) {
    if (text[at] === '"') {
      const quoted = /"((?:[^"]|"")*)"/y;
      quoted.lastIndex = at;
      const found = quoted.exec(text);
      if (found === null) return wrong(text.length + 1, 'extraneous or missing " in quoted-field');
      items.push((found[1] as string).replaceAll('""', '"'));
      at += found[0].length;
      if (at < text.length && text[at] !== ",") return wrong(at, 'extraneous or missing " in quoted-field');
    } else {
      const comma = text.indexOf(",", at);
      const item = text.slice(at, comma < 0 ? text.length : comma);
      if (item.includes('"')) return wrong(at + item.indexOf('"') + 1, 'bare " in non-quoted-field');
      items.push(item);
      at += item.length;
    }
    if (at >= text.length) return { ok: true, value: items };
    at += 1;
  }
}

/** The error message for an invalid flag value. */
function invalidArgument(of: Flag, text: string, why: string): string {
  const name = of.shorthand === "" ? `--${of.name}` : `-${of.shorthand}, --${of.name}`;
  return `invalid argument ${quote(text)} for ${quote(name)} flag: ${why}`;
}

export type FlagParseResult =
  | ({ readonly ok: true } & FlagValues)
  /** `error` is pflag's message for the first invalid flag. */
  | { readonly ok: false; readonly error: string };

/** Separates flags from positional arguments. Flags may appear anywhere before a bare `--`. */
export function parseFlags(flags: readonly Flag[], args: readonly string[]): FlagParseResult {
  const values: Record<string, FlagValue> = Object.fromEntries(flags.map((of) => [of.name, defaultOf(of)]));
  const changed = new Set<string>();
  const words: string[] = [];
  const set = (of: Flag, text: string): string | null => {
    const parsed = read(of, text);
    if (!parsed.ok) return invalidArgument(of, text, parsed.error);
    // A list flag replaces the default on first use, and appends when repeated.
    const before = values[of.name];
    const grows = of.type === "stringSlice" && changed.has(of.name);
    values[of.name] = grows ? [...(before as readonly string[]), ...(parsed.value as readonly string[])] : parsed.value;
    changed.add(of.name);
    return null;
  };
  const rest = [...args];
  while (rest.length > 0) {
    const word = rest.shift() as string;
    if (word.length < 2 || !word.startsWith("-")) {
      words.push(word);
      continue;
    }
    if (word === "--") {
      words.push(...rest);
      break;
    }
    const error = word.startsWith("--")
      ? parseLongFlag(flags, word, rest, set)
      : parseShortFlags(flags, word, rest, set);
    if (error !== null) return { ok: false, error };
  }
  return { ok: true, values, changed: [...changed], words };
}

type SetFlag = (of: Flag, text: string) => string | null;

function parseLongFlag(flags: readonly Flag[], word: string, rest: string[], set: SetFlag): string | null {
  const body = word.slice(2);
  if (/^[-=]/.test(body)) return `bad flag syntax: ${word}`;
  const equals = body.indexOf("=");
  const name = equals < 0 ? body : body.slice(0, equals);
  const of = flags.find((one) => one.name === name);
  if (of === undefined) return `unknown flag: --${name}`;
  if (equals >= 0) return set(of, body.slice(equals + 1));
  if (of.type === "bool") return set(of, "true");
  const next = rest.shift();
  return next === undefined ? `flag needs an argument: ${word}` : set(of, next);
}

/** Parses shorthands such as `-abc`. The first non-boolean flag takes the rest of the word, or else the next word. */
function parseShortFlags(flags: readonly Flag[], word: string, rest: string[], set: SetFlag): string | null {
  let letters = word.slice(1);
  while (letters !== "") {
    const letter = letters[0] as string;
    const of = flags.find((one) => one.shorthand === letter);
    if (of === undefined) return `unknown shorthand flag: ${quoteLetter(letter)} in -${letters}`;
    let error: string | null;
    let left = "";
    if (letters.length > 2 && letters[1] === "=") error = set(of, letters.slice(2));
    else if (of.type === "bool") {
      error = set(of, "true");
      left = letters.slice(1);
    } else if (letters.length > 1) error = set(of, letters.slice(1));
    else {
      const next = rest.shift();
      if (next === undefined) return `flag needs an argument: ${quoteLetter(letter)} in -${letters}`;
      error = set(of, next);
    }
    if (error !== null) return error;
    letters = left;
  }
  return null;
}

/** Go's `%q` of a byte. */
function quoteLetter(letter: string): string {
  if (letter === "'") return "'\\''";
  const quoted = quote(letter).slice(1, -1);
  return `'${quoted === '\\"' ? '"' : quoted}'`;
}
