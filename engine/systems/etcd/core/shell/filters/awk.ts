/** The `awk` programs that print fields: `{print $2}`, `/pattern/ {print $2}` and `/pattern/`. */
import { fromText } from "../../api/bytes.ts";
import { type Filter, joinLines, linesOf, optionsOf, Unsupported } from "./filter.ts";
import { compile, matchesIn } from "./pattern.ts";

const PATTERN_AND_ACTION = /^\s*\/((?:[^\\/\n]|\\.)+)\/[ \t]*(\{[^]*)?$/;
/** awk does not read these as grep does, and its versions disagree on some. */
const OTHER_PATTERN = /\\[\w<>]|(?<!\\)\{|\[[^[\]]*\\/;
/** Without its spaces and line breaks, such an action would mean something else. */
const OTHER_ACTION = /\w\s+\w|,\s*[;}]|\n[ \t]*[$,]/;

interface AwkProgram {
  /** The pattern that chooses the lines. Without one, all are chosen. */
  readonly source?: string;
  /** The fields to print, such as `$1,$NF`. Empty for the whole line. */
  readonly list: string;
}

/** Null for any other program. */
function parseProgram(program: string): AwkProgram | null {
  const match = PATTERN_AND_ACTION.exec(program);
  if (match === null) return OTHER_ACTION.test(program) ? null : parseAction(program);
  const [, source = "", action = "{print}"] = match;
  if (OTHER_PATTERN.test(source) || OTHER_ACTION.test(action)) return null;
  const parsed = parseAction(action);
  return parsed && { ...parsed, source };
}

/** Ignores white space. Engines before `hasStrictPrograms` read a whole program in this way. */
function parseAction(action: string): AwkProgram | null {
  const [, list] = /^\{print((?:\$(?:\d+|NF),?)*);?\}$/.exec(action.replaceAll(/\s/g, "")) ?? [];
  return list === undefined ? null : { list };
}

export const awk: Filter = (args, { read, spend, isStrict }) => {
  const { given, words } = optionsOf(args, "F:");
  const [program = "", ...files] = words;
  const parsed = isStrict ? parseProgram(program) : parseAction(program);
  if (parsed === null) throw new Unsupported(`'${program}'`);
  const { source, list } = parsed;
  const separator = fromText(given.get("F")?.at(-1) ?? " ").replace("\\t", "\t");
  if (separator.length !== 1 && /^$|[\\[(|*+?.^$]/.test(separator)) throw new Unsupported(`-F '${separator}'`);
  const dialect = { syntax: "extended", ignoresCase: false, isStrict, spend } as const;
  const pattern = source === undefined ? null : compile(fromText(source), dialect);
  const chosen = linesOf(read(files)).filter((line) => pattern === null || matchesIn(line, pattern));
  const lines = chosen.map((line) => {
    const fields = separator === " " ? (line.match(/[^ \t]+/g) ?? []) : line.split(separator);
    return (list || "$0").replaceAll(/,|\$(\d+|NF)/g, (_, place?: string) => {
      const value = place === undefined ? " " : [line, ...fields].at(place === "NF" ? -1 : Number(place));
      spend(fields.length + (value?.length ?? 0));
      return value ?? "";
    });
  });
  return { stdout: joinLines(lines) };
};
