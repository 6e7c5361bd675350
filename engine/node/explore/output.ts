/** Keeps a command's output, and picks the lines that are worth showing. No text leaves it unredacted. */
import { stripVTControlCharacters } from "node:util";
import type { Secrets } from "../secrets.ts";

/** In UTF-16 code units. Of a longer output, the beginning and the end are kept. */
const KEPT_MAX = 2 ** 25;
/** The part of each end that is searched for lines to show. */
const SEARCHED = 2 ** 18;
const LINES_MAX = 15;
const LINE_LENGTH_MAX = 240;
/** Only two frames of each stack trace are kept, because a long one would push out the test's message. */
const STACK_FRAME = /^\s+at \S/;
/** `go test` prints this line for a package that it did not run, also as a string in its JSON output. */
const GO_CACHED = /\bok\s+(?:\\t)?\S+\s*\(cached\)/;
/** How test runners and languages state an error. Go's testing package prefixes a message with its file and line. */
const ERROR_LINE =
  /^E {2}|^\s*(?:not ok\b|✖|●|\S+_test\.go:\d+: )|(?:error|exception)\b|\b(?:fail(?:ed|ure)?|panic|fatal|expected|actual)\b/i;
/** A runner's totals and bookkeeping, and source code that it quotes. */
const NOT_A_MESSAGE =
  /^\s*(?:(?:#|ℹ) (?:fail|pass|tests)\b|at |failureType:|(?:except|raise|catch|throw|def|assert)\b)|^=+ .* =+$/;
/** The message follows on the next lines, as after `error: |-` in TAP. */
const OPENS_BLOCK = /[:|]-?$/;
const BLOCK_LINES = 4;

export class Output {
  hasCachedGoTest = false;
  #head = "";
  readonly #tail: string[] = [];
  #tailLength = 0;
  #omitted = 0;
  #recent = "";
  readonly #secrets: Secrets;
  #redacted: string | undefined;

  constructor(secrets: Secrets) {
    this.#secrets = secrets;
  }

  readonly add = (chunk: string): void => {
    this.#redacted = undefined;
    const recent = this.#recent + chunk;
    this.hasCachedGoTest ||= recent.includes("(cached)") && GO_CACHED.test(recent);
    this.#recent = recent.slice(-2 * LINE_LENGTH_MAX);
    if (this.#head.length < KEPT_MAX / 2) return void (this.#head += chunk);
    this.#tail.push(chunk);
    this.#tailLength += chunk.length;
    while (this.#tailLength > KEPT_MAX / 2) {
      const { length } = this.#tail.shift() ?? "";
      [this.#tailLength, this.#omitted] = [this.#tailLength - length, this.#omitted + length];
    }
  };

  get text(): string {
    return (this.#redacted ??= this.#secrets.redact(this.#kept));
  }

  /** A line that was cut is left out, because a part of a secret would not be recognised. */
  get #kept(): string {
    const [head, tail] = [this.#head, this.#tail.join("")];
    if (this.#omitted === 0) return head + tail;
    const [before, after] = [head.slice(0, head.lastIndexOf("\n") + 1), afterFirstLine(tail)];
    const omitted = this.#omitted + head.length - before.length + tail.length - after.length;
    return `${before}[${omitted} characters are left out]\n${after}`;
  }

  get lastLine(): string | undefined {
    const kept = this.#kept;
    const end = kept.length > SEARCHED ? afterFirstLine(kept.slice(-SEARCHED)) : kept;
    return plainLines(this.#secrets.redact(end)).at(-1);
  }

  /** The last lines that are not empty, without colours or other control characters. */
  get lines(): string[] {
    return plainLines(this.text.slice(-SEARCHED))
      .filter((line, i, all) => ![line, all[i - 1], all[i - 2]].every((one) => STACK_FRAME.test(one ?? "")))
      .slice(-LINES_MAX);
  }

  /** The lines that state an error. It is empty if `lines` is the whole output. */
  get errorLines(): string[] {
    const { text } = this;
    const all = plainLines(text.length > 2 * SEARCHED ? `${text.slice(0, SEARCHED)}\n${text.slice(-SEARCHED)}` : text);
    if (all.length <= LINES_MAX) return [];
    const found = all.flatMap((line, i) => {
      if (!ERROR_LINE.test(line) || NOT_A_MESSAGE.test(line)) return [];
      const block = OPENS_BLOCK.test(line) ? all.slice(i + 1, i + 1 + BLOCK_LINES) : [];
      const end = block.findIndex((next) => indentOf(next) <= indentOf(line) || STACK_FRAME.test(next));
      return [line, ...block.slice(0, end < 0 ? undefined : end)];
    });
    // A program that retries logs errors that it survives, so the last ones matter most.
    return [...new Set(found)].slice(-LINES_MAX);
  }
}

const afterFirstLine = (text: string): string => text.replace(/^.*\n?/, "");
const indentOf = (line: string): number => line.length - line.trimStart().length;

function plainLines(text: string): string[] {
  return stripVTControlCharacters(text)
    .split(/[\r\n]+/)
    .map((line) => shortened(line.replace(/(?!\t)\p{Cc}/gu, "").trimEnd(), LINE_LENGTH_MAX))
    .filter((line) => line !== "");
}

/** @param max in UTF-16 code units */
export function shortened(text: string, max: number): string {
  return (text.length > max ? `${text.slice(0, max - 1)}…` : text).replace(/\p{Cs}/gu, "");
}
