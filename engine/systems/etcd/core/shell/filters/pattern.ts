/**
 * POSIX regular expressions. JavaScript's own can take exponential time, and do not prefer the longest match. This
 * matcher carries a set of positions through the expression, and counts its work.
 */
import { Unsupported } from "./filter.ts";

const LIMITS = { length: 1_000, repeats: 255, depth: 32 };

/** Maps the positions at which a part may begin to those at which it may end. */
export type Pattern = (line: string, from: ReadonlySet<number>) => ReadonlySet<number>;

export interface Dialect {
  readonly syntax: "basic" | "extended" | "fixed";
  readonly ignoresCase: boolean;
  readonly isStrict: boolean;
  readonly spend: (steps: number) => void;
}

const CLASSES: Readonly<Record<string, string>> = {
  alpha: "A-Za-z",
  digit: "0-9",
  alnum: "A-Za-z0-9",
  upper: "A-Z",
  lower: "a-z",
  xdigit: "0-9A-Fa-f",
  space: " \\t-\\r",
  blank: " \\t",
  punct: "!-/:-@\\[-`{-~",
  print: " -~",
};

export const isWordAt = (line: string, at: number): boolean => /\w/.test(line.charAt(at));

const ANCHORS: Readonly<Record<string, (line: string, at: number) => boolean>> = {
  "^": (_, at) => at === 0,
  $: (line, at) => at === line.length,
  "\\b": (line, at) => isWordAt(line, at - 1) !== isWordAt(line, at),
  "\\<": (line, at) => !isWordAt(line, at - 1) && isWordAt(line, at),
  "\\>": (line, at) => isWordAt(line, at - 1) && !isWordAt(line, at),
};

const TOKEN = /\[\^?\]?(?:\[:\w+:\]|[^\]])*\]|\\?\{\d*,?\d*\\?\}|\\?[^]/g;
const escaped = (letter: string): string => `\\x${letter.charCodeAt(0).toString(16).padStart(2, "0")}`;

export function compile(source: string, { syntax, ignoresCase, isStrict, spend }: Dialect): Pattern {
  if (source.length > LIMITS.length) throw new Unsupported(`with a pattern of over ${LIMITS.length} characters`);
  const tokens = syntax === "fixed" ? source.split("").map(escaped) : tokensOf(source, syntax);
  if (isStrict && syntax !== "fixed" && isDoubtful(source, syntax, tokens)) throw new Unsupported(`'${source}'`);
  const where =
    (holds: (line: string, at: number) => boolean, width: number): Pattern =>
    (line, from) => {
      spend(from.size + 1);
      const ends = new Set<number>();
      for (const at of from) if (holds(line, at)) ends.add(at + width);
      return ends;
    };
  function atom(token: string, depth: number): Pattern {
    if (token === "(") {
      const inner = choice(depth + 1);
      if (tokens.shift() !== ")") throw new Unsupported(source);
      return inner;
    }
    const anchor = ANCHORS[token];
    if (anchor !== undefined) return where(anchor, 0);
    const one = characterOf(token, ignoresCase);
    return where((line, at) => one.test(line.charAt(at)), 1);
  }
  function choice(depth: number): Pattern {
    if (depth > LIMITS.depth) throw new Unsupported(`with over ${LIMITS.depth} nested groups`);
    let parts: Pattern[] = [];
    const branches = [parts];
    const isOver = (): boolean => tokens.length === 0 || (depth > 0 && tokens[0] === ")");
    while (!isOver()) {
      const token = tokens.shift() ?? "";
      const bounds = boundsOf(token);
      const last = bounds && parts.pop();
      if (token === "|") branches.push((parts = []));
      else parts.push(bounds && last ? repeated(last, bounds) : atom(token, depth));
    }
    return (line, from) =>
      new Set(branches.flatMap((branch) => [...branch.reduce((ends, part) => part(line, ends), from)]));
  }
  return choice(0);
}

export const positionsIn = (line: string): number[] => Array.from({ length: line.length + 1 }, (_, at) => at);

