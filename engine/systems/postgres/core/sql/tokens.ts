/**
 * A cursor over the tokens of a query. `isAt` only looks ahead, `accept…` consumes tokens if they match, and `expect…`
 * fails if they do not. The `…New` forms match syntax that engine 8 lacks (see `../engine8.ts`).
 */
import { isInCatalog } from "../catalog.ts";
import { isEngine8 } from "../engine8.ts";
import { fail, unsupported } from "../errors.ts";
import { ENGINE_8, RESERVED, words } from "./keywords.ts";
import { type SqlToken, tokensOf } from "./lexer.ts";

const DEPTH_MAX = 50;
/** No statement can end with these tokens. Most other keywords can also be an identifier or a column label. */
const NEEDS_MORE = words("from for skip where by into , ( = < > + - / . ::");

export class SqlTokens {
  readonly #all: readonly SqlToken[];
  #at = 0;
  #depth = 0;
  /** The position after the last token that was consumed as an identifier. */
  #namesUntil = -1;

  constructor(sql: string) {
    this.#all = tokensOf(sql);
  }

  get next(): SqlToken | undefined {
    return this.#all[this.#at];
  }

  /** Whether the next tokens match `phrase`, a space-separated list of keywords and symbols. Consumes nothing. */
  isAt(phrase: string): boolean {
    return phrase.split(" ").every((word, i) => this.#all[this.#at + i]?.typed.toLowerCase() === word);
  }

  accept(phrase: string): boolean {
    const isThere = this.isAt(phrase);
    if (isThere) this.#at += phrase.split(" ").length;
    return isThere;
  }

  /** Like `isAt`, but always false under engine 8, which lacks the syntax. */
  isAtNew(phrase: string): boolean {
    return !isEngine8() && this.isAt(phrase);
  }

  acceptNew<Phrase extends string>(...phrases: readonly Phrase[]): Phrase | undefined {
    return isEngine8() ? undefined : this.acceptOneOf(...phrases);
  }

  /** Returns the token `ahead` positions after the next one. */
  peek(ahead: number): SqlToken | undefined {
    return this.#all[this.#at + ahead];
  }

  acceptOneOf<Phrase extends string>(...phrases: readonly Phrase[]): Phrase | undefined {
    return phrases.find((phrase) => this.accept(phrase));
  }

  expect(phrase: string): void {
    for (const word of phrase.split(" ")) if (!this.accept(word)) this.failUnparsed();
  }

  /**
   * Consumes one of the phrases, or reports a syntax error at the first word that matches none of them. Use it only
   * where PostgreSQL accepts nothing else.
   */
  expectOneOf<Phrase extends string>(...phrases: readonly Phrase[]): Phrase {
    const found = this.acceptOneOf(...phrases);
    if (found !== undefined) return found;
    const fitting = phrases.map((phrase) =>
      phrase.split(" ").findIndex((word, i) => this.#all[this.#at + i]?.text !== word),
    );
    this.#at += Math.max(0, ...fitting);
    return isEngine8() ? this.failUnparsed() : this.failSyntax();
  }

  acceptKind(...kinds: readonly SqlToken["kind"][]): string | null {
    const { next } = this;
    if (next === undefined || !kinds.includes(next.kind)) return null;
    this.#at += 1;
    return next.text;
  }

  acceptName(): string | null {
    const text = this.next?.text ?? "";
    const isReserved = isEngine8() ? ENGINE_8.reserved.has(text) || ENGINE_8.beyond.has(text) : RESERVED.has(text);
    const name = isReserved ? this.acceptKind("name") : this.acceptKind("word", "name");
    if (name !== null) this.#namesUntil = this.#at;
    return name;
  }

  name(): string {
    return this.acceptName() ?? this.failUnparsed();
  }

  list<Item>(item: () => Item): Item[] {
    const items = [item()];
    while (this.accept(",")) items.push(item());
    return items;
  }

  inBrackets<Inner>(inner: () => Inner): Inner {
    this.expect("(");
    if (++this.#depth > DEPTH_MAX) unsupported(`brackets more than ${DEPTH_MAX} deep`);
    const found = inner();
    this.expect(")");
    this.#depth -= 1;
    return found;
  }

  /**
   * Fails at the next token, which this parser cannot accept. The parser covers only part of PostgreSQL's grammar, and
   * the missing parts all begin with a keyword or a symbol. So it reports a syntax error only where neither can be the
   * cause, and otherwise reports the syntax as unsupported.
   */
  failUnparsed(): never {
    const { next } = this;
    if (isEngine8()) {
      const typed = next?.typed.toLowerCase() ?? "";
      if (ENGINE_8.beyond.has(typed) || ENGINE_8.beyondUnreserved.has(typed))
        unsupported(`"${next?.typed}" at this place`);
    } else if (!this.#isCertainlyWrong()) {
      const excerpt = this.#all.slice(Math.max(0, this.#at - 2), this.#at + 2).map(({ typed }) => typed);
      unsupported(
        `the syntax near "${excerpt.join(" ")}"`,
        "If PostgreSQL does not accept it either, it is a syntax error.",
      );
    }
    return this.failSyntax();
  }

  /** Throws a syntax error at the next token, which PostgreSQL is known to reject. */
  failSyntax(): never {
    return fail(
      "42601",
      `syntax error at ${this.next === undefined ? "end of input" : `or near "${this.next.typed}"`}`,
    );
  }

  #isCertainlyWrong(): boolean {
    const [previous, next] = [this.#all[this.#at - 1], this.next];
    const afterName = this.#namesUntil === this.#at && isKeyword(previous);
    if (next === undefined || next.typed === ";")
      return this.#depth > 0 || (!afterName && NEEDS_MORE.has(previous?.typed.toLowerCase() ?? ""));
    if (next.typed === ")") return this.#depth === 0;
    // A string may be valid here: it can follow a type name, or continue a string from the previous line.
    if (next.kind === "sign" || next.kind === "string" || isKeyword(next)) return false;
    return !afterName;
  }
}

function isKeyword(token: SqlToken | undefined): boolean {
  return token?.kind === "word" && isInCatalog("keyword", token.text);
}
