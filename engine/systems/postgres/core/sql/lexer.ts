/** Splits SQL into tokens, following the chapter "Lexical Structure" of the PostgreSQL manual. */
import { utf8Length } from "../../../../base/bytes.ts";
import { isEngine8 } from "../engine8.ts";
import { fail, unsupported } from "../errors.ts";

export interface SqlToken {
  readonly kind: "word" | "name" | "string" | "number" | "sign";
  /** The normalised text: words are lowercased, and strings and quoted identifiers lose their quotes. */
  readonly text: string;
  readonly typed: string;
}

/** The parser and the evaluator are recursive, so this limit bounds their stack depth. */
const TOKENS_MAX = 1_000;
const LENGTH_MAX = 100_000;
const NAME_BYTES_MAX = 63;

const VALUES = String.raw`(?<word>[a-z_\u0080-\uffff][\w$\u0080-\uffff]*)|(?<number>\d+(?:\.\d*)?|\.\d+)|'(?<string>(?:[^']|'')*)'(?!')|"(?<name>(?:[^"]|"")*)"(?!")`;
/**
 * An operator stops at the start of a comment. A multi-character operator may end in + or - only if it also contains a
 * character from the lookahead class in `OPERATOR`.
 */
const PART = String.raw`(?:(?!--|/\*)[-+*/<>=~!@#%^&|?\x60])`;
const OPERATOR = String.raw`(?=${PART}*[~!@#%^&|?\x60])${PART}+|${PART}+(?<![-+])`;
const tokenPattern = (signs: string): RegExp =>
  new RegExp(String.raw`\s+|--.*|/\*[^]*?\*/|${VALUES}|(?<sign>/\*|::|${signs}|\$\d+|[^])`, "giy");
/** What is left of an operator is a token for each sign. Matching them one by one would read the rest again each time. */
const UNARY_SIGNS = "(?<unary>(?:(?!--)[-+])+)";
const TOKEN = tokenPattern(`${OPERATOR}|${UNARY_SIGNS}`);
const ENGINE_8_TOKEN = tokenPattern(String.raw`[<>!=]=|=>|<>|\|\|`);

const UNTERMINATED = new Map([
  ["'", "quoted string"],
  ['"', "quoted identifier"],
  ["/*", "/* comment"],
]);

/** Unsupported string forms. Their quoting rules differ, so the rest of the query could be misread. */
const OTHER_QUOTING: readonly (readonly [RegExp, string])[] = [
  [/([ebxn]'|u&['"])/iy, "strings with a prefix, such as E'…'"],
  [/\$([a-z_\u0080-\uffff][\w\u0080-\uffff]*)?\$/iy, "dollar-quoted strings"],
  [/\/\*(?:(?!\*\/)[^])*\/\*/y, "nested comments"],
];

export function tokensOf(sql: string): SqlToken[] {
  if (sql.length > LENGTH_MAX) unsupported(`queries of more than ${LENGTH_MAX} characters`);
  const tokens: SqlToken[] = [];
  for (const { 0: typed, groups = {}, index } of sql.matchAll(isEngine8() ? ENGINE_8_TOKEN : TOKEN)) {
    if (!isEngine8()) refuseOtherQuoting(sql, index);
    const [kind, inner] = Object.entries<string | undefined>(groups).find(([, found]) => found !== undefined) ?? [];
    if (inner === undefined) continue;
    if (UNTERMINATED.has(typed))
      fail("42601", `unterminated ${UNTERMINATED.get(typed)} at or near "${sql.slice(index)}"`);
    if (typed === '""') fail("42601", 'zero-length delimited identifier at or near """"');
    if (kind === "number") refuseJunk(typed, sql.slice(index + typed.length));
    const quote = kind === "name" ? '"' : "'";
    const text = kind === "word" ? lowerCase(inner) : inner.replaceAll(quote + quote, quote);
    if ((kind === "word" || kind === "name") && !isEngine8() && utf8Length(text) > NAME_BYTES_MAX)
      unsupported(`names of more than ${NAME_BYTES_MAX} bytes`);
    if (groups["unary"] === undefined) tokens.push({ kind: kind as SqlToken["kind"], typed, text });
    else for (const sign of typed) tokens.push({ kind: "sign", typed: sign, text: sign });
    if (tokens.length > TOKENS_MAX) unsupported(`queries of more than ${TOKENS_MAX} tokens`);
  }
  return tokens;
}

function lowerCase(word: string): string {
  return isEngine8() ? word.toLowerCase() : word.replaceAll(/[A-Z]+/g, (letters) => letters.toLowerCase());
}

function refuseOtherQuoting(sql: string, at: number): void {
  for (const [pattern, what] of OTHER_QUOTING) {
    pattern.lastIndex = at;
    if (pattern.test(sql)) unsupported(what);
  }
}

function refuseJunk(digits: string, rest: string): void {
  const [junk] = /^[a-z_]\w*/i.exec(rest) ?? [];
  if (junk === undefined) return;
  const isNumber = /^([e_ob]\d|x[\da-f])/i.test(junk) || (!isEngine8() && /^(e[-+]|[xob]_)\w/i.test(rest));
  if (isNumber) unsupported("numbers that are not plain digits");
  fail("42601", `trailing junk after numeric literal at or near "${digits}${junk}"`);
}
