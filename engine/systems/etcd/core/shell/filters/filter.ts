/** What the console's filters share. Their input and output are byte strings. */
import type { Bytes } from "../../api/bytes.ts";

export interface FilterContext {
  /** The named files, or else standard input. */
  readonly read: (names: readonly string[]) => Bytes;
  /** See `hasStrictPrograms`. */
  readonly isStrict: boolean;
  /** Counts work, and throws once there has been too much. */
  readonly spend: (steps: number) => void;
}

export interface Filtered {
  readonly stdout: Bytes;
  readonly code?: number;
  readonly error?: string;
}

export type Filter = (args: readonly string[], context: FilterContext) => Filtered;

/** Thrown for a form that the real program has and the console lacks. */
export class Unsupported {
  readonly what: string;
  constructor(what: string) {
    this.what = what;
  }
}

export interface Options {
  /** Each option's values in order. A switch has "". */
  readonly given: ReadonlyMap<string, readonly string[]>;
  readonly words: readonly string[];
}

/**
 * Parses arguments as getopt does.
 * @param letters the options; a colon follows each one that takes a value
 * @param long the letter for each long option
 */
export function optionsOf(args: readonly string[], letters: string, long: Record<string, string> = {}): Options {
  const given = new Map<string, string[]>();
  const words: string[] = [];
  const left = [...args];
  const add = (letter: string, attached: string | undefined): void => {
    const value = letters.includes(`${letter}:`) ? (attached ?? left.shift() ?? "") : "";
    given.set(letter, [...(given.get(letter) ?? []), value]);
  };
  for (let arg = left.shift(); arg !== undefined; arg = left.shift()) {
    const [, name, value] = /^--([^=]+)(?:=(.*))?$/s.exec(arg) ?? [];
    if (arg === "--") words.push(...left.splice(0));
    else if (name !== undefined) {
      if (!Object.hasOwn(long, name)) throw new Unsupported(`--${name}`);
      add(long[name] ?? "", value);
    } else if (!/^-./.test(arg)) words.push(arg);
    else
      for (let at = 1; at < arg.length; at += 1) {
        const letter = arg.charAt(at);
        if (letter === ":" || !letters.includes(letter)) throw new Unsupported(`-${letter}`);
        add(letter, arg.slice(at + 1) || undefined);
        if (letters.includes(`${letter}:`)) break;
      }
  }
  return { given, words };
}

/** The lines without their line breaks. */
export const linesOf = (text: Bytes): Bytes[] => (text === "" ? [] : text.replace(/\n$/, "").split("\n"));

export const joinLines = (lines: readonly Bytes[]): Bytes => lines.map((line) => `${line}\n`).join("");
