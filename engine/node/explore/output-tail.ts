/** Keeps the end of a command's output. */
import { stripVTControlCharacters } from "node:util";

const KEPT_LENGTH = 32_768;
const LINES_MAX = 15;
const LINE_LENGTH_MAX = 240;
/** Only two frames of each stack trace are kept, because a long one would push out the test's message. */
const STACK_FRAME = /^\s+at \S/;
/** `go test` prints this line for a package that it did not run, also as a string in its JSON output. */
const GO_CACHED = /\bok\s+(?:\\t)?\S+\s*\(cached\)/;

export class OutputTail {
  hasCachedGoTest = false;
  #text = "";

  readonly add = (chunk: string): void => {
    const text = this.#text + chunk;
    this.hasCachedGoTest ||= text.includes("(cached)") && GO_CACHED.test(text);
    this.#text = text.slice(-KEPT_LENGTH);
  };

  /** The last lines that are not empty, without colours or other control characters. */
  get lines(): string[] {
    return stripVTControlCharacters(this.#text)
      .split(/[\r\n]+/)
      .map((line) => line.replace(/(?!\t)\p{Cc}/gu, "").trimEnd())
      .filter((line) => line !== "")
      .filter((line, i, all) => ![line, all[i - 1], all[i - 2]].every((one) => STACK_FRAME.test(one ?? "")))
      .slice(-LINES_MAX)
      .map((line) => shortened(line, LINE_LENGTH_MAX));
  }
}

/** @param max in UTF-16 code units */
export function shortened(text: string, max: number): string {
  return (text.length > max ? `${text.slice(0, max - 1)}…` : text).replace(/\p{Cs}/gu, "");
}
