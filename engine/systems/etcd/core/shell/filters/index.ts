/** The programs that tutorials pipe etcdctl's output into. */
import type { Bytes } from "../../api/bytes.ts";
import type { Readable } from "../programs.ts";
import { type Filter, type Filtered, Unsupported } from "./filter.ts";
import { grep } from "./grep.ts";
import { jq } from "./jq.ts";
import { awk, base64, cut, head, tail, wc } from "./lines.ts";

const FILTERS: ReadonlyMap<string, Filter> = new Map<string, Filter>([
  ...Object.entries({ grep, head, tail, wc, cut, base64, awk, jq }),
  ["egrep", (args, context) => grep(["-E", ...args], context)],
  ["fgrep", (args, context) => grep(["-F", ...args], context)],
]);

export const isFilter = (name: string): boolean => FILTERS.has(name);

/** Whether the filter prints each line's result at once, so that it can follow a `watch`. */
export const isLineFilter = ([name = "", ...args]: readonly string[]): boolean =>
  /^(?:cut|awk|jq)$/.test(name) ||
  (/^[ef]?grep$/.test(name) && !args.some((arg) => /^-[a-z]*[cqnm]|^--count/.test(arg)));

/** @returns the result, or the words for a form that the console lacks */
export function runFilter(
  [name = "", ...args]: readonly string[],
  { stdin, files }: Readable,
  spend: (steps: number) => void,
): Filtered | Unsupported {
  let missing: string | undefined;
  function read([path = "-", ...others]: readonly string[]): Bytes {
    if (others.length > 0) throw new Unsupported("with several files");
    const content = path === "-" ? stdin : files.read(path);
    if (content === null) missing = path;
    spend((content?.length ?? 0) / 4);
    return content ?? "";
  }
  try {
    const result = FILTERS.get(name)?.(args, { read, spend }) ?? new Unsupported(name);
    return missing === undefined
      ? result
      : { stdout: "", code: 2, error: `${name}: ${missing}: No such file or directory` };
  } catch (thrown) {
    if (thrown instanceof Unsupported) return new Unsupported(`${name} ${thrown.what}`);
    throw thrown;
  }
}
