/** The parser's token stream, with one token of lookahead. */
import { Lexer, type LuaToken } from "./lexer.ts";

export class LuaTokens {
  readonly #lexer: Lexer;
  #ahead: LuaToken | null = null;
  /** The current token. */
  at: LuaToken;
  /** The previous token's line. Lua attributes an operation to the line of the last token that it consumed. */
  lastLine = 1;

  constructor(source: string, chunk: string) {
    this.#lexer = new Lexer(source, chunk);
    this.at = this.#lexer.next();
  }

  is(symbol: string): boolean {
    return this.at.type === "symbol" && this.at.text === symbol;
  }

  advance(): LuaToken {
    const token = this.at;
    this.lastLine = token.line;
    this.at = this.#ahead ?? this.#lexer.next();
    this.#ahead = null;
    return token;
  }

  peek(): LuaToken {
    this.#ahead ??= this.#lexer.next();
    return this.#ahead;
  }

  take(symbol: string): boolean {
    if (!this.is(symbol)) return false;
    this.advance();
    return true;
  }

  expect(symbol: string): void {
    if (!this.take(symbol)) this.expected(symbol);
  }

  /** Consumes the `symbol` that closes the `opening` token on `line`, or raises a syntax error. */
  expectClosing(symbol: string, opening: string, line: number): void {
    if (this.take(symbol)) return;
    if (line === this.at.line) this.expected(symbol);
    this.fail(`'${symbol}' expected (to close '${opening}' at line ${line})`);
  }

  name(): string {
    if (this.at.type !== "name") this.expected("<name>");
    return this.advance().text;
  }

  expected(what: string): never {
    return this.fail(`'${what}' expected`);
  }

  fail(message: string): never {
    return this.#lexer.fail(message, this.at.near, this.at.line);
  }
}
