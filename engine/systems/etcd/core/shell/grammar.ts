/**
 * A parser for a subset of the POSIX shell: words, quotes, variables, command substitution, lists, pipes, redirections
 * and here-documents. Loops and conditions are rejected with a specific message instead of being misinterpreted.
 */
import { CURRENT_RULES, type EngineRules } from "./engine-rules.ts";
import { isInvisible, isSpace } from "./pasted-characters.ts";
import {
  literal,
  type Redirection,
  type ShellPipeline,
  type SimpleCommand,
  type Word,
  type WordPart,
} from "./syntax.ts";

/** Limits nested `$(…)` and `sh -c`, because a variable can contain the line that expands it. */
export const NESTED_MAX = 8;

/** A line continuation between words: Windows' `^` or backtick, or a backslash whose newline was lost in copying. */
const LINE_CONTINUATION = /^(?:[\^`] *\n(?=[ \t-])|\\[ \u00a0]+(?=--))/;

const OTHER_DESCRIPTOR = /^(?:\d+<|(?![12]>)\d+>|[12]>&1\w+|1>&(?!2)|2>&(?![1-]))/;
const ADDRESS_PLACEHOLDER = /^<\p{L}[\p{L}\d_.:,/-]*>/u;
/** Positional parameters, and the variables that bash computes. */
const SPECIAL_PARAMETER =
  /^\$(?:[\d@#$!*[-]|\{\d+\}|\{?(?:_|RANDOM|SECONDS|LINENO|PPID|PWD|E?UID|HOSTNAME|PIPESTATUS|BASH\w*|EPOCH\w+)\b\}?)/;
/** Any `${…}` but a name, or a name with a plain default. */
const OTHER_EXPANSION = /^\$\{(?![A-Za-z_]\w*(?::?-[^{}"'$`\\~]*)?\})[^}\n]*\}/;

export type UnsupportedSyntax =
  "background" | "substitution" | "parentheses" | "compound" | "sign" | "placeholder" | "nested";

export type Read =
  | { readonly type: "steps"; readonly steps: readonly ShellPipeline[]; readonly length: number }
  /** The command continues on the next line, because `open` has not been closed. */
  | { readonly type: "open"; readonly open: string }
  | { readonly type: "refused"; readonly why: UnsupportedSyntax; readonly sign: string };

class Open {
  readonly open: string;
  constructor(open: string) {
    this.open = open;
  }
}

class Refused {
  readonly why: UnsupportedSyntax;
  readonly sign: string;
  constructor(why: UnsupportedSyntax, sign: string) {
    this.why = why;
    this.sign = sign;
  }
}

/** Reserved words of the compound commands that this shell does not support. */
export const COMPOUND: ReadonlySet<string> = new Set(
  "for while until if case select function do done then else elif fi esac { } [[ !".split(" "),
);

/** Parses one command, which may span several lines. `text` must end with a newline. */
export function readCommand(text: string, rules: EngineRules = CURRENT_RULES): Read {
  const reader = new Reader(text, rules);
  try {
    const steps = reader.command();
    return { type: "steps", steps, length: reader.at };
  } catch (thrown) {
    if (thrown instanceof Open) return { type: "open", open: thrown.open };
    if (thrown instanceof Refused) return { type: "refused", why: thrown.why, sign: thrown.sign };
    throw thrown;
  }
}

/** The start of a line, which shows whether it is a command. */
export interface Lead {
  /** The names in its leading assignments. */
  readonly assigned: readonly string[];
  /** The word after them. Null if there is none, or if the line cannot be read so far. */
  readonly program: Word | null;
  /** The text from that word on. */
  readonly rest: string;
}

export const readLead = (line: string, rules: EngineRules): Lead => new Reader(line, rules).lead();

interface HereDocument {
  readonly tag: string;
  readonly isQuoted: boolean;
  readonly keepsTabs: boolean;
  readonly found: (text: Word) => void;
}

class Reader {
  readonly #text: string;
  at = 0;
  /** Here-documents whose bodies begin after the current line. */
  #pendingHereDocuments: HereDocument[] = [];

