/**
 * The type-ahead buffer, shared by the running command and the shell. As in a terminal, Ctrl-D is stored in line, and
 * only complete lines can be read.
 */
import { plainLines } from "./pasted-characters.ts";

export const END = "\u0004";
const LINE_END = new RegExp(`[\n${END}]`);

/** Text that was typed or pasted in one piece. */
export interface InputChunk {
  readonly text: string;
  /** The detected paste format; null until the shell has classified the text. */
  readonly look: PasteFormat | null;
  /** The format of a paste that a running command began to read before the shell did. */
  readonly inputLook?: PasteFormat;
  /** Set with `look`: how far from the text's end each variable is last used. */
  readonly lastUses?: Readonly<Record<string, number>>;
  /** Its last command was one such as `cat FILE`, so all lines up to the next prompt are output. */
  readonly isInShownText?: boolean;
  /** The user has been notified that some of its lines were skipped. */
  readonly isSkipReported?: true;
  /** It may go on in another terminal. */
  readonly isMovable?: boolean;
  /** The user typed it, and so means it even if another terminal runs the same command. */
  readonly isTyped?: boolean;
}

/**
 * The format of pasted text. `line`: a single line. `prompts`: a transcript with prompts. `root-prompts`: a transcript
 * in which `#` is a prompt, not a comment. `names`: full command names mixed with output. `plain`: every line is a
 * command.
 */
export type PasteFormat = "line" | "prompts" | "root-prompts" | "names" | "plain";

export class InputBuffer {
  #entries: readonly InputChunk[];
  #counted: { readonly entries: readonly InputChunk[]; readonly lines: number } = { entries: [], lines: 0 };

  constructor(entries: readonly InputChunk[] = []) {
    this.#entries = entries;
  }

  add(text: string, kind: Pick<InputChunk, "isMovable" | "isTyped"> = {}): void {
    const last = this.#entries.at(-1);
    const plain = plainLines(text);
    if (last === undefined || last.text === "" || last.text.endsWith("\n"))
      this.#entries = [...this.#entries, { text: plain, look: null, ...kind }];
    else this.#entries = [...this.#entries.slice(0, -1), { ...last, text: last.text + plain }];
  }

  push(chunk: InputChunk): void {
    this.#entries = [...this.#entries, chunk];
  }

  takeMovable(): InputChunk[] {
    const movable = this.#entries.filter(({ isMovable }) => isMovable);
    if (movable.length > 0) this.#entries = this.#entries.filter(({ isMovable }) => !isMovable);
    return movable;
  }

  /** The chunk being read, which may be exhausted. */
  get first(): InputChunk | null {
    return this.#entries[0] ?? null;
  }

  /** Moves past the chunks that are exhausted, except the last one. */
  unread(): InputChunk | null {
    while (this.first?.text === "" && this.#entries.length > 1) this.drop();
    return this.first;
  }

  /** Updates the first chunk's remaining text or metadata. */
  keep(left: Partial<InputChunk>): void {
    const [first, ...others] = this.#entries;
    if (first !== undefined) this.#entries = [{ ...first, ...left }, ...others];
  }

  replace(index: number, chunk: InputChunk): void {
    this.#entries = this.#entries.with(index, chunk);
  }

  /** Removes the first chunk and returns its unread text. */
  drop(): string {
    const left = this.first?.text ?? "";
    this.#entries = this.#entries.slice(1);
    return left;
  }

  clear(): void {
    this.#entries = [];
  }

  /**
   * Takes the next line, or the text before a Ctrl-D, for a running command. Null if neither is available.
   * @param stop matches a line that is no input
   */
  take(stop?: RegExp): { readonly text: string; readonly ended: boolean } | null {
    const text = this.unread()?.text ?? "";
    const at = text.search(LINE_END);
    if (at < 0 || stop?.test(text)) return null;
    const ended = text[at] === END;
    // etcd's manual also puts a prompt before each line that is typed into `watch -i`.
    const hasPrompt = this.first?.isMovable === true && this.first.look === "prompts" && text.startsWith("$ ");
    this.keep({ text: text.slice(at + 1) });
    return { text: text.slice(hasPrompt ? "$ ".length : 0, ended ? at : at + 1), ended };
  }

  /** The number of complete unread lines. */
  get lines(): number {
    if (this.#counted.entries === this.#entries) return this.#counted.lines;
    let lines = 0;
    for (const { text } of this.#entries)
      for (let at = text.indexOf("\n"); at >= 0; at = text.indexOf("\n", at + 1)) lines += 1;
    this.#counted = { entries: this.#entries, lines };
    return lines;
  }

  checkpoint(): readonly InputChunk[] {
    return this.#entries;
  }
}
