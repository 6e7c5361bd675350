/** Keeps the end of a command's output. */
import { stripVTControlCharacters } from "node:util";

const KEPT_LENGTH = 8_192;
const LINES_MAX = 15;
const LINE_LENGTH_MAX = 400;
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
      .slice(-LINES_MAX)
      .map((line) => shortened(line, LINE_LENGTH_MAX));
  }
}

/** @param max in UTF-16 code units */
export function shortened(text: string, max: number): string {
  return (text.length > max ? `${text.slice(0, max - 1)}…` : text).replace(/\p{Cs}/gu, "");
}
