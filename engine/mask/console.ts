/** Replaces the console's passwords where they were typed. */
import type { ConsoleInput, Recorded } from "../bus/command.ts";
import { finderOf, isSecret, MaskedText, type PasswordMasks } from "./passwords.ts";
import { linesOf, partsOf, placesIn } from "./places.ts";
import { commandsIn, lettersOf, textOf, type TypedCommand, withNested, type Word } from "./words.ts";

/** What a shell would not take literally. */
const SHELL_SYNTAX = /[\s&;|<>()$`'"\\]+/g;
/** The shell ends an unquoted password at one of its signs. What follows without a space is the rest, unless it is a command. */
const REST_OF_PASSWORD = /^(?:[&(](?!&|etcdctl)|[;|](?!\||[a-z]+(?:\s|$)|\S*[=/]))\S+/;

/** The console input of several command logs as one text, so that a variable or a line may span commands. */
export class ConsoleText {
  readonly text: string;
  /** For each input, where each of its strings begins in the text. */
  readonly #starts = new Map<ConsoleInput, number[]>();

  constructor(logs: readonly (readonly Recorded[])[]) {
    let text = "";
    for (const { command } of logs.flat()) {
      if (command.type !== "console" || this.#starts.has(command.input)) continue;
      const starts: number[] = [];
      for (const string of stringsOf(command.input)) {
        starts.push(text.length);
        text += command.input.do === "type" ? string : `${string}\n`;
      }
      this.#starts.set(command.input, starts);
    }
    this.text = text;
  }

  /**
   * @param known the passwords that etcdctl took, and those of real clients
   * @param masks receives every password that is replaced
   * @returns a function that masks one of the logs
   */
  mask(known: Iterable<string>, masks: PasswordMasks): <One extends Recorded>(log: readonly One[]) => One[] {
    const letters = lettersOf(this.text, 0);
    const lines = partsOf(letters, /[\r\n]+/g);
    const commands = withNested([...commandsIn(letters), ...this.#argumentLists()]);
    const { passwords, inputs } = placesIn(commands, lines);
    const secrets = new Set([...known, ...passwords.map(textOf)].filter(isSecret));
    const masked = new MaskedText(this.text);
    const hide = (word: Word): void => {
      if (isSecret(textOf(word))) masked.replace(word, masks.of(textOf(word)));
    };
    const hidePieces = (word: Word): void => partsOf(word, SHELL_SYNTAX).forEach(hide);

    // A whole line comes first: at a prompt, quotes and dollar signs are part of the password.
    for (const answer of [...lines, ...lines.map(trimmed), ...inputs.flatMap(linesOf)])
      if (secrets.has(textOf(answer))) hide(answer);
    for (const password of passwords) {
      hide(password);
      const end = password.at(-1)?.to ?? 0;
      const [rest = ""] = REST_OF_PASSWORD.exec(this.text.slice(end, end + 200)) ?? [];
      hidePieces(letters.slice(end, end + rest.length));
    }
    const find = finderOf(secrets);
    for (const word of commands.flatMap(({ words }) => words))
      for (const span of find(textOf(word))) hide(word.slice(...span));
    for (const span of find(this.text)) hidePieces(letters.slice(...span));
    return (log) => log.map((recorded) => this.#rewrite(recorded, masked));
  }

  /** A button gives etcdctl its arguments without a shell. */
  #argumentLists(): TypedCommand[] {
    return [...this.#starts].flatMap(([input, starts]) =>
      input.do === "run" ? [{ words: input.args.map((arg, i) => lettersOf(arg, starts[i] ?? 0)), input: null }] : [],
    );
  }

  #rewrite<One extends Recorded>(recorded: One, masked: MaskedText): One {
    const { command } = recorded;
    if (command.type !== "console") return recorded;
    const { input } = command;
    const starts = this.#starts.get(input) ?? [];
    const strings = stringsOf(input).map((string, i) => masked.slice(starts[i] ?? 0, (starts[i] ?? 0) + string.length));
    return { ...recorded, command: { ...command, input: withStrings(input, strings) } };
  }
}

function stringsOf(input: ConsoleInput): string[] {
  if (input.do === "run") return [...input.args, input.stdin ?? ""];
  return "text" in input ? [input.text] : [];
}

function withStrings(input: ConsoleInput, strings: readonly string[]): ConsoleInput {
  const last = strings.at(-1) ?? "";
  if (input.do === "run") return { ...input, args: strings.slice(0, -1), stdin: input.stdin === null ? null : last };
  return "text" in input ? { ...input, text: last } : input;
}

function trimmed(line: Word): Word {
  const text = textOf(line);
  return line.slice(text.length - text.trimStart().length, text.trimEnd().length);
}
