/** Parses the arguments of the commands whose flags may come anywhere, and checks the flags of all commands. */
import { parseArgs, type ParseArgsOptionDescriptor } from "node:util";
import { editDistance } from "../base/nearest.ts";
import { UsageError } from "./usage.ts";

/** A switch that is `negatable` can also be given as `--no-NAME`, which makes it false. The last one given wins. */
export type FlagTable = Record<string, ParseArgsOptionDescriptor & { readonly negatable?: boolean }>;
export type FlagValues<Table extends FlagTable> = ReturnType<typeof parseArgs<{ options: Table }>>["values"];

/** What to do instead of a flag that users expect and the command lacks, by the flag's name. */
type Advice = Readonly<Record<string, string>>;

export function readArguments<Table extends FlagTable>(
  args: readonly string[],
  table: Table,
  advice: Advice = {},
): { readonly flags: FlagValues<Table>; readonly operands: readonly string[] } {
  const { values, positionals, tokens } = parseUnchecked(args, table);
  for (const token of tokens) {
    if (token.kind !== "option") continue;
    if (Object.hasOwn(advice, token.name))
      throw new UsageError(`There is no flag ${token.rawName}: ${advice[token.name]}`);
    checkOption(token, table, "see --help.");
  }
  return { flags: values as FlagValues<Table>, operands: positionals };
}

/** Accepts any flag, so that `checkOption` can word the refusal. */
export function parseUnchecked(args: readonly string[], options: FlagTable) {
  return parseArgs({ args: [...args], options, strict: false, tokens: true, allowNegative: true });
}

/** The names that the table accepts after `--`. */
export function spellingsOf(table: FlagTable): string[] {
  return Object.entries(table).flatMap(([name, { negatable }]) => (negatable ? [name, `no-${name}`] : [name]));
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
  // The parser drops "no-" from the name of every flag, whether or not it is negatable.
  const given = rawName.startsWith("--") ? rawName.slice(2) : name;
  const spellings = spellingsOf(table);
  if (!spellings.includes(given)) {
    const [similar] = spellings
      .filter((flag) => given.length > 2 && editDistance(given, flag) <= 2)
      .sort((a, b) => editDistance(given, a) - editDistance(given, b));
    const hint = similar === undefined ? advice : `did you mean --${similar}?`;
    throw new UsageError(`There is no flag ${rawName}: ${hint}`);
  }
  const takesValue = table[name]?.type === "string";
  if (takesValue && (value === undefined || value.startsWith("--"))) throw new UsageError(`${rawName} needs a value.`);
  if (!takesValue && value !== undefined) throw new UsageError(`${rawName} takes no value.`);
}
