/** Reads commands from what was typed or pasted, and leaves out prompts and output. */
import { type Read, readCommand, type ShellPipeline } from "./grammar.ts";
import { END, InputBuffer, type InputChunk, type PasteFormat } from "./input-buffer.ts";
import { Refused } from "./job.ts";
import { lackingNotice, looksLikeCommand } from "./lacking.ts";
import type { LeaseIds } from "./lease-ids.ts";
import type { ConsoleMessage } from "./messages.ts";
import { findLookalike } from "./pasted-characters.ts";
import {
  commandAt,
  type CommandRecognizer,
  INTERRUPT,
  type IsUsed,
  lastUsesIn,
  pasteFormatOf,
  stripFences,
} from "./transcript.ts";
import type { EngineRules } from "./engine-rules.ts";

export interface ReaderOutput {
  readonly say: (notice: ConsoleMessage) => void;
  /** Echoes input: a complete command at the prompt, or a line read by a running or incomplete command. */
  readonly echo: (to: "prompt" | "command", text: string) => void;
}

/** What the unread text begins with, apart from output and comments. `skip` removes it. */
export interface Upcoming {
  readonly steps: readonly ShellPipeline[] | "interrupt";
  readonly isTyped: boolean;
  readonly skip: () => void;
}

type LookedChunk = InputChunk & { readonly look: PasteFormat };

const QUOTES = new Set(["'", '"']);
/** A look ahead reads at most this many lines of a paste. */
const LOOKED_AHEAD = 200;

export class CommandReader {
  typed = new InputBuffer();
  /** The lines of an incomplete command. */
  open = "";
  readonly #recognizer: CommandRecognizer;
  readonly #rules: EngineRules;
  readonly #screen: ReaderOutput;
  readonly #leases: LeaseIds;

  constructor(recognizer: CommandRecognizer, screen: ReaderOutput, leases: LeaseIds) {
    this.#recognizer = recognizer;
    this.#rules = recognizer.rules;
    this.#screen = screen;
    this.#leases = leases;
  }

