/**
 * A JSON parser that behaves like Go's decoder: it reads consecutive values with no separator. Numbers keep their
 * source text, because the 64-bit integer decoder accepts `10` but not `1e1`.
 */

/** Invalid JSON, or JSON that does not match the message type. The messages do not imitate Go's. */
export class JsonProblem extends Error {
  override readonly name = "JsonProblem";
}

/** A number as source text. */
export interface NumberLiteral {
  readonly digits: string;
}

export type JsonValue = null | boolean | string | NumberLiteral | readonly JsonValue[] | ReadonlyMap<string, JsonValue>;

/** A JSON object that remembers its duplicate keys. */
export class Fields extends Map<string, JsonValue> {
  readonly repeated = new Set<string>();
}

/** Parses the first value and ignores the rest. Returns null for empty text. */
export function firstValue(text: string): JsonValue | null {
  const reader = new TextReader(text);
  return reader.atEnd() ? null : reader.value();
}

export function allValues(text: string): readonly JsonValue[] {
  const reader = new TextReader(text);
  const values: JsonValue[] = [];
  while (!reader.atEnd()) values.push(reader.value());
  return values;
}

const SPACE = /[ \t\r\n]*/uy;
const NUMBER = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/uy;
const STRING = /"(?:[^"\\]|\\.)*"/uy;
const WORD = /null|true|false/uy;

class TextReader {
  readonly #text: string;
  #at = 0;

  constructor(text: string) {
    this.#text = text;
  }

  atEnd(): boolean {
    this.#take(SPACE);
    return this.#at === this.#text.length;
  }

  value(): JsonValue {
    this.#take(SPACE);
    if (this.#consumeChar("{")) return this.#object();
    if (this.#consumeChar("[")) return this.#list();
    const word = this.#take(WORD);
    if (word !== null) return word === "null" ? null : word === "true";
    const digits = this.#take(NUMBER);
    return digits === null ? this.#string() : { digits };
  }

  /** If a key is repeated, the last value wins. */
  #object(): ReadonlyMap<string, JsonValue> {
    const fields = new Fields();
    if (this.#consumeChar("}")) return fields;
    do {
      this.#take(SPACE);
      const name = this.#string();
      this.#expectChar(":");
      if (fields.has(name)) fields.repeated.add(name);
      fields.set(name, this.value());
    } while (this.#consumeChar(","));
    this.#expectChar("}");
    return fields;
  }

  #list(): readonly JsonValue[] {
    const items: JsonValue[] = [];
    if (this.#consumeChar("]")) return items;
    do items.push(this.value());
    while (this.#consumeChar(","));
    this.#expectChar("]");
    return items;
  }

  #string(): string {
    const written = this.#take(STRING);
    if (written === null) throw new JsonProblem(`unexpected text at ${this.#at}`);
    try {
      return JSON.parse(written) as string;
    } catch (error) {
      throw new JsonProblem(String(error));
    }
  }

  #expectChar(char: string): void {
    if (!this.#consumeChar(char)) throw new JsonProblem(`${char} expected at offset ${this.#at}`);
  }

  #consumeChar(char: string): boolean {
    this.#take(SPACE);
    if (this.#text[this.#at] !== char) return false;
    this.#at += 1;
    return true;
  }

  #take(pattern: RegExp): string | null {
    pattern.lastIndex = this.#at;
    const found = pattern.exec(this.#text)?.[0] ?? null;
    if (found !== null) this.#at += found.length;
    return found;
  }
}
