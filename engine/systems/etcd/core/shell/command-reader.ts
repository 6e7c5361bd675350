/** Reads commands from what was typed or pasted, and leaves out prompts and output. */
import { type Bytes, fromText } from "../api/bytes.ts";
import type { EngineRules } from "./engine-rules.ts";
import { type Read, readCommand } from "./grammar.ts";
import { END, InputBuffer, type InputChunk, type PasteFormat } from "./input-buffer.ts";
import { Refused } from "./job.ts";
import { lackingNotice, looksLikeCommand } from "./lacking.ts";
import type { LeaseIds } from "./lease-ids.ts";
import type { ConsoleMessage } from "./messages.ts";
import { findLookalike } from "./pasted-characters.ts";
import { TXN_RESULT } from "./printed.ts";
import type { CommandRecognizer } from "./recognizer.ts";
import { type ParseRefusal, readRefusedLine } from "./refusals.ts";
import type { ShellPipeline } from "./syntax.ts";
import type { ShellOutput } from "./tools.ts";
import {
  commandAt,
  INTERRUPT,
  type IsUsed,
  kindOfLine,
  lastUsesIn,
  type LineKind,
  pasteFormatOf,
  SHOWS_TEXT,
  stripFences,
} from "./transcript.ts";

/** The next line of a paste, as a running command finds it. */
export interface PastedLine {
  /** This line and the one after it, trimmed. */
  readonly text: string;
  readonly next: string;
  readonly kind: LineKind;
  /** It was pasted after the running command, and not with it. */
  readonly isNewPaste: boolean;
  readonly isAlone: boolean;
  readonly skip: () => void;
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
const OUTPUT_KEPT = 4_000;

export class CommandReader {
  typed = new InputBuffer();
  /** The lines of an incomplete command. */
  open = "";
  /** The start of what the last command has printed here. A transcript shows the same lines after that command. */
  lastOutput: Bytes = "";
  readonly #recognizer: CommandRecognizer;
  readonly #rules: EngineRules;
  readonly #screen: ShellOutput;
  readonly #leases: LeaseIds;

  constructor(recognizer: CommandRecognizer, screen: ShellOutput, leases: LeaseIds) {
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
      else if (length === null || this.#isOutput(entry, line, length)) this.#leaveOut(entry, line);
      else {
        const steps = this.#command(stripContinuationPrompts(text.slice(length), this.#parse), look);
        if (steps !== null) return steps;
      }
    }
  }

  /** A script may `echo` its next command, so of the shell's own programs only lines such as `ID=7` count. */
  onOutput(text: Bytes, isTool: boolean): void {
    const start = text.slice(0, Math.max(0, OUTPUT_KEPT - this.lastOutput.length));
    this.lastOutput += isTool ? start : (start.match(/^\w+=.*\n/gm)?.join("") ?? "");
  }