  /** Reads the next complete command; null if there is none. */
  read(): readonly ShellPipeline[] | null {
    for (;;) {
      const entry = this.#currentChunk();
      if (entry === null) return null;
      const { text, look } = entry;
      if (this.open !== "") {
        const steps = this.#command(text, look);
        if (steps !== null) return steps;
        continue;
      }
      const line = text.slice(0, text.indexOf("\n") + 1);
      const length = commandAt(line, look, this.#recognizer, usedIn(entry));
      if (this.#rules.readsPastedInterrupt && INTERRUPT.test(line))
        this.typed.keep({ text: text.replace(INTERRUPT, "") });
      else if (length === null) this.#leaveOut(entry, line);
      else {
        const steps = this.#command(stripContinuationPrompts(text.slice(length), this.#parse), look);
        if (steps !== null) return steps;
      }
    }
  }

  upcoming(): Upcoming | null {
    for (const [i, chunk] of this.typed.checkpoint().entries()) {
      const looked = this.#looked(chunk);
      const { text, look } = looked;
      const from = (rest: string) => (): void => this.typed.replace(i, { ...looked, text: rest });
      const isTyped = chunk.isTyped === true;
      let rest = text;
      for (const line of text.split("\n", LOOKED_AHEAD)) {
        if (INTERRUPT.test(line)) return { steps: "interrupt", isTyped, skip: from(rest.replace(INTERRUPT, "")) };
        const start = commandAt(line, look, this.#recognizer, usedIn({ ...looked, text: rest }));
        if (start !== null && line[start] !== "#") {
          const read = this.#parse(rest.slice(start));
          return read.type === "steps"
            ? { steps: read.steps, isTyped, skip: from(rest.slice(start + read.length)) }
            : null;
        }
        rest = rest.slice(line.length + 1);
      }
    }
    return null;
  }

  /** The number of lines in which a command begins. */
  commandsIn(chunk: InputChunk): number {
    const looked = this.#looked(chunk);
    return looked.text.split("\n").filter((line) => {
      const start = commandAt(line, looked.look, this.#recognizer, usedIn(looked));
      return start !== null && line[start] !== "#";
    }).length;
  }

  /** Drops the rest of the paste, and says how much that was. */
  discard(): void {
    this.open = "";
    const chunk = this.typed.first;
    const all = this.typed
      .drop()
      .split("\n")
      .filter((line) => line.trim() !== "").length;
    const lines = !this.#rules.countsOnlyCommands || chunk === null ? all : this.commandsIn(chunk);
    if (lines > 0) this.#screen.say({ rule: lines === 1 ? "rest-one" : "rest", figures: { lines } });
  }

  #parse = (text: string): Read => readCommand(text, this.#rules);

  #leaveOut({ text, isSkipReported }: InputChunk, line: string): void {
    this.typed.keep({ text: text.slice(line.length) });
    this.#leases.onSkippedLine(line);
    if (this.#rules.skipsLackingPrograms && looksLikeCommand(line)) {
      const [name = "", ...args] = line.trim().split(/\s+/);
      return this.#screen.say(
        this.#recognizer.knows(name)
          ? { rule: "unprompted", figures: { line: line.trim() } }
          : lackingNotice(name, args),
      );
    }
    if (isSkipReported === true || /^\s*(?:#|$)/.test(line)) return;
    this.typed.keep({ isSkipReported: true });
    this.#screen.say({ rule: "output", figures: {} });
  }

  #looked(chunk: InputChunk): LookedChunk {
    if (chunk.look !== null) return { ...chunk, look: chunk.look };
    const text = stripFences(chunk.text);
    return { ...chunk, text, look: pasteFormatOf(text, this.#recognizer), lastUses: lastUsesIn(text) };
  }

  /** The input chunk that holds the next line. Its paste format is detected once. */
  #currentChunk(): LookedChunk | null {
    for (;;) {
      const entry = this.typed.first;
      if (entry === null) return null;
      let { text } = entry;
      while (text.startsWith(END)) text = text.slice(1);
      if (text === "") {
        this.typed.drop();
        continue;
      }
      if (!text.includes("\n")) return null;
      if (entry.look !== null) return { ...entry, text, look: entry.look };
      const looked = this.#looked({ ...entry, text });
      this.typed.keep(looked);
      return looked;
    }
  }

  /** Parses one command from the start of `text`, continuing any incomplete command. */
  #command(text: string, look: PasteFormat): readonly ShellPipeline[] | null {
    const all = this.open + text;
    const read = this.#parse(all);
    if (read.type === "refused") {
      this.#echo(text.slice(0, text.indexOf("\n") + 1));
      this.typed.keep({ text: text.slice(text.indexOf("\n") + 1) });
      throw new Refused(read.why, { sign: read.sign });
    }
    if (read.type === "open") {
      this.#echo(text);
      if (this.open === "" && QUOTES.has(read.open)) this.#screen.say({ rule: "open", figures: { sign: read.open } });
      this.typed.keep({ text: "" });
      this.open = all;
      return null;
    }
    const taken = text.slice(0, read.length - this.open.length);
    // What follows an `&` on its line is a line of its own, so that it can go on in another terminal.
    const goesOn = read.steps.at(-1)?.isBackground === true && !taken.endsWith("\n");
    this.#echo(goesOn ? `${taken}\n` : taken);
    this.open = "";
    this.typed.keep({ text: (goesOn ? "$ " : "") + text.slice(taken.length) });
    if (read.steps.length === 0) this.#leases.onSkippedLine(taken);
    if (read.steps.length === 0 && look === "line" && taken.startsWith("#"))
      this.#screen.say({ rule: "comment", figures: {} });
    const hint = hintOf(read.steps);
    if (hint !== null) this.#screen.say(hint);
    return read.steps;
  }

  #echo(text: string): void {
    this.#screen.echo(this.open === "" ? "prompt" : "command", text);
  }
}

function usedIn({ text, lastUses }: InputChunk): IsUsed {
  return (name) => (lastUses?.[name] ?? Infinity) <= text.length;
}

/** Strips the `> ` continuation prompts from a pasted multi-line command. */
function stripContinuationPrompts(text: string, parse: (text: string) => Read): string {
  const end = text.indexOf("\n") + 1;
  if (text[end] !== ">" || parse(text.slice(0, end)).type !== "open") return text;
  const after = /^(?:>.*\n?)*/.exec(text.slice(end))?.[0] ?? "";
  const plain = text.slice(0, end) + after.replace(/^> ?/gm, "") + text.slice(end + after.length);
  return parse(plain).type === "steps" ? plain : text;
}

function hintOf(steps: readonly ShellPipeline[]): ConsoleMessage | null {
  for (const { pipe } of steps)
    for (const { words } of pipe)
      for (const [i, word] of words.entries()) {
        const bare = word.map((part) => (part.type === "text" && !part.quoted ? part.text : "")).join("");
        const found = findLookalike(bare, i === 0);
        if (found !== null) return { rule: "look", figures: { sign: found.sign, meant: found.meant } };
      }
  return null;
}
