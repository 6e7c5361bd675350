/** A command's standard input, from a pipe or from the keyboard. */
import { type Bytes, fromText } from "../api/bytes.ts";

export interface StdinState {
  readonly buffer: Bytes;
  readonly ended: boolean;
  readonly isTerminal: boolean;
  readonly hasCommandsNext?: boolean;
}

export interface WantedPassword {
  readonly is: "password";
  /** `new` and `again` are the two prompts for a new password, and `line` reads one without a prompt. */
  readonly prompt: "login" | "new" | "again" | "line";
  readonly user: string;
  /** The right answer, if the console knows it. */
  readonly known: string | null;
}

/** What a command reads. A paste mixes that with prompts, results and further commands. */
export type Wanted =
  WantedPassword | { readonly is: "value" | "watch" } | { readonly is: "txn"; readonly part: number };

/**
 * Returns the next line, and whether input has ended. Unread lines are left for the next reader. Returns `command` if
 * the next line is for a shell, and null if there is none.
 */
export type Keyboard = (
  wanted: Wanted,
) => { readonly text: string; readonly ended: boolean; readonly isSupplied?: true } | "command" | null;

export class Stdin {
  /** A command sets this each time before it reads. */
  wanted: Wanted = { is: "value" };
  /** The paste goes on with commands, which need another terminal. */
  hasCommandsNext: boolean;
  /** The console has made up the line that was just read, because a paste had no password. */
  isSupplied = false;
  #buffer: Bytes;
  #ended: boolean;
  /** Null for piped input, which is complete from the start. */
  readonly #keyboard: Keyboard | null;

  constructor({ buffer, ended, hasCommandsNext = false }: Omit<StdinState, "isTerminal">, keyboard: Keyboard | null) {
    this.hasCommandsNext = hasCommandsNext;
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
    return {
      buffer: this.#buffer,
      ended: this.#ended,
      isTerminal: this.isTerminal,
      hasCommandsNext: this.hasCommandsNext,
    };
  }

  /** Reads from the keyboard, and returns whether it had any input. */
  #readKeyboard(): boolean {
    const typed = this.#ended ? null : (this.#keyboard?.(this.wanted) ?? null);
    this.hasCommandsNext = typed === "command";
    if (typed === null || typed === "command") return false;
    this.#buffer += fromText(typed.text);
    this.#ended = typed.ended;
    this.isSupplied = typed.isSupplied === true;
    return true;
  }
}
