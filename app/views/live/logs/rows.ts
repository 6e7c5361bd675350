/** Splits pasted text into rows, without the marks of Markdown, LaTeX and spreadsheets. It does not judge the rows. */

export interface Row {
  /** Lines count from 1, and include the blank ones. */
  readonly line: number;
  readonly text: string;
  readonly label: string;
  readonly words: readonly string[];
  /** The cells between tabs, bars, semicolons or commas, with the empty ones. A line without these is one cell. */
  readonly cells: readonly string[];
}

const SEPARATORS = /[\s,;|()[\]{}]+/;
/** A spreadsheet saves a blank row as its separators, and a list of lists has lines with only its outer brackets. */
const BLANK = /^[\s,;|]*(?:[[\]][\s,;]*)?$/;
/** The first that matches decides. Its group is the label, and the rest of the line has the terms. */
const LABELS = [
  /^([^:=]*?)\s*[:=]/,
  /^(\([^()]*[^\d\s,;()][^()]*\)|\[\p{L}[^\]]*\])/u,
  // A number is a label only if a list follows it, as in "(1) 1 1 2" and "1. 1 1 2".
  /^(\(\d\)(?=[\s,;]*[\d[])|\d[.)](?=\s|$))/,
  // A name may end in a number if it has a cell of its own.
  /^(\p{L}+ \d)(?= *[|\t]|,[^ ])/u,
  /^(\p{L}[^\s,;|([]*(?: \p{L}+\b)*)/u,
];
/** A comma or a semicolon between brackets belongs to a list or a pair, and does not end a cell. */
const CELL_ENDS = [/\|/, /\t/, /;(?![^([<]*[)\]>])/, /,(?![^([<]*[)\]>])/];
const LIST_OF_LISTS = /^\s*\[\s*\[/;

/** NFKC turns full-width digits and most full-width signs into ASCII. */
function normalized(text: string): string {
  return text
    .normalize("NFKC")
    .replaceAll("、", ",")
    .replaceAll(/[【〔「]/g, "[")
    .replaceAll(/[】〕」]/g, "]")
    .replaceAll(/[⟨〈]|\\langle/g, "<")
    .replaceAll(/[⟩〉]|\\rangle/g, ">")
    .replaceAll(/[│┃║]/g, "|")
    .replaceAll(/[\p{Cf}"“”]/gu, "");
}

function withoutLatex(line: string): string {
  if (/^\s*\\(?:begin|end|caption|label|centering)/.test(line)) return line;
  const rule = /\\(?:hline|(?:top|mid|bottom)rule|cline\{.*?\})/g;
  const plain = line
    .replaceAll(/\\(?:text|math)[a-z]*\{([^{}]*)\}/g, "$1")
    .replaceAll(/\$([^$]*)\$/g, (_, math: string) => math.replace(/_\{?(\w+)\}?/, "$1"))
    .replaceAll(rule, "")
    .replace(/\\\\\s*$/, "")
    .replace("\\#", "#");
  // An ampersand could also be part of a label, as in "R&D: 1 1".
  return /\s&|&\s|&\d/.test(plain) ? plain.replaceAll("&", "|") : plain;
}

/** Only marks that come in pairs are removed, because "S1*" may be how an exercise marks its leader. */
function withoutMarkdown(line: string): string {
  return line
    .replaceAll(/(?<![\p{L}\d*_`])(\*{1,3}|_{1,2}|`)([^\s*_`|](?:[^*`|]*?[^\s*_`|])?)\1(?![\p{L}\d])/gu, "$2")
    .replace(/^\s*[-*•>] +(?=[\p{L}([])/u, "");
}

export const wordsIn = (text: string): string[] => text.split(SEPARATORS).filter(Boolean);

export function labelled(text: string): Pick<Row, "label" | "words"> {
  const rest = text.replace(/^[\s,;|]+/, "");
  const [whole = "", label = ""] = LABELS.map((pattern) => pattern.exec(rest)).find(Boolean) ?? [];
  return { label, words: wordsIn(rest.slice(whole.length)) };
}

export function rowOf(text: string, line: number): Row {
  const end = CELL_ENDS.find((pattern) => pattern.test(text));
  const cells = end === undefined ? [text] : text.replace(/^\s*\|/, "").split(end);
  return { line, text: text.trim(), ...labelled(text), cells: cells.map((cell) => cell.trim()) };
}

export function rowsIn(text: string): Row[] {
  const lines = normalized(text)
    .split(/\r\n|[\r\n\u2028]/)
    .map((line) => withoutMarkdown(withoutLatex(line)));
  // A run file has all its logs on one line, as in "[[1, 1], [1], []]". Several such lines are logs of pairs.
  const isRunFile = lines.filter((line) => LIST_OF_LISTS.test(line)).length === 1;
  return lines.flatMap((line, i) => {
    const logs = isRunFile && LIST_OF_LISTS.test(line) ? line.split(/(?<=\])\s*,\s*(?=\[)/) : [line];
    return logs.flatMap((log) => (BLANK.test(log) ? [] : rowOf(log, i + 1)));
  });
}

export const isNumber = (word: string): boolean => /^\d+$/.test(word);

/** Square brackets are how a teacher says that a line is a log, whatever else it looks like. */
export const isBracketed = ({ text }: Row): boolean => /\[[\d\s,;]*\]$/.test(text);
