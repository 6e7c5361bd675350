/** The programs that tutorials pipe etcdctl's output into. */
import type { Bytes } from "../../api/bytes.ts";
import type { EngineRules } from "../engine-rules.ts";
import { type Readable, readInput } from "../programs.ts";
import { awk } from "./awk.ts";
import { type Filter, type Filtered, Unsupported } from "./filter.ts";
import { grep } from "./grep.ts";
import { jq } from "./jq.ts";
import { base64, cut, head, tail, wc } from "./lines.ts";

const FILTERS: ReadonlyMap<string, Filter> = new Map<string, Filter>([
  ...Object.entries({ grep, head, tail, wc, cut, base64, awk, jq }),
  ["egrep", (args, context) => grep(["-E", ...args], context)],
  ["fgrep", (args, context) => grep(["-F", ...args], context)],
]);

export const isFilter = (name: string): boolean => FILTERS.has(name);

/**
 * What a filter needs before it can print a line's result: only that line, the earlier lines too, or the end of its
 * input. `head` and `grep -m` count as the last kind, because nothing here can close a pipe.
 */
export function inputNeededBy([name = "", ...args]: readonly string[]): "line" | "earlier" | "end" {
  if (/^(?:cut|awk|jq)$/.test(name) || (name === "cat" && args.length === 0)) return "line";
  if (!/^[ef]?grep$/.test(name) || args.some((arg) => /^-[A-Za-z]*[cqm]|^--(?:count|quiet)/.test(arg))) return "end";
  return args.some((arg) => /^-[A-Za-z]*[nABC]/.test(arg)) ? "earlier" : "line";
}

/** @returns the result, or the words for a form that the console lacks */
export function runFilter(
  [name = "", ...args]: readonly string[],
  from: Readable,
  { hasStrictPrograms: isStrict }: EngineRules,
  spend: (steps: number) => void,
): Filtered | Unsupported {
  let missing: string | undefined;
  function read([path = "-", ...others]: readonly string[]): Bytes {
    if (others.length > 0) throw new Unsupported("with several files");
    if (isStrict && from.files.hasFolder(path)) throw new Unsupported(`'${path}'`);
    const olderRead = (): Bytes | null => (path === "-" ? (from.stdin ?? "") : from.files.read(path));
    const content = isStrict ? readInput(path, from) : olderRead();
    if (content === null) missing = path;
    spend((content?.length ?? 0) / 4);
    return content ?? "";
  }
  try {
    const result = FILTERS.get(name)?.(args, { read, spend, isStrict }) ?? new Unsupported(name);
    const code = isStrict && !/grep|awk|jq/.test(name) ? 1 : 2;
    return missing === undefined
      ? result
      : { stdout: "", code, error: `${name}: ${missing}: No such file or directory` };
  } catch (thrown) {
    if (thrown instanceof Unsupported) return new Unsupported(`${name} ${thrown.what}`);
    throw thrown;
  }
}