  /** Null if the next line is typed, incomplete or a `^C`. */
  pastedLine(): PastedLine | null {
    const chunk = this.typed.unread();
    if (chunk === null || chunk.isTyped === true || INTERRUPT.test(chunk.text)) return null;
    const line = firstLine(chunk.text);
    const rest = chunk.text.slice(line.length + 1);
    if (line === chunk.text || line.includes(END)) return null;
    // The text must stay as it is, because it may be a value.
    const look = chunk.look ?? chunk.inputLook ?? this.#looked(chunk).look;
    if (chunk.look === null) this.typed.keep({ inputLook: look });
    return {
      text: line.trim(),
      next: firstLine(rest).trim(),
      kind: kindOfLine(stripFences(line, this.#rules), look, this.#recognizer),
      isNewPaste: chunk.look === null,
      isAlone: look === "line",
      skip: () => this.typed.keep({ text: rest }),
    };
  }

  /** Drops the lines that a command would have read, up to its result or the next sure command. */
  skipInput(): void {
    const chunk = this.typed.first;
    if (chunk === null) return;
    const looked = this.#looked(chunk);
    let { text } = looked;
    let lines = 0;
    while (text !== "") {
      const line = firstLine(text);
      const isCommand = kindOfLine(line, looked.look, this.#recognizer) === "sure" && !line.startsWith("watch ");
      if (isCommand || TXN_RESULT.test(line)) break;
      if (line.trim() !== "") lines += 1;
      text = text.slice(line.length + 1);
    }
    this.typed.keep({ ...looked, text });
    if (lines > 0) this.#screen.say({ rule: "input-skipped", figures: { lines } });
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

  /** Whether a line that reads like a command is JSON, a shown file, or what the last command has printed here too. */
  #isOutput({ text, look, isInShownText }: LookedChunk, line: string, commandStart: number): boolean {
    if (!this.#rules.parsesPastedLines || look === "line") return false;
    if (/^\s*\{\s*(?:["'}]|\.\.\.|\w+:)/.test(text)) return true;
    if (isInShownText && line.slice(0, commandStart).trim() === "") return true;
    const wasPrinted = (start: string): boolean => `\n${this.lastOutput}`.includes(`\n${fromText(start)}`);
    const [assignment] = /^\w+=/.exec(line) ?? [];
    if (assignment !== undefined) return look.endsWith("prompts") && wasPrinted(assignment);
    return look !== "plain" && !/etcd[cu]tl\s/.test(line) && wasPrinted(line);
  }

  #leaveOut({ text, isSkipReported }: InputChunk, line: string): void {
    this.typed.keep({ text: text.slice(line.length) });
    this.#leases.onSkippedLine(this.#rules.parsesPastedLines ? line.replace(/^>/, "") : line);
    if (this.#rules.skipsLackingPrograms && looksLikeCommand(line)) {
      const [name = "", ...args] = line.trim().split(/\s+/);
      return this.#screen.say(
        this.#recognizer.knows(name)
          ? { rule: "unprompted", figures: { line: line.trim() } }
          : lackingNotice(name, args),
      );
    }
    const rule = this.#rules.parsesPastedLines ? this.#whyLeftOut(line.trim()) : null;
    if (rule !== null) return this.#screen.say({ rule, figures: { line: line.trim() } });
    if (isSkipReported === true || /^\s*(?:#|$)/.test(line)) return;
    this.typed.keep({ isSkipReported: true });
    this.#screen.say({ rule: "output", figures: {} });
  }

  /** Null unless the line has a call of a tool, which must not vanish among the output. */
  #whyLeftOut(line: string): ConsoleMessage["rule"] | null {
    const found = /(?<![^\s#/])etcd[cu]tl\s+(\S+)/.exec(line);
    if (found === null) return null;
    const { 1: word = "", index } = found;
    if (!word.startsWith("--") && !this.#recognizer.isSubcommand(word)) return null;
    if (line.startsWith("#")) return /^#\s*(?:\w+=\S*\s+)?\S*$/.test(line.slice(0, index)) ? "commented" : null;
    return index === 0 ? "unprompted" : "not-command";
  }

  #looked(chunk: InputChunk): LookedChunk {
    if (chunk.look !== null) return { ...chunk, look: chunk.look };
    const text = stripFences(chunk.text, this.#rules);
    return {
      ...chunk,
      text,
      look: chunk.inputLook ?? pasteFormatOf(text, this.#recognizer),
      lastUses: lastUsesIn(text),
    };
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
    if (this.#rules.parsesPastedLines && look.endsWith("prompts"))
      this.typed.keep({ isInShownText: SHOWS_TEXT.test(firstLine(text)) });
    if (read.type !== "steps" || read.steps.length > 0) this.lastOutput = "";
    if (read.type === "refused") {
      if (this.#rules.goesOnAfterRefusal) return this.#refusedCommand(text, look, read);
      this.#echo(text.slice(0, text.indexOf("\n") + 1));
      this.typed.keep({ text: text.slice(text.indexOf("\n") + 1) });
      throw new Refused(read.why, { sign: read.sign });
    }
    if (read.type === "open") {
      this.#echo(text);
      const takesPaste = this.#rules.parsesPastedLines && look !== "line";
      if (this.open === "" && (QUOTES.has(read.open) || takesPaste))
        this.#screen.say({ rule: "open", figures: { sign: read.open } });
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

  /** A loop that is entered line by line stays open until its end, so that its body does not run. */
  #refusedCommand(text: string, look: PasteFormat, refusal: ParseRefusal): readonly ShellPipeline[] | null {
    const all = this.open + text;
    const isReported = this.#parse(this.open).type === "refused";
    const { steps, length, awaited } = readRefusedLine(all, refusal, isReported, this.#rules);
    const taken = all.slice(this.open.length, length);
    const staysOpen = awaited !== null && (look === "line" || isReported);
    if (taken !== "") this.#echo(taken);
    this.typed.keep({ text: text.slice(taken.length) });
    this.open = staysOpen ? all : "";
    if (awaited !== null && !isReported)
      this.#screen.say({ rule: staysOpen ? "skipping" : "unended", figures: { sign: refusal.sign, awaited } });
    return staysOpen ? null : steps;
  }

  #echo(text: string): void {
    this.#screen.echo(this.open === "" ? "prompt" : "command", text);
  }
}

const firstLine = (text: string): string => /^[^\n]*/.exec(text)?.[0] ?? "";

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
