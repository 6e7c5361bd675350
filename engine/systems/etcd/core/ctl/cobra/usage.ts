/** Usage and help text in cobra's layout. */
import { quote } from "../../go/quote.ts";
import { type CobraCommand, inheritedFlags, localFlags, type Path, pathText, sorted } from "./command.ts";
import type { Flag, FlagType } from "./flags.ts";

/** Minimum width of the name column. */
const NAME_PADDING = 11;

/** The command's description, followed by its usage. */
export function help(path: Path): string {
  const { long, short } = path.at(-1) as CobraCommand;
  const description = long || short;
  return `${description === "" ? "" : `${description}\n\n`}${usage(path)}`;
}

/** Every wrong line of a paste prints a usage, so each is laid out once. The outer key is the tool. */
const USAGES = new WeakMap<CobraCommand, Map<string, string>>();

/** @param withHelp false omits `--help`, which cobra adds only to the command being run */
export function usage(path: Path, withHelp = true): string {
  const tool = path[0] as CobraCommand;
  const known = USAGES.get(tool) ?? new Map<string, string>();
  const key = `${pathText(path)} ${withHelp}`;
  const text = known.get(key) ?? usageText(path, withHelp);
  USAGES.set(tool, known.set(key, text));
  return text;
}

function usageText(path: Path, withHelp: boolean): string {
  const spec = path.at(-1) as CobraCommand;
  const below = `${pathText(path)} [command]`;
  const shown = (flags: readonly Flag[]) =>
    flagUsages(flags.filter(({ name, isHidden }) => isHidden !== true && (withHelp || name !== "help")));
  const sections = [
    section("Usage:", `  ${spec.runnable ? useLine(path) : below}\n`),
    section("Examples:", spec.example === "" ? "" : `${spec.example.replace(/^/gm, "  ")}\n`),
    ...commandSections(spec),
    section("Flags:", shown(localFlags(path))),
    section("Global Flags:", shown(inheritedFlags(path))),
    spec.runnable ? "" : `Use "${below} --help" for more information about a command.\n`,
  ];
  return sections.filter((text) => text !== "").join("\n");
}

const section = (title: string, lines: string) => (lines === "" ? "" : `${title}\n${lines}`);

function commandSections({ commands, groups }: CobraCommand): readonly string[] {
  const width = Math.max(NAME_PADDING, ...commands.map((of) => of.name.length));
  const titled = Object.keys(groups).length > 0 ? groups : { "Available Commands:": commands.map(({ name }) => name) };
  return Object.entries(titled).map(([title, names]) => {
    const own = sorted(commands).filter((of) => names.includes(of.name));
    return section(title, own.map((of) => `  ${of.name.padEnd(width)} ${of.short}\n`).join(""));
  });
}

export function useLine(path: Path): string {
  const spec = path.at(-1) as CobraCommand;
  const line = `${path
    .slice(0, -1)
    .map((of) => `${of.name} `)
    .join("")}${spec.use}`;
  return spec.flagsInUseLine ? `${line} [flags]` : line;
}

const TYPE_NAMES: Readonly<Record<FlagType, string>> = {
  bool: "",
  string: " string",
  int: " int",
  int64: " int",
  uint: " uint",
  duration: " duration",
  stringSlice: " strings",
};

/** Formats one line per flag. */
export function flagUsages(flags: readonly Flag[]): string {
  const head = ({ shorthand, name, type }: Flag) =>
    `${shorthand === "" ? "      " : `  -${shorthand}, `}--${name}${TYPE_NAMES[type]}`;
  const width = Math.max(...flags.map((of) => head(of).length)) + 3;
  return flags.map((of) => `${head(of).padEnd(width)}${of.usage}${presetText(of)}\n`).join("");
}

function presetText({ type, default: preset }: Flag): string {
  if (type === "string") return preset === "" ? "" : ` (default ${quote(preset)})`;
  return preset === "false" || preset === "0" ? "" : ` (default ${preset})`;
}
