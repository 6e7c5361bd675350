/** `head`, `tail`, `wc -l`, `cut` and `base64`. */
import { base64 as encode, decodeGroup } from "../../api/base64.ts";
import { fromText } from "../../api/bytes.ts";
import { type Filter, joinLines, linesOf, optionsOf, Unsupported } from "./filter.ts";

/** @param select gets the count with its sign */
function partOfInput(select: (items: readonly string[], count: string) => readonly string[]): Filter {
  return (args, { read, isStrict }) => {
    const spelledOut = args.map((arg, i) => (i === 0 ? arg.replace(/^-(?=\d)/, "-n") : arg));
    const { given, words } = optionsOf(spelledOut, "n:c:", { lines: "n", bytes: "c" });
    const count = (given.get("c") ?? given.get("n"))?.at(-1) ?? "10";
    if (isStrict && (given.size > 1 || /^-00+$/.test(count) || words[0]?.startsWith("+")))
      throw new Unsupported(args.join(" "));
    if (!/^[-+]?\d+$/.test(count)) throw new Unsupported(`with the count ${count}`);
    return { stdout: select(read(words).split(given.has("c") ? "" : /(?<=\n)/), count).join("") };
  };
}

export const head = partOfInput((items, count) => (count === "-0" ? items : items.slice(0, Number(count))));

export const tail = partOfInput((items, count) => {
  const size = Math.abs(Number(count));
  return items.slice(Math.max(0, count.startsWith("+") ? size - 1 : items.length - size));
});

export const wc: Filter = (args, { read }) => {
  const { given, words } = optionsOf(args, "l", { lines: "l" });
  if (!given.has("l")) throw new Unsupported("without -l");
  return { stdout: `${[read(words).split("\n").length - 1, ...words.map(fromText)].join(" ")}\n` };
};

export const cut: Filter = (args, { read, isStrict }) => {
  const { given, words } = optionsOf(args, "d:f:c:b:s", { delimiter: "d", fields: "f", characters: "c" });
  const list = (given.get("f") ?? given.get("c") ?? given.get("b"))?.at(-1) ?? "";
  const delimiter = given.has("f") ? fromText(given.get("d")?.at(-1) ?? "\t") : "";
  const failure = (why: string): ReturnType<Filter> => ({ stdout: "", code: 1, error: `cut: ${why}` });
  if (delimiter.length > 1) return failure("the delimiter must be a single character");
  const ranges = list.split(",").map((range) => /^(?!-?$)([1-9]\d*)?(-?)([1-9]\d*)?$/.exec(range));
  if (ranges.includes(null)) return failure("you must specify a list of bytes, characters, or fields");
  if (ranges.length > 100) throw new Unsupported("with over 100 ranges");
  const lists = ["f", "c", "b"].flatMap((letter) => given.get(letter) ?? []);
  const lacksDelimiter = (given.has("d") || given.has("s")) && /^\n?$/.test(delimiter);
  const decreases = ranges.some((range) => Number(range?.[1]) > Number(range?.[3]));
  if (isStrict && (lists.length > 1 || lacksDelimiter || decreases)) throw new Unsupported(args.join(" "));
  const isChosen = (_: string, i: number): boolean =>
    ranges.some((range) => {
      const [, first = 1, dash, last = dash ? Infinity : first] = range ?? [];
      return Number(first) <= i + 1 && i + 1 <= Number(last);
    });
  const lines = linesOf(read(words)).flatMap((line) => {
    if (line.includes(delimiter)) return line.split(delimiter).filter(isChosen).join(delimiter);
    return given.has("s") ? [] : line;
  });
  return { stdout: joinLines(lines) };
};

export const base64: Filter = (args, { read, isStrict }) => {
  const { given, words } = optionsOf(args, "dDw:", { decode: "d", wrap: "w" });
  if (isStrict && given.get("w")?.some((width) => !/^\d{1,6}$/.test(width))) throw new Unsupported(args.join(" "));
  const input = read(words);
  if (!given.has("d") && !given.has("D")) {
    const width = Math.trunc(Number(given.get("w")?.at(-1) ?? 76));
    return {
      stdout: width > 0 ? joinLines(encode(input).match(new RegExp(`.{1,${width}}`, "g")) ?? []) : encode(input),
    };
  }
  // Padding may end each of several values.
  const groups = input.replaceAll("\n", "").match(/.{1,4}/gs) ?? [];
  const bad = groups.findIndex((group) => !/^[A-Za-z\d+/]{2}(?:==|[A-Za-z\d+/][A-Za-z\d+/=])$/.test(group));
  const valid = bad < 0 ? groups : [...groups.slice(0, bad), /^[A-Za-z\d+/]{2,3}/.exec(groups[bad] ?? "")?.[0] ?? ""];
  const stdout = valid.map((group) => decodeGroup(group)).join("");
  return bad < 0 ? { stdout } : { stdout, code: 1, error: "base64: invalid input" };
};
