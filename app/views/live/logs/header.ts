/** Finds a table's header, and reads the other rows by its columns. */
import { flawIn } from "../../../../engine/index.ts";
import { lengthOf } from "./pairs.ts";
import type { LogsProblem, Note } from "./problems.ts";
import { isBracketed, isNumber, labelled, type Row, wordsIn } from "./rows.ts";
import { CORNER_WORD, INDEX_CELL, INDEX_WORD, LOG_WORD, MEMBER_NAME, STATE_WORD, TERM_WORD } from "./vocabulary.ts";

interface Table {
  readonly rows: readonly Row[];
  readonly notes: readonly Note[];
}

interface Header {
  /** The heading of each column. */
  readonly names: readonly string[];
  readonly indexes: readonly number[];
  /** Whether the row has cells, so that an empty one still takes a column. */
  readonly isGrid: boolean;
}

const isState = (name: string): boolean => STATE_WORD.test(name) || TERM_WORD.test(name);
const isHeading = (name: string): boolean =>
  INDEX_WORD.test(name) || CORNER_WORD.test(name) || LOG_WORD.test(name) || isState(name);
const counts = (indexes: readonly number[]): boolean =>
  (indexes[0] ?? 0) <= 1 && indexes.every((index, i) => index === (indexes[0] ?? 0) + i);

function asHeader({ cells, text }: Row): Header {
  const isGrid = cells.length > 1 && !cells.some((cell) => /[\d:]\s+\d|:\d/.test(cell));
  const loose = text.match(/\d+|[^\d\s,;|[\]:=]+(?: [^\d\s,;|[\]:=]+)*/g) ?? [];
  const names = (isGrid ? cells : loose).map((name) => name.replace(/:$|^\.{3}$/, ""));
  return { names, isGrid, indexes: names.flatMap((name) => INDEX_CELL.exec(name)?.slice(1).map(Number) ?? []) };
}

/** A table with one column for each member begins with a row of their names. */
function isTransposed(row: Row): boolean {
  const names = (row.cells.length > 1 ? row.cells : row.text.split(/\s+/)).filter(Boolean);
  const rest = names.filter((name) => !INDEX_WORD.test(name) && !/^log$/i.test(name));
  return (
    rest.length > 1 && rest.every((name) => MEMBER_NAME.test(name) && !INDEX_CELL.test(name) && /\p{L}/u.test(name))
  );
}

/** Whether Log Matching forbids the row beside a log whose terms are these indexes. */
function contradicts({ words }: Row, indexes: readonly number[]): boolean {
  return flawIn([indexes, words.filter(isNumber).map(Number)])?.other !== undefined;
}

/** "1 2 3" is a legal log, so a row is a header only if its words or its place in a table say so. */
function judge(row: Row, others: readonly Row[], isRuled: boolean): "header" | "log" | "either" | "likely-log" {
  const { names, indexes } = asHeader(row);
  const words = names.filter((name) => name !== "" && !isNumber(name));
  if ([row.label, ...words].some((word) => INDEX_WORD.test(word))) return "header";
  if (others.length === 0 || isBracketed(row)) return "log";
  if (row.label !== "" && others.some(({ label }) => label === row.label)) return "log";
  const isMember = MEMBER_NAME.test(row.label) && !CORNER_WORD.test(row.label);
  const hasHeadings = words.flatMap((word) => (isHeading(word) ? word : word.split(" "))).some(isHeading);
  if (indexes.length === 0)
    return !isMember && hasHeadings && (words.length > 1 || /\s/.test(row.label)) ? "header" : "log";
  if (isMember || indexes.length < 2 || !counts(indexes)) return "log";
  if (hasHeadings || indexes[0] === 0 || words.some((word) => INDEX_CELL.test(word))) return "header";
  if (words.length === 0 && isRuled) return "header";
  if (others.some((other) => lengthOf(other) > indexes.length + 1)) return "likely-log";
  if (words.length > 0) return isRuled || others.every(({ label }) => /\d$/.test(label)) ? "either" : "likely-log";
  const unlabelled = others.filter(({ label }) => label === "").length;
  if (unlabelled > 1 || unlabelled === others.length) return "likely-log";
  // Figure 7 also has one log without a label. So this row is a header only if the terms below contradict it as a log.
  if (others.some((other) => contradicts(other, indexes))) return "header";
  if (unlabelled > 0) return "likely-log";
  return names[0] === "" ? "header" : "either";
}