  readonly #rules: EngineRules;
  /** The number of substitutions around the text. */
  readonly #depth: number;
  /** The text ends at an unquoted `)`. */
  #isInParentheses = false;

  constructor(text: string, rules: EngineRules, depth = 0) {
    this.#text = text;
    this.#rules = rules;
    this.#depth = depth;
  }

  lead(): Lead {
    const assigned: string[] = [];
    try {
      for (;;) {
        this.#skipBlanks();
        const rest = this.#text.slice(this.at);
        const [, name] = /^([A-Za-z_]\w*)(?:\[\w+\])?\+?=/.exec(rest) ?? [];
        if (name !== undefined) assigned.push(name);
        const program = this.#word();
        if (name === undefined) return { assigned, program, rest };
      }
    } catch (thrown) {
      if (thrown instanceof Open || thrown instanceof Refused) return { assigned, program: null, rest: "" };
      throw thrown;
    }
  }

  command(): readonly ShellPipeline[] {
    let steps: ShellPipeline[] = [];
    let after: ShellPipeline["after"] = ";";
    for (;;) {
      const pipe = this.#pipe();
      if (pipe.length > 0) steps.push({ after, pipe });
      else if (this.#rules.refusesOtherForms && this.#text[this.at] === "&") throw new Refused("sign", "&");
      const joint = /^(?:&&|\|\||;)/.exec(this.#text.slice(this.at, this.at + 2))?.[0] as
        | ShellPipeline["after"]
        | undefined;
      if (joint === undefined) break;
      if (pipe.length === 0) throw new Refused("sign", joint);
      this.at += joint.length;
      after = joint;
      if (joint !== ";") this.#skipToContinuation(joint);
    }
    if (this.#text[this.at] === "&") {
      if (!this.#rules.hasBackground) throw new Refused("background", "&");
      if (steps.length === 0) throw new Refused("sign", "&");
      const first = steps.findLastIndex((step) => step.after === ";");
      steps = steps.map((step, i) => (i < first ? step : { ...step, isBackground: true }));
      this.at += 1;
      this.#skipBlanks();
      const hasMore = this.#text[this.at] !== "\n";
      if (hasMore) this.#refuseInHereDocumentLine("&");
      if (hasMore) return steps;
    }
    if (this.#isInParentheses && this.#text[this.at] === ")") return steps;
    if (this.#text[this.at] === "\n") this.at += 1;
    // What is left, such as `<(` or `>&-`, would be read again as the next command, without end.
    else if (this.at < this.#text.length) throw new Refused("sign", this.#text.slice(this.at, this.at + 2));
    for (const document of this.#pendingHereDocuments) document.found(this.#document(document));
    return steps;
  }

  #pipe(): readonly SimpleCommand[] {
    const pipe: SimpleCommand[] = [];
    for (;;) {
      const simple = this.#simple();
      if (simple !== null) pipe.push(simple);
      if (this.#text[this.at] !== "|" || this.#text[this.at + 1] === "|") return pipe;
      if (simple === null) throw new Refused("sign", "|");
      this.at += 1;
      this.#skipToContinuation("|");
    }
  }

  /** A command may continue on the next line after `|`, `&&` or `||`. */
  #skipToContinuation(joint: string): void {
    const { refusesOtherForms } = this.#rules;
    for (; ; this.at += 1) {
      if (refusesOtherForms) this.#skipBlanks();
      if (this.at >= this.#text.length) throw new Open(joint);
      const letter = this.#text.charAt(this.at);
      if (letter === "\n") this.#refuseInHereDocumentLine(joint);
      if (refusesOtherForms && "&;)".includes(letter)) throw new Refused("sign", joint + letter);
      if (!/\s/.test(letter)) return;
    }
  }

  /** A here-document's body is read only where its command and its line end together. */
  #refuseInHereDocumentLine(sign: string): void {
    if (this.#rules.refusesOtherForms && this.#pendingHereDocuments.length > 0)
      throw new Refused("sign", `<< … ${sign}`);
  }

  /** Parses a simple command; null if there is none. */
  #simple(): SimpleCommand | null {
    const assigned: (readonly [string, Word])[] = [];
    const words: Word[] = [];
    const redirections: Redirection[] = [];
    for (;;) {
      this.#skipBlanks();
      const redirection = this.#redirection();
      if (redirection !== null) {
        redirections.push(redirection);
        continue;
      }
      const word = this.#word();
      if (word === null) break;
      const assignment = words.length === 0 ? assignmentOf(word) : null;
      if (assignment !== null) assigned.push(assignment);
      else words.push(word);
      if (this.#rules.goesOnAfterRefusal) refuseReservedWord(words[0]);
    }
    refuseReservedWord(words[0]);
    return assigned.length + words.length + redirections.length === 0 ? null : { assigned, words, redirections };
  }

  /** Skips spaces, invisible characters, comments and line continuations. */
  #skipBlanks(): void {
    for (; this.at < this.#text.length; this.at += 1) {
      const letter = this.#text[this.at] as string;
      if (letter === "#") {
        const end = this.#text.indexOf("\n", this.at);
        this.at = end < 0 ? this.#text.length : end;
        return;
      }
      const joint = LINE_CONTINUATION.exec(this.#text.slice(this.at, this.at + 80))?.[0];
      if (joint !== undefined) this.at += joint.length - 1;
      else if (letter === "\\" && this.#skipContinuation()) this.at -= 1;
      else if (!isSpace(letter) && !isInvisible(letter)) return;
    }
  }

  /** Skips a backslash line continuation. Pasted text often has spaces after the backslash, so they are allowed. */
  #skipContinuation(): boolean {
    let end = this.at + 1;
    while (end < this.#text.length && isSpace(this.#text[end] as string)) end += 1;
    if (this.#text[end] !== "\n") return false;
    this.at = end + 1;
    if (this.at >= this.#text.length) throw new Open("\\");
    return true;
  }

  #redirection(): Redirection | null {
    this.#refuse("sign", OTHER_DESCRIPTOR);
    this.#refuse("placeholder", ADDRESS_PLACEHOLDER);
    const sign = /^(?:<<<|<<-?|<(?![(&])|&>>?|[12]?>>?(?![(&])|2>&1|1?>&2|>&(?!\s*[\d-]))/.exec(
      this.#text.slice(this.at, this.at + 4),
    )?.[0];
    if (sign === undefined) return null;
    const placeholder = /^<[\p{L}_](?:[\p{L}\d_ -]*[\p{L}\d])?>/u.exec(this.#text.slice(this.at, this.at + 80))?.[0];
    if (placeholder !== undefined) throw new Refused("placeholder", placeholder);
    this.at += sign.length;
    if (sign === "2>&1") return { to: "stderr-as-stdout" };
    if (sign.endsWith(">&2")) throw new Refused("sign", sign);
    this.#skipBlanks();
    const word = this.#word();
    if (word === null) throw new Refused("sign", sign);
    if (sign === "<<<") {
      const end: WordPart = { type: "text", text: "\n", quoted: true };
      return { to: "stdin", from: "text", text: [...word, end] };
    }
    if (sign === "<") return { to: "stdin", from: "file", name: word };
    if (sign.startsWith("<<")) return this.#queueHereDocument(word, sign === "<<");
    const to = sign.includes("&") ? "both" : sign.startsWith("2") ? "stderr" : "stdout";
    return { to, name: word, append: sign.endsWith(">>") };
  }

  /** Refuses a form that begins here, and that would otherwise be misread. */
  #refuse(why: UnsupportedSyntax, form: RegExp): void {
    const [found] = form.exec(this.#text.slice(this.at, this.at + 80)) ?? [];
    if (found !== undefined && this.#rules.refusesOtherForms) throw new Refused(why, found);
  }

  #queueHereDocument(word: Word, keepsTabs: boolean): Redirection {
    const tag = literal(word) ?? "";
    const redirection: { to: "stdin"; from: "text"; text: Word } = { to: "stdin", from: "text", text: [] };
    const isQuoted = word.some(({ quoted }) => quoted);
    this.#pendingHereDocuments.push({ tag, isQuoted, keepsTabs, found: (text) => void (redirection.text = text) });
    return redirection;
  }

  #document({ tag, isQuoted, keepsTabs }: HereDocument): Word {
    const from = this.at;
    for (let start = from; start < this.#text.length;) {
      const newline = this.#text.indexOf("\n", start);
      const end = newline < 0 ? this.#text.length : newline;
      // Pasted text is often indented, including the closing delimiter.
      if (this.#text.slice(start, end).trim() === tag) {
        const body = this.#text.slice(from, start);
        this.at = Math.min(this.#text.length, end + 1);
        const text = keepsTabs ? body : body.replace(/^\t+/gm, "");
        return isQuoted
          ? [{ type: "text", text, quoted: true }]
          : new Reader(text, this.#rules, this.#depth).#expandable(null);
      }
      start = end + 1;
    }
    throw new Open(`<<${tag}`);
  }

  #word(): Word | null {
    const parts: WordPart[] = [];
    let bare = "";
    const flush = (): void => {
      if (bare !== "") parts.push({ type: "text", text: bare, quoted: false });
      bare = "";
    };
    for (; this.at < this.#text.length; this.at += 1) {
      const letter = this.#text[this.at] as string;
      if (letter === "\n" || isSpace(letter) || "|&;<>".includes(letter)) break;
      if (letter === ")" && this.#isInParentheses) break;
      if (letter === "'") {
        flush();
        const end = this.#text.indexOf("'", this.at + 1);
        if (end < 0) throw new Open("'");
        parts.push({ type: "text", text: this.#text.slice(this.at + 1, end), quoted: true });
        this.at = end;
      } else if (letter === '"') {
        flush();
        this.at += 1;
        // An empty quoted string is still a word.
        parts.push({ type: "text", text: "", quoted: true });
        for (const part of this.#expandable('"')) parts.push(part);
      } else if (letter === "\\") {
        if (this.#skipContinuation()) {
          this.at -= 1;
          continue;
        }
        flush();
        this.at += 1;
        parts.push({ type: "text", text: this.#text[this.at] ?? "", quoted: true });
      } else if (letter === "$") {
        flush();
        parts.push(this.#dollar(false));
      } else if (letter === "`") {
        flush();
        parts.push(this.#backticks(false));
      } else if (letter === "~" && this.#rules.expandsLikeBash && isTildePrefix(parts, bare)) {
        if (/^~[\w+-]/.test(this.#text.slice(this.at, this.at + 2))) throw new Refused("substitution", "~NAME");
        const isHome = /^[\s/:;|&<>)]?$/.test(this.#text.charAt(this.at + 1));
        flush();
        parts.push(isHome ? HOME : { type: "text", text: letter, quoted: true });
      } else if (letter === "(" || letter === ")") throw new Refused("parentheses", letter);
      else if (!isInvisible(letter)) bare += letter;
    }
    flush();
    return parts.length === 0 ? null : parts;
  }

  /**
   * Reads expandable text up to `end`, or to the end of input. A backslash escapes only `"`, `\`, `$`, a backtick and a
   * newline.
   */
  #expandable(end: '"' | null): readonly WordPart[] {
    const parts: WordPart[] = [];
    let text = "";
    for (; this.at < this.#text.length; this.at += 1) {
      const letter = this.#text[this.at] as string;
      const next = this.#text[this.at + 1] ?? "";
      if (letter === end) break;
      if (letter === "\\" && next !== "" && (next === '"' ? end !== null : "\\$`\n".includes(next))) {
        this.at += 1;
        if (next !== "\n") text += next;
      } else if (letter === "$" || letter === "`") {
        parts.push({ type: "text", text, quoted: true }, letter === "$" ? this.#dollar(true) : this.#backticks(true));
        text = "";
      } else text += letter;
    }
    if (end !== null && this.at >= this.#text.length) throw new Open(end);
    return [...parts, { type: "text", text, quoted: true }];
  }

  #backticks(quoted: boolean): WordPart {
    const end = this.#text.indexOf("`", this.at + 1);
    // A lone backtick is more often a slip in copying than the start of several lines.
    if (!this.#rules.hasSubstitutions || end < 0) throw new Refused("substitution", "`");
    if (this.#rules.refusesOtherForms && /\\(?:[\\$"]|$)/.test(this.#text.slice(this.at, end)))
      throw new Refused("substitution", "`…\\…`");
    const { steps } = this.#substitution(`${this.#text.slice(this.at + 1, end)}\n)`, 0);
    this.at = end;
    return { type: "command", steps, quoted };
  }

  /** Parses the commands from `start` up to their closing parenthesis. */
  #substitution(text: string, start: number): { readonly steps: readonly ShellPipeline[]; readonly end: number } {
    if (this.#depth >= NESTED_MAX) throw new Refused("nested", "$(…)");
    const inner = new Reader(text, this.#rules, this.#depth + 1);
    inner.#isInParentheses = true;
    inner.at = start;
    const steps: ShellPipeline[] = [];
    while (text[inner.at] !== ")") {
      if (inner.at >= text.length) throw new Open("$(");
      for (const step of inner.command()) steps.push(step);
      inner.#pendingHereDocuments = [];
    }
    return { steps, end: inner.at };
  }

  /** Parses a variable reference or a literal `$`, and stops on its last character. */
  #dollar(quoted: boolean): WordPart {
    const rest = this.#text.slice(this.at, this.at + 200);
    if (this.#rules.hasSubstitutions && rest.startsWith("$((")) throw new Refused("substitution", "$((…))");
    if (this.#rules.hasSubstitutions && rest.startsWith("$(")) {
      const { steps, end } = this.#substitution(this.#text, this.at + 2);
      this.at = end;
      return { type: "command", steps, quoted };
    }
    this.#refuse("substitution", SPECIAL_PARAMETER);
    this.#refuse("substitution", OTHER_EXPANSION);
    const braced = /^\$\{(\w+)(?::?-([^}"'$`]*))?\}/.exec(rest);
    const plain = /^\$([A-Za-z_]\w*|\?)/.exec(rest);
    if (braced === null && plain === null) {
      if (/^\$[({'"]/.test(rest) && !(quoted && /^\$['"]/.test(rest)))
        throw new Refused("substitution", rest.slice(0, 2));
      return { type: "text", text: "$", quoted: true };
    }
    const [all, name = "", otherwise = null] = (braced ?? plain) as RegExpExecArray;
    this.at += all.length - 1;
    const replacesEmpty = this.#rules.expandsLikeBash && all.startsWith(`\${${name}:`);
    return { type: "variable", name, otherwise, quoted, ...(replacesEmpty && { replacesEmpty }) };
  }
}

const HOME: WordPart = { type: "variable", name: "HOME", otherwise: null, quoted: true };

/** A tilde is special at the start of a word, and of each path in an assignment. */
function isTildePrefix([first]: Word, bare: string): boolean {
  if (first === undefined && (bare === "" || /^[A-Za-z_]\w*=$/.test(bare))) return true;
  return bare.endsWith(":") && assignmentOf([first ?? { type: "text", text: bare, quoted: false }]) !== null;
}

function refuseReservedWord([first, second]: Word = []): void {
  if (second === undefined && first?.type === "text" && !first.quoted && COMPOUND.has(first.text))
    throw new Refused("compound", first.text);
}

/** Parses `NAME=value`. The name must be unquoted. */
function assignmentOf([first, ...others]: Word): readonly [string, Word] | null {
  if (first?.type !== "text" || first.quoted) return null;
  const found = /^([A-Za-z_]\w*)=(.*)$/s.exec(first.text);
  if (found === null) return null;
  const value: WordPart = { type: "text", text: found[2] as string, quoted: true };
  return [found[1] as string, [value, ...others]];
}

/** Writes a text so that the shell reads it as one word. */
export function quoteWord(text: string): string {
  return /^[\w./:=,-]+$/u.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
