/**
 * Replaces the credentials in a user's program. It reads the text around each sign of a credential and does not parse the
 * whole, so it also masks code that is commented out. Every line keeps its number.
 */
import { finderOf, isSecret, MaskedText, type PasswordMasks, URL_PASSWORD } from "./passwords.ts";

/** Locks call their own values "token", so that word alone is no sign. */
const NAME =
  "pass(?:word|wd|phrase)|(?<![a-z])(?:pass|pw|auth)|pwd|secret|(?:api|access|secret)_?key|(?:rest|api|auth|access|redis)_?token|authorization";
/** What stands between a name and its value: a type, and `:`, `=` or a fallback's operator. */
const BINDS = "[\"'\\]]{0,2}\\s*(?:\\??:\\s*string(?:\\s*\\|\\s*\\w+)?\\s*=|:|=(?![=>])|\\?\\?=?|\\|\\|=?)";

/** An expression with a credential follows each of these. */
const BEFORE_VALUE = [
  new RegExp(`(?:${NAME})${BINDS}`, "gi"),
  // A camel-case name such as `redisPass`.
  new RegExp(`[a-z](?:Pass|Pw|Auth)${BINDS}`, "g"),
  // Upstash takes `{ url, token }`.
  /\burl\b[^{}]{0,300}?\btoken\s*:|\btoken\s*:(?=[^{}]{0,300}\burl\b)/g,
  // The last argument of AUTH.
  /(?:\.auth\(|["']auth["']\s*,)\s*(?:["'\w][^,(){}\n]{0,200},(?=\s*["'`\w]))?/gi,
  // A URL that is built with `+`.
  /:\/\/[^\s:/"'`]{0,200}:["'`]\s*\+(?=[^+;]{1,200}\+\s*["'`]@)/g,
];

/** The first group of each is a credential. */
const IN_TEXT = [
  /\bredis-cli\b.{0,200}? (?:-a|--pass) ["']?([^\s"'`]+)/dg,
  /\/\/ {0,8}AUTH (?:\S{1,100} )?([^\s"'`]+)$/dgm,
  /\brediss?:\/\/([^\s:/@"'`]+)@/dg,
  /(?:\/\/|^ \*) *(?:export )?[A-Z_]{0,40}PASSWORD=([^\s"'`]+)/dgm,
];
/** In a URL's query or a connection string. Outside a string or a comment's URL, it is an assignment. */
const PARAMETER = /(?:([?&])|[\s,;"'`])[a-z]{0,20}password=([^\s&"'`;,]+)/dgi;
/** A function or an object follows, and each of its strings may be the password. */
const BEFORE_BLOCK =
  /passw(?:or)?ds?["']?\s?[:=]\s?(?=\{|\([^()]{0,100}\)\s?=>|async\b|function\b)|function \w{0,40}password(?=\()/gi;
const PRIVATE_KEY = /PRIVATE KEY-----([^]{0,10000}?)-----END/dg;

/** A string that is not closed runs to the end of its line, so that no text is read twice. */
const STRING = /"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?|`(?:\\.|[^`\\\n])*`?/.source;
const TOKEN = new RegExp(String.raw`\s{0,200}(?:(${STRING})|([\w$]+)|([=!]==?|\S))`, "y");
/** An expression of more tokens is no credential. */
const TOKENS_MAX = 40;
/** Of constants that name constants, and of templates in templates. */
const NESTING_MAX = 4;
const DECLARATION = /\b(?:const|let|var) ([\w$]{1,100})(?::\s?string)?\s?=(?!\s?(?:require|async|function|\())/g;
/** In a call or in brackets, such a string names a setting or an encoding. */
const SETTING =
  /^(?:[A-Z][A-Z\d]*(?:_[A-Z\d]+)+|(?:[\w./]*[./_])?(?:pass(?:word)?|secret)|PASSWORD|utf-?8|base64|hex)$/;

export function maskProgram(text: string, masks: PasswordMasks): string {
  const program = new Program(text, masks);
  for (const { indices, index } of text.matchAll(URL_PASSWORD)) {
    const [from = 0, to = 0] = indices?.[1] ?? [];
    // The `@` may belong to a later string of the line.
    const quote = /(["'`])[\w+]*$/.exec(text.slice(Math.max(0, index - 20), index))?.[1];
    const end = quote === undefined ? to : text.lastIndexOf("@", Math.min(to, text.indexOf(quote, from) >>> 0));
    if (end > from) program.hideTemplate(from, end);
  }
  for (const { indices } of IN_TEXT.flatMap((pattern) => [...text.matchAll(pattern)]))
    program.hideTemplate(...(indices?.[1] ?? [0, 0]));
  for (const { indices, 1: separator } of text.matchAll(PARAMETER)) {
    const [from, to] = indices?.[2] ?? [0, 0];
    if (separator !== undefined || program.isInString(from)) program.hideTemplate(from, to);
  }
  for (const { index, 0: sign } of text.matchAll(BEFORE_BLOCK)) program.hideBlock(index + sign.length);
  for (const { indices, 1: key = "" } of text.matchAll(PRIVATE_KEY))
    for (const { index, 0: line } of key.matchAll(/(?<!\\)[\w+/=-]{4,}/g))
      program.hide((indices?.[1]?.[0] ?? 0) + index, line.length);
  for (const { index, 0: sign } of BEFORE_VALUE.flatMap((pattern) => [...text.matchAll(pattern)]))
    program.hideExpression(index + sign.length);
  for (const [from, to] of finderOf(masks.bySecret.keys())(text)) program.hide(from, to - from);
  return program.masked.slice(0, text.length);
}

const isClosed = (literal: string): boolean => literal.length > 1 && literal.endsWith(literal.charAt(0));

class Program {
  readonly masked: MaskedText;
  readonly #text: string;
  readonly #masks: PasswordMasks;
  /** 1 for each position inside a string, where a sign is no code. */
  readonly #isInString: Uint8Array;
  /** The declarations of each constant that has not been followed yet. */
  readonly #declarations: Map<string, RegExpExecArray[]>;
  #nesting = 0;

  constructor(text: string, masks: PasswordMasks) {
    [this.#text, this.#masks, this.masked] = [text, masks, new MaskedText(text)];
    this.#isInString = new Uint8Array(text.length + 1);
    for (const { index, 0: all } of text.matchAll(new RegExp(`(?<!\\w)(?:${STRING})`, "g")))
      if (isClosed(all)) this.#isInString.fill(1, index + 1, index + all.length);
    this.#declarations = new Map();
    for (const match of text.matchAll(DECLARATION)) {
      const [, name = ""] = match;
      if (this.#declarations.get(name)?.push(match) === undefined) this.#declarations.set(name, [match]);
    }
  }

  hide(from: number, length: number, wrap = ""): void {
    const secret = this.#text.slice(from, from + length);
    if (isSecret(secret) && !secret.includes("\n"))
      this.masked.replace([{ from, to: from + length }], wrap + this.#masks.of(secret) + wrap);
  }

  /** Hides the text, and the values of the `${…}` in it. */
  hideTemplate(from: number, to: number): void {
    for (const { index, 0: part } of this.#text.slice(from, to).matchAll(/\$\{[^}]*\}?|(?:(?!\$\{).)+/g)) {
      if (!part.startsWith("${")) this.hide(from + index, part.length);
      else if (part.endsWith("}")) this.#hideValue(from + index + 2);
    }
  }

  isInString(at: number): boolean {
    return this.#isInString[at] === 1;
  }

  hideExpression(start: number): void {
    if (!this.isInString(start)) this.#hideValue(start);
  }

  /** Hides the strings of the function or object that begins here, except its keys and the names of settings. */
  hideBlock(start: number): void {
    let [at, depth] = [start, 0];
    for (let count = 0; count < TOKENS_MAX; count += 1) {
      TOKEN.lastIndex = at;
      const [all, literal, , sign = ""] = TOKEN.exec(this.#text) ?? [];
      if (all === undefined || sign === "\\" || (depth === 0 && /[,;)}]/.test(sign))) return;
      at += all.length;
      depth += /[({]/.test(sign) ? 1 : /[)}]/.test(sign) ? -1 : 0;
      if (literal !== undefined && !isClosed(literal)) return;
      if (literal !== undefined && this.#text[at] !== ":" && !SETTING.test(literal.slice(1, -1)))
        this.hideTemplate(at - literal.length + 1, at - 1);
      if (depth === 0 && (sign === "}" || /^\r?\n/.test(this.#text.slice(at, at + 2))) && sign !== ">") return;
    }
  }

  /** Hides the literals of the expression that begins here, and those of the constants that it names. */
  #hideValue(start: number): void {
    if (this.#nesting >= NESTING_MAX) return;
    this.#nesting += 1;
    this.#hideTokens(start);
    this.#nesting -= 1;
  }

  #hideTokens(start: number): void {
    let [at, depth, before] = [start, 0, ""];
    for (let count = 0; count < TOKENS_MAX; count += 1) {
      TOKEN.lastIndex = at;
      const [all, literal, name, sign = ""] = TOKEN.exec(this.#text) ?? [];
      const [quote, content] = [literal?.charAt(0), literal?.slice(1, -1) ?? ""];
      if (all === undefined || (literal !== undefined && !isClosed(literal))) return;
      const isOperand = sign === "";
      const followsOperand = /^["\w$)\]]/.test(before);
      const isComment = sign === "/" || (before === "" && sign === "*");
      // A function or an object has signs of its own, and two operands in a row are two statements.
      if (isComment || /^[{};@=\\]$/.test(sign) || (isOperand && followsOperand && !/^(?:await|new|as)$/.test(before)))
        return;
      if (depth === 0 && /[,)\]]/.test(sign)) return;
      at += all.length;
      const isCompared = /^[=!]=/.test(before);
      if (content.startsWith("@") && before === "+") return;
      if (quote !== undefined && !isCompared && !(depth > 0 && SETTING.test(content))) {
        const from = at - 1 - content.length;
        if (quote === "`") this.hideTemplate(from, at - 1);
        else this.hide(from, content.length);
      } else if (name !== undefined && /^\d{3,}$/.test(name) && before === "")
        this.hide(at - name.length, name.length, '"');
      else if (name === "require" || name === "import") return;
      // In `url.password`, the rest of `url` is no secret.
      else if (name !== undefined && before !== "." && !/^\??\.(?!trim)/.test(this.#text.slice(at, at + 6)))
        this.#follow(name);
      depth += /[([]/.test(sign) ? 1 : /[)\]]/.test(sign) ? -1 : 0;
      before = quote === undefined ? (name ?? sign) : '"';
    }
  }

  #follow(name: string): void {
    const declarations = this.#declarations.get(name) ?? [];
    this.#declarations.delete(name);
    for (const { index, 0: head } of declarations) this.#hideValue(index + head.length);
  }
}
