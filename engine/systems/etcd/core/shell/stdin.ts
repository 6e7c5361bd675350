/** A command's standard input, from a pipe or from the keyboard. */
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
  /** Null for piped input, which is complete from the start. */
  readonly #keyboard: Keyboard | null;

  constructor({ buffer, ended }: Omit<StdinState, "isTerminal">, keyboard: Keyboard | null) {
    this.#buffer = buffer;
    this.#ended = ended;
    this.#keyboard = keyboard;
  }

  static terminal(keyboard: Keyboard): Stdin {
    return new Stdin({ buffer: "", ended: false }, keyboard);
  }

  /** Creates piped input, which is complete from the start. */
  static pipe(buffer: Bytes): Stdin {
    return new Stdin({ buffer, ended: true }, null);
  }

  /** Whether input comes from the keyboard instead of a pipe. */
  get isTerminal(): boolean {
    return this.#keyboard !== null;
  }

  /** Whether input has ended. Reads all available input first. */
  get ended(): boolean {
    while (this.#readKeyboard());
    return this.#ended;
  }

  /** The next line without its newline; null if no complete line is available. */
  line(): Bytes | null {
    let end = this.#buffer.indexOf("\n");
    while (end < 0 && this.#readKeyboard()) end = this.#buffer.indexOf("\n");
    if (end < 0) return null;
    const line = this.#buffer.slice(0, end);
    this.#buffer = this.#buffer.slice(end + 1);
    return line;
  }

  /** Like `line`, but also accepts a final line without a newline. Null while more input may come. */
  lastLine(): Bytes | null {
    const line = this.line();
    return line ?? (this.#ended ? this.all() : null);
  }

  /** Returns the buffered input without consuming it. */
  peek(): Bytes {
    return this.#buffer;
  }

  /** Consumes and returns the buffered input. */
  all(): Bytes {
    const all = this.#buffer;
    this.#buffer = "";
    return all;
  }

  checkpoint(): StdinState {
    return { buffer: this.#buffer, ended: this.#ended, isTerminal: this.isTerminal };
  }

  /** Reads from the keyboard, and returns whether it had any input. */
  #readKeyboard(): boolean {
    const typed = this.#ended ? null : (this.#keyboard?.() ?? null);
    if (typed === null) return false;
    this.#buffer += fromText(typed.text);
    this.#ended = typed.ended;
    return true;
  }
}