export const matchesIn = (line: string, pattern: Pattern): boolean =>
  pattern(line, new Set(positionsIn(line))).size > 0;

/** Whether POSIX leaves the pattern undefined, or GNU gives it a meaning that this matcher lacks. */
function isDoubtful(source: string, syntax: Dialect["syntax"], tokens: readonly string[]): boolean {
  const count = (wanted: string): number => tokens.filter((token) => token === wanted).length;
  const isOther = (token: string): boolean =>
    (syntax === "basic" && token === "\\{") ||
    /^\\[B`']?$|^\[\^?\]$|^\[:.*:\]$|.\[[.=]/.test(token) ||
    [...token.matchAll(/\[:(\w+):\]/g)].some(([, name = ""]) => !Object.hasOwn(CLASSES, name));
  const isBadRepeat = (token: string, i: number): boolean => {
    const [least, most = 0] = boundsOf(token) ?? [];
    const before = tokens[i - 1] ?? "(";
    return least !== undefined && (least > most || token === "{}" || /^[(|]$/.test(before) || before in ANCHORS);
  };
  return (source.match(TOKEN) ?? []).some(isOther) || tokens.some(isBadRepeat) || count("(") !== count(")");
}

/** Rewrites both dialects as one: an operator stands bare, and a literal is a hexadecimal escape. */
function tokensOf(source: string, syntax: "basic" | "extended"): string[] {
  const split = (source.match(TOKEN) ?? []).flatMap((token) =>
    /^\\?\{./.test(token) && token.startsWith("\\") !== (syntax === "basic") ? (token.match(/\\?./g) ?? []) : token,
  );
  return split.map((token, i) => {
    const bare = token.replaceAll("\\", "");
    if (token.startsWith("[") || /^\\[wWsSb<>]$/.test(token) || token === ".") return token;
    if (/^\\[1-9]$/.test(token)) throw new Unsupported(`with the back-reference ${token}`);
    if (/^\{./.test(bare)) return bare;
    const isFirst = i === 0 || /^\\[(|]$/.test(split[i - 1] ?? "");
    const isLast = i === split.length - 1 || /^\\[)|]$/.test(split[i + 1] ?? "");
    const isBasicOperator = /^(?:\\[()|+?]|\*)$/.test(token) || (token === "^" && isFirst) || (token === "$" && isLast);
    const isOperator = syntax === "basic" ? isBasicOperator : /^[()|+?*^$]$/.test(token);
    return isOperator ? bare : escaped(token.slice(-1));
  });
}

/** An expression for one character cannot backtrack. */
function characterOf(token: string, ignoresCase: boolean): RegExp {
  const [, not, members] = /^\[(\^?)(.*)\]$/s.exec(token) ?? [];
  const set = members?.replaceAll(/\[:(\w+):\]|[^-]/g, (one, name?: string) => CLASSES[name ?? ""] ?? escaped(one));
  const source = set === undefined ? token.replace(/^[*+?)]$/, escaped) : `[${not}${set}]`;
  try {
    return new RegExp(source, ignoresCase ? "is" : "s");
  } catch {
    throw new Unsupported(token);
  }
}

function boundsOf(token: string): readonly [least: number, most: number] | undefined {
  if (token === "*" || token === "+") return [token === "*" ? 0 : 1, Infinity];
  if (token === "?") return [0, 1];
  const [all, least, comma, most] = /^\{(\d*)(,?)(\d*)\}$/.exec(token) ?? [];
  if (all === undefined) return undefined;
  if (Math.max(Number(least), Number(most)) > LIMITS.repeats) throw new Unsupported(token);
  return [Number(least), comma === "" ? Number(least) : Number(most || Infinity)];
}

function repeated(part: Pattern, [least, most]: readonly [number, number]): Pattern {
  return (line, from) => {
    let newest = from;
    for (let count = 0; count < least; count += 1) newest = part(line, newest);
    const ends = new Set(newest);
    for (let count = least; count < most && newest.size > 0; count += 1) {
      newest = new Set([...part(line, newest)].filter((at) => !ends.has(at)));
      for (const at of newest) ends.add(at);
    }
    return ends;
  };
}
