/** Standard input of a run: what was piped into it, or what is typed while it reads. */
import { type Bytes, fromText } from "../api/bytes.ts";

export interface StdinState {
  readonly buffer: Bytes;
  readonly ended: boolean;
  readonly isTerminal: boolean;
}

/** Returns the next typed line, and whether input has ended. Unread lines are left for the next reader. */
export type Keyboard = () => { readonly text: string; readonly ended: boolean } | null;

export class Stdin {
  #buffer: Bytes;
  #ended: boolean;
  /** Null: all of it is there. */
  readonly #keyboard: Keyboard | null;

  constructor({ buffer, ended }: Omit<StdinState, "isTerminal">, keyboard: Keyboard | null) {
    this.#buffer = buffer;
    this.#ended = ended;
    this.#keyboard = keyboard;
  }

  static terminal(keyboard: Keyboard): Stdin {
    return new Stdin({ buffer: "", ended: false }, keyboard);
  }

  /** All of it is there. */
  static pipe(buffer: Bytes): Stdin {
    return new Stdin({ buffer, ended: true }, null);
  }

  /** Whether input comes from the keyboard instead of a pipe. */
  get isTerminal(): boolean {
    return this.#keyboard !== null;
  }

  /** Whether input has ended. Reads all available input first. */
  get ended(): boolean {
    while (this.#readOn());
    return this.#ended;
  }

  /** The next line without its end; null when there is no whole one. */
  line(): Bytes | null {
    let end = this.#buffer.indexOf("\n");
    while (end < 0 && this.#readOn()) end = this.#buffer.indexOf("\n");
    if (end < 0) return null;
    const line = this.#buffer.slice(0, end);
    this.#buffer = this.#buffer.slice(end + 1);
    return line;
  }

  /** The next line, also one that ends with the input; null while it is not known. */
  lastLine(): Bytes | null {
    const line = this.line();
    return line ?? (this.#ended ? this.all() : null);
  }

  /** Everything that was read, and stays. */
  peek(): Bytes {
    return this.#buffer;
  }

  /** Everything that is left. */
  all(): Bytes {
    const all = this.#buffer;
    this.#buffer = "";
    return all;
  }

  checkpoint(): StdinState {
    return { buffer: this.#buffer, ended: this.#ended, isTerminal: this.isTerminal };
  }

  /** @returns whether there was more */
  #readOn(): boolean {
    const typed = this.#ended ? null : (this.#keyboard?.() ?? null);
    if (typed === null) return false;
    this.#buffer += fromText(typed.text);
    this.#ended = typed.ended;
    return true;
  }
}
