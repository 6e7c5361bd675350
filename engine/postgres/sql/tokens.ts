/** SQL as tokens, and a cursor over them. */
import { fail, leftOut } from "../errors.ts";

export interface Token {
  readonly kind: "word" | "name" | "string" | "number" | "sign";
  /** A word in lower case; a string or a quoted name without its quotes. */
  readonly text: string;
  readonly typed: string;
}

/** Parser and evaluator recurse, so this bounds their stacks. */
const TOKENS_MAX = 1_000;
const DEPTH_MAX = 50;
const LENGTH_MAX = 100_000;

const TOKEN =
  /\s+|--.*|\/\*[^]*?\*\/|(?<word>[a-z_\u0080-\uffff][\w$\u0080-\uffff]*)|(?<number>\d+\.?\d*|\.\d+)|'(?<string>(?:[^']|'')*)'(?!')|"(?<name>(?:[^"]|"")*)"(?!")|(?<sign>\/\*|::|[<>!=]=|=>|<>|\|\||\$\d+|[^])/giy;
const UNTERMINATED = new Map([
  ["'", "quoted string"],
  ['"', "quoted identifier"],
  ["/*", "/* comment"],
]);

export const words = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

/** Where one of these does not fit, the statement may well be right. */
const BEYOND =
  words(`all any array between case cast check collate constraint cross current_date current_user default distinct except fetch
  foreign full group having ilike inner intersect join lateral left like natural offset only references right similar union using
  window with [ ^ ~ & | # @ $ . =>`);
const BEYOND_UNRESERVED = words("at cascade chain filter generated nulls of over read zone");
const RESERVED =
  words(`and as asc create desc do else end false for from in into is limit not null on or order primary returning
  select table then to true unique user when where`);

function tokensOf(sql: string): Token[] {
  if (sql.length > LENGTH_MAX) leftOut(`queries of more than ${LENGTH_MAX} characters`);
  const tokens: Token[] = [];
  for (const { 0: typed, groups = {}, index } of sql.matchAll(TOKEN)) {
    const [kind, text] = Object.entries<string | undefined>(groups).find(([, found]) => found !== undefined) ?? [];
    if (text === undefined) continue;
    if (UNTERMINATED.has(typed))
      fail("42601", `unterminated ${UNTERMINATED.get(typed)} at or near "${sql.slice(index)}"`);
    if (typed === '""') fail("42601", 'zero-length delimited identifier at or near """"');
    if (kind === "number") refuseJunk(typed, sql.slice(index + typed.length));
    const quote = kind === "name" ? '"' : "'";
    tokens.push({
      kind: kind as Token["kind"],
      typed,
      text: kind === "word" ? text.toLowerCase() : text.replaceAll(quote + quote, quote),
    });
    if (tokens.length > TOKENS_MAX) leftOut(`queries of more than ${TOKENS_MAX} tokens`);
  }
  return tokens;
}

function refuseJunk(digits: string, rest: string): void {
  const [junk] = /^[a-z_]\w*/i.exec(rest) ?? [];
  if (junk === undefined) return;
  if (/^([e_ob]\d|x[\da-f])/i.test(junk)) leftOut("numbers that are not plain digits");
  fail("42601", `trailing junk after numeric literal at or near "${digits}${junk}"`);
}

export class Tokens {
  readonly #all: readonly Token[];
  #at = 0;
  #depth = 0;

  constructor(sql: string) {
    this.#all = tokensOf(sql);
  }

  get next(): Token | undefined {
    return this.#all[this.#at];
  }

  /** @param phrase keywords and signs, with spaces between */
  sees(phrase: string): boolean {
    return phrase.split(" ").every((word, i) => this.#all[this.#at + i]?.typed.toLowerCase() === word);
  }

  takes(phrase: string): boolean {
    const isThere = this.sees(phrase);
    if (isThere) this.#at += phrase.split(" ").length;
    return isThere;
  }

  takesOne<Phrase extends string>(...phrases: readonly Phrase[]): Phrase | undefined {
    return phrases.find((phrase) => this.takes(phrase));
  }

  needs(phrase: string): void {
    for (const word of phrase.split(" ")) if (!this.takes(word)) this.refuse();
  }

  /** The error names the first word with which none of them goes on. */
  needsOne<Phrase extends string>(...phrases: readonly Phrase[]): Phrase {
    const found = this.takesOne(...phrases);
    if (found !== undefined) return found;
    const fitting = phrases.map((phrase) =>
      phrase.split(" ").findIndex((word, i) => this.#all[this.#at + i]?.text !== word),
    );
    this.#at += Math.max(0, ...fitting);
    return this.refuse();
  }

  takesKind(...kinds: readonly Token["kind"][]): string | null {
    const { next } = this;
    if (next === undefined || !kinds.includes(next.kind)) return null;
    this.#at += 1;
    return next.text;
  }

  takesName(): string | null {
    const text = this.next?.text ?? "";
    return RESERVED.has(text) || BEYOND.has(text) ? this.takesKind("name") : this.takesKind("word", "name");
  }

  name(): string {
    return this.takesName() ?? this.refuse();
  }

  list<Item>(item: () => Item): Item[] {
    const items = [item()];
    while (this.takes(",")) items.push(item());
    return items;
  }

  inBrackets<Inner>(inner: () => Inner): Inner {
    this.needs("(");
    if (++this.#depth > DEPTH_MAX) leftOut(`brackets more than ${DEPTH_MAX} deep`);
    const found = inner();
    this.#depth -= 1;
    this.needs(")");
    return found;
  }

  refuse(): never {
    const { next } = this;
    if (next === undefined) return fail("42601", "syntax error at end of input");
    const typed = next.typed.toLowerCase();
    if (BEYOND.has(typed) || BEYOND_UNRESERVED.has(typed)) leftOut(`"${next.typed}" at this place`);
    return fail("42601", `syntax error at or near "${next.typed}"`);
  }
}
