/**
 * Finds the end of a statement that the parser has refused, so that a loop's body never runs as commands of its own.
 * It follows only quotes, brackets, reserved words and here-documents, and accepts any text.
 */

export interface Statement {
  /** The position after its `;` or its last line. */
  readonly end: number;
  /** The words of each command, as they were written. A function's definition is the word `NAME()`. */
  readonly commands: readonly (readonly string[])[];
  /** The word that would close it, if the text ends before that. */
  readonly awaited: string | null;
}

const CLOSERS: ReadonlyMap<string, string> = new Map(
  Object.entries({ for: "done", while: "done", until: "done", select: "done", if: "fi", case: "esac", "{": "}" }),
);
/** A command may follow these words without a `;`. */
const LEADS_COMMAND = /^(?:if|while|until|do|then|else|elif|time|[{!])$/;

const BLANKS = /(?:[^\S\n]|\\[^\S\n]*\n)*(?:#.*)?/y;
const OPERATOR = /\n|;|&&|\|[|&]?|\(\s*\)|[()]|<<<|<<-?|[<>]&?|&>?/y;
/** An apostrophe in prose, as in "it's", opens no quote that goes beyond its line. */
const WORD = /(?:[^\s;&|()<>'"`\\]+|\\.|'[^'\n]*'|(?<![a-z])'[^']*'|"(?:[^"\\]|\\[^])*"|`[^`\n]*`|['"`])+|[^]/y;
/** A transcript has these before the further lines of a command. */
const CONTINUATION_PROMPT = /(?:(?:for|while|if|then|else|function)?>|\$)(?=\s)/y;
const BODY_OR_END = /\s*(?:(?:\w*>|\$)\s+)?(?:(?:do|then|in|\{)\s|$)/y;

export const statementAt = (text: string, from: number): Statement => new Scanner(text, from).scan();

class Scanner {
  readonly #text: string;
  #at: number;
  readonly #commands: string[][] = [];
  #words: string[] = [];
  readonly #closers: string[] = [];
  /** The delimiters of the here-documents that begin after this line. */
  readonly #tags: string[] = [];
  /** Prose can begin with "if" or a bracket too. Only `then`, `do` or their like show that a body follows. */
  #hasBody = false;

  constructor(text: string, from: number) {
    this.#text = text;
    this.#at = from;
  }

  scan(): Statement {
    for (let previous = ""; ;) {
      this.#take(BLANKS);
      if (this.#at >= this.#text.length) return this.#result(this.#closers[0] ?? (this.#awaitsBody ? "}" : null));
      const operator = this.#take(OPERATOR);
      if (operator === "") this.#onWord(this.#take(WORD), previous);
      else if (/[<>]/.test(operator)) this.#words.push(operator);
      else this.#onSeparator(operator);
      if (operator === ";" && this.#closers.length + this.#tags.length === 0) return this.#result(null);
      if (operator === "\n") {
        const tag = this.#skipHereDocuments();
        if (tag !== null || !this.#goesOnAfter(previous)) return this.#result(tag);
        this.#take(/\s*/y);
        this.#take(CONTINUATION_PROMPT);
      } else previous = operator;
    }
  }

  /** A function has been named, and its body may begin on the next line. */
  get #awaitsBody(): boolean {
    return !this.#hasBody && this.#commands.at(-1)?.[0]?.endsWith("()") === true;
  }

  #goesOnAfter(operator: string): boolean {
    if (/^(?:&&|\|)/.test(operator)) return true;
    if (operator === "(") this.#hasBody = true;
    if (this.#hasBody) return this.#closers.length > 0;
    const isHeader = this.#awaitsBody || this.#closers.some((closer) => closer !== ")");
    return isHeader && this.#peek(BODY_OR_END) !== null;
  }

  #onSeparator(operator: string): void {
    const last = this.#words.at(-1) ?? "";
    if (/^\(\s*\)$/.test(operator) && /^[\w:.-]+$/.test(last) && this.#words.length === 1) this.#words = [`${last}()`];
    if (operator === "(") this.#closers.push(")");
    if (operator === "(" && /[$=]$/.test(last)) this.#hasBody = true;
    if (operator === ")" && this.#closers.at(-1) === ")") this.#closers.pop();
    this.#endCommand();
  }

  #onWord(word: string, operator: string): void {
    const [first] = this.#words;
    if (/^<<-?$/.test(operator) && /^['"\\A-Za-z_]/.test(word)) this.#tags.push(word.replaceAll(/['"\\]/g, ""));
    if (first === "case" && word === "in" && this.#words.length === 2) this.#hasBody = true;
    if (first === "function") {
      this.#words = [`${word}()`];
      return this.#endCommand();
    }
    if (first === undefined) this.#onFirstWord(word);
    if (first !== undefined || !LEADS_COMMAND.test(word)) this.#words.push(word);
  }

  #onFirstWord(word: string): void {
    const closer = CLOSERS.get(word);
    const opensBody = word === "do" || word === "then";
    if (closer !== undefined) this.#closers.push(closer);
    else if (word === this.#closers.at(-1)) this.#closers.pop();
    // The header was not recognized, or was not copied.
    else if (opensBody && this.#closers.length === 0 && this.#peek(/[^\S\n]*\n/y) !== null)
      this.#closers.push(word === "do" ? "done" : "fi");
    if (opensBody || word === "{") this.#hasBody = true;
  }

  /** @returns the delimiter that is missing, if any */
  #skipHereDocuments(): string | null {
    for (const tag of this.#tags.splice(0))
      for (let line = ""; line.replace(/^>/, "").trim() !== tag; line = this.#take(/[^\n]*\n?/y))
        if (this.#at >= this.#text.length) return tag;
    return null;
  }

  #endCommand(): void {
    if (this.#words.length > 0) this.#commands.push(this.#words);
    this.#words = [];
  }

  #peek(pattern: RegExp): string | null {
    pattern.lastIndex = this.#at;
    return pattern.exec(this.#text)?.[0] ?? null;
  }

  #take(pattern: RegExp): string {
    const found = this.#peek(pattern) ?? "";
    this.#at += found.length;
    return found;
  }

  #result(awaited: string | null): Statement {
    this.#endCommand();
    return { end: this.#at, commands: this.#commands, awaited };
  }
}
