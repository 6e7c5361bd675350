/**
 * The usage layout of etcdctl releases that predate its switch to cobra's layout (`usage.ts`).
 *
 * The text is aligned by Go's tabwriter, padded with tabs. Tab-terminated cells of adjacent lines form a column, whose
 * width is its widest cell plus one, rounded up to a multiple of eight.
 */
import { lineOf } from "../../../../../base/releases.ts";
import type { Flag } from "./flags.ts";
import { quote } from "../../go/quote.ts";
import { type CobraCommand, inheritedFlags, localFlags, type Path, pathText, sorted } from "./command.ts";
import { useLine } from "./usage.ts";

/**
 * A command's usage text, as etcdctl prints it to standard output.
 *
 * @param withHelp false omits `--help`, which cobra adds only to the command being run
 */
export function tabbedUsage(path: Path, release: string, withHelp = true): string {
  const spec = path.at(-1) as CobraCommand;
  const isRoot = path.length === 1;
  const options = localFlags(path).filter(({ name }) => withHelp || name !== "help");
  const inherited = inheritedFlags(path);
  const title = isRoot ? spec.name : pathText(path.slice(1));
  const sections = [
    `NAME:\n\t${title} - ${spec.short}\n`,
    `USAGE:\n\t${useLine(path)}\n`,
    ...(isRoot ? [`VERSION:\n\t${release}\n`] : []),
    ...(spec.commands.length > 0
      ? [`API VERSION:\n\t${lineOf(release)}\n`, `\nCOMMANDS:\n${list(spec.commands, "")}`]
      : []),
    ...(spec.long === ""
      ? []
      : [
          `DESCRIPTION:\n${spec.long
            .trimStart()
            .split("\n")
            .map((line) => `\t${line}\n`)
            .join("")}`,
        ]),
    `OPTIONS:\n${options.map(flagLine).join("")}`,
    ...(inherited.length > 0 ? [`GLOBAL OPTIONS:\n${inherited.map(flagLine).join("")}`] : []),
  ];
  return align(`${sections.join("\n")}\n`);
}

/** Lists all runnable subcommands recursively, sorted by name. */
function list(commands: readonly CobraCommand[], above: string): string {
  return sorted(commands)
    .map(
      (of) => `${of.runnable ? `\t${above}${of.name}\t${of.short}\n` : ""}${list(of.commands, `${above}${of.name} `)}`,
    )
    .join("");
}

function flagLine(of: Flag): string {
  const name = of.shorthand === "" ? `      --${of.name}` : `  -${of.shorthand}, --${of.name}`;
  const preset = of.type === "string" ? quote(of.default) : of.default;
  return `${name}${of.type === "bool" ? `[=${preset}]` : `=${preset}`}\t${of.usage}\n`;
}

/** Go's text/tabwriter with a tab width of 8, a padding of 1 and tabs as the fill character. */
export function align(text: string): string {
  const lines = text.split("\n").map((line) => line.split("\t"));
  pad(lines, 0, 0, lines.length);
  return lines.map((cells) => cells.join("")).join("\n");
}

/** Pads the cells of `column` in lines `from` to `to` with tabs, then the columns to its right. */
function pad(lines: string[][], column: number, from: number, to: number): void {
  const ends = (line: number) => (lines[line] as string[]).length - 1 > column;
  for (let first = from; first < to; first += 1) {
    if (!ends(first)) continue;
    let after = first;
    while (after < to && ends(after)) after += 1;
    const cells = lines.slice(first, after);
    const widest = Math.max(...cells.map((line) => (line[column] as string).length)) + 1;
    pad(lines, column + 1, first, after);
    for (const line of cells) {
      const cell = line[column] as string;
      line[column] = cell + "\t".repeat(Math.ceil((Math.ceil(widest / 8) * 8 - cell.length) / 8));
    }
    first = after - 1;
  }
}