/** Reads a row by the header's columns. The label is in the first column, even if it is a number. */
function underHeader(row: Row, names: readonly string[], logColumns: readonly number[]): Row {
  const [first = 0] = logColumns;
  const hasLabel = first > 0 && !isState(names[0] ?? "");
  const cells = row.cells.filter((_, i) => logColumns.includes(i) || (i >= first && !names[i]));
  const words = cells.flatMap((cell) => (cell === "" ? "-" : wordsIn(cell)));
  const label = hasLabel ? (row.cells[0] ?? "").replace(/\s*[:=]$/, "") : "";
  return { ...row, label, words, cells: [], text: `${label}: [${cells.join(" ")}]` };
}

/** Whether the rows have cells too, and no term of theirs is in the column of the labels. */
function fitsColumns(rows: readonly Row[], [corner = ""]: readonly string[]): boolean {
  const firsts = rows.map(({ cells }) => cells[0] ?? "");
  const areNames =
    counts(firsts.map(Number)) ||
    firsts.every((cell) => (MEMBER_NAME.test(cell) ? !isNumber(cell) : labelled(cell).words.length === 0));
  const hasCells = rows.every(({ cells, words }) => cells.length > 1 || words.length === 0);
  return hasCells && (areNames || INDEX_CELL.test(corner) || isState(corner));
}

function readBelow(head: Row, rows: readonly Row[]): Table | LogsProblem {
  const { line } = head;
  const { names, indexes, isGrid } = asHeader(head);
  if (!counts(indexes)) return { line, why: "bad-header" };
  const isLogColumn = (name: string): boolean => (indexes.length > 0 ? INDEX_CELL : LOG_WORD).test(name);
  const logColumns = names.flatMap((name, i) => (isLogColumn(name) ? i : []));
  const extra = isGrid
    ? names.filter((name, i) => name !== "" && !isLogColumn(name) && !INDEX_WORD.test(name) && (i > 0 || isState(name)))
    : names.flatMap((name) => (isHeading(name) ? name : name.split(" "))).filter(isState);
  // A header whose empty first cell was lost in copying is one column to the left of the rows.
  const isShifted = logColumns[0] === 0 && rows.some(({ label }) => label !== "");
  const isAligned = isGrid && logColumns.length > 0 && !isShifted && fitsColumns(rows, names);
  if (!isAligned && extra[0] !== undefined) return { line, why: "column", text: extra[0] };
  // One row for each entry, under headings such as "Server, Index, Term", is not a table of logs.
  if (indexes.length === 0 && names.length > 1 && names.some((name) => INDEX_WORD.test(name)))
    return { line, why: "transposed" };
  const read = isAligned ? rows.map((row) => underHeader(row, names, logColumns)) : rows;
  const long = read.find((row) => lengthOf(row) > indexes.length);
  if (indexes.length > 0 && long !== undefined) return { line: long.line, why: "beyond-header", count: indexes.length };
  const columns = extra.map((text): Note => ({ line, kind: "column", text }));
  return { rows: read, notes: [{ line, kind: indexes[0] === 0 ? "header-from-0" : "header" }, ...columns] };
}

/** @param rules the lines that are rules, such as the one below a Markdown table's header */
export function withoutHeader(all: readonly Row[], rules: readonly number[]): Table | LogsProblem {
  const [first] = all;
  if (first === undefined) return { rows: all, notes: [] };
  if (all.length > 1 && isTransposed(first)) return { line: first.line, why: "transposed" };
  const notes: Note[] = [];
  for (const row of all) {
    const others = all.filter((other) => other !== row);
    // Slides also put the indexes below the logs.
    const mayBeHeader = row === first || INDEX_WORD.test(row.label) || (row === all.at(-1) && row.label === "");
    const isRuled = row === first && rules.includes(row.line + 1);
    const verdict = mayBeHeader ? judge(row, others, isRuled) : "log";
    if (verdict === "either") return { line: row.line, why: "header-or-log" };
    if (verdict === "likely-log" && row === first) notes.push({ line: row.line, kind: "may-be-header" });
    if (verdict !== "header") continue;
    const second = others.find(({ label }) => INDEX_WORD.test(label));
    return second === undefined
      ? readBelow(row, others)
      : { line: second.line, why: "title-or-log", text: second.text };
  }
  return { rows: all, notes };
}
