/** The shell's syntax tree. */
import type { ConsoleMessage } from "./messages.ts";

/** A segment of a word. Spaces in a `quoted` segment do not split the word. */
export type WordPart =
  | { readonly type: "text"; readonly text: string; readonly quoted: boolean }
  /** `otherwise` is the default in `${NAME-otherwise}`. With `:-`, it replaces an empty value too. */
  | {
      readonly type: "variable";
      readonly name: string;
      readonly otherwise: string | null;
      readonly replacesEmpty?: true;
      readonly quoted: boolean;
    }
  | { readonly type: "command"; readonly steps: readonly ShellPipeline[]; readonly quoted: boolean };
export type Word = readonly WordPart[];

export type Redirection =
  /** A here-document or a here-string. */
  | { readonly to: "stdin"; readonly from: "text"; readonly text: Word }
  | { readonly to: "stdin"; readonly from: "file"; readonly name: Word }
  | { readonly to: "stdout" | "stderr" | "both"; readonly name: Word; readonly append: boolean }
  /** `2>&1` */
  | { readonly to: "stderr-as-stdout" };

/** One program with its arguments. `assigned` holds the variable assignments that precede it. */
export interface SimpleCommand {
  readonly assigned: readonly (readonly [name: string, value: Word])[];
  readonly words: readonly Word[];
  readonly redirections: readonly Redirection[];
  /** The aliases from which the command was expanded. */
  readonly aliased?: readonly string[];
  /** A `$(…)` in it has run. */
  readonly isSubstituted?: true;
}

/** Commands joined by pipes. */
export interface ShellPipeline {
  /** The operator that links this pipeline to the previous one. */
  readonly after: ";" | "&&" | "||";
  readonly pipe: readonly SimpleCommand[];
  /** Its list ends in `&`. */
  readonly isBackground?: true;
  /** It stands for text that the parser has refused, and has no commands. */
  readonly refusal?: Refusal;
}

interface Refusal {
  /** Null if the user has been told already. */
  readonly notice: ConsoleMessage | null;
  /** The words of each command in the text, as they were written. */
  readonly commands: readonly (readonly string[])[];
}

/** The text of a word, or null if it contains a variable. */
export function literal(word: Word): string | null {
  let text = "";
  for (const part of word) {
    if (part.type !== "text") return null;
    text += part.text;
  }
  return text;
}

/** A pipeline of one command whose words are already expanded. */
export function pipelineOf(args: readonly string[]): ShellPipeline {
  const words = args.map((text): Word => [{ type: "text", text, quoted: true }]);
  return { after: ";", pipe: [{ assigned: [], words, redirections: [] }] };
}
