/** Parses the arguments of the commands whose flags may come anywhere, and checks the flags of all commands. */
import { parseArgs, type ParseArgsConfig } from "node:util";
import { editDistance } from "../base/nearest.ts";
import { UsageError } from "./usage.ts";

export type FlagTable = NonNullable<ParseArgsConfig["options"]>;
export type FlagValues<Table extends FlagTable> = ReturnType<typeof parseArgs<{ options: Table }>>["values"];

/** What to do instead of a flag that users expect and the command lacks, by the flag's name. */
type Advice = Readonly<Record<string, string>>;

export function readArguments<Table extends FlagTable>(
  args: readonly string[],
  table: Table,
  advice: Advice = {},
): { readonly flags: FlagValues<Table>; readonly operands: readonly string[] } {
  const options: FlagTable = table;
  const { values, positionals, tokens } = parseArgs({ args: [...args], options, strict: false, tokens: true });
  for (const token of tokens) {
    if (token.kind !== "option") continue;
    if (Object.hasOwn(advice, token.name))
      throw new UsageError(`There is no flag ${token.rawName}: ${advice[token.name]}`);
    checkOption(token, table, "see --help.");
  }
  return { flags: values as FlagValues<Table>, operands: positionals };
}

export function oneOf<const Word extends string>(flag: string, given: string, words: readonly Word[]): Word {
  const word = words.find((one) => one === given);
  if (word === undefined) throw new UsageError(`${flag} ${given}: choose from ${words.join(", ")}.`);
  return word;
}

/** @param advice what to do about an unknown flag that resembles no other */
export function checkOption(
  { name, rawName, value }: { name: string; rawName: string; value: string | undefined },
  table: FlagTable,
  advice: string,
): void {
  if (!Object.hasOwn(table, name)) {
    const [similar] = Object.keys(table)
      .filter((flag) => name.length > 2 && editDistance(name, flag) <= 2)
      .sort((a, b) => editDistance(name, a) - editDistance(name, b));
    const hint = similar === undefined ? advice : `did you mean --${similar}?`;
    throw new UsageError(`There is no flag ${rawName}: ${hint}`);
  }
  const takesValue = table[name]?.type === "string";
  if (takesValue && (value === undefined || value.startsWith("--"))) throw new UsageError(`${rawName} needs a value.`);
  if (!takesValue && value !== undefined) throw new UsageError(`${rawName} takes no value.`);
}
