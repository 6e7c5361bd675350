/** Reads names and links from a spreadsheet's table, or from lines of text. */
import { greatest, max } from "d3-array";
import Papa from "papaparse";
import { distinctionsIn, nameIn, studentColumns } from "./columns.ts";
import { beforeLinks, hasLink, linksIn, unwrapLinks, withoutLinks } from "./find-links.ts";
import { type Cells, headerOf, kindsOf } from "./headings.ts";

export const ROWS_MAX = 1_000;
export const MEGABYTES_MAX = 20;
export const BYTES_MAX = MEGABYTES_MAX * 1_000_000;
const NAME_LENGTH_MAX = 200;
const COLUMNS_MAX = 500;
const DELIMITERS = ["\t", ";", ","];

/** One link of a list. The name or the link may be empty. */
export interface Entry {
  readonly name: string;
  readonly link: string;
  /** Equal for the links of one row of the list. */
  readonly line: number;
  /** Equal for the links of one student. Undefined without a name. */
  readonly student: string | undefined;
  /** The row of the table that the link is in. */
  readonly cells: Cells;
}

export interface Sheet {
  /** One for each column that the export repeats, and empty where the table has no heading. */
  readonly headings: Cells;
  readonly entries: readonly Entry[];
}

export type ListProblem = "too-many" | "too-large" | "not-text" | "no-links";
export type List = Sheet | ListProblem;

export function readList(given: string): List {
  if (given.length > BYTES_MAX) return "too-large";
  if (given.includes("\0")) return "not-text";
  const lines = given.split(/\r\n?|\n/).filter((line) => /[^\s,;`]/.test(line));
  const linked = lines.filter(hasLink).length;
  if (linked === 0) return "no-links";
  if (linked > ROWS_MAX) return "too-many";
  const text = unwrapLinks(lines.join("\n"));
  const tables = DELIMITERS.map((delimiter) => tableOf(text, delimiter));
  const table = greatest(tables, fitOf) ?? [];
  const isTable = 2 * fitOf(table) > linked;
  const sheet = isTable ? sheetOf(table) : { headings: [], entries: entriesOfLines(text.split("\n")) };
  return sheet.entries.length > ROWS_MAX ? "too-many" : sheet;
}

function tableOf(text: string, delimiter: string): Cells[] {
  const parse = (part: string): string[][] | undefined => {
    const { data, errors } = Papa.parse<string[]>(part, { delimiter, newline: "\n" });
    return errors.length === 0 ? data : undefined;
  };
  // A stray quotation mark must not swallow the rows after it.
  const rows = parse(text) ?? text.split("\n").flatMap((line) => parse(line) ?? [line.split(delimiter)]);
  return rows
    .map((cells) => cells.slice(0, COLUMNS_MAX).map((cell) => cell.trim()))
    .filter((cells) => cells.some(Boolean));
}

/**
 * Counts the rows that give a link a cell of its own, or are as wide as the header. The library's own guess at the
 * delimiter is misled by a title and by "Last, First".
 */
function fitOf(table: readonly Cells[]): number {
  const width = headerOf(table)?.length;
  const rows = table.filter((cells) => cells.length > 1 && cells.some(hasLink));
  const isOnlyLink = (cell: string): boolean => hasLink(cell) && withoutLinks(cell) === "";
  return rows.filter((cells) => cells.some(isOnlyLink)).length + rows.filter((cells) => cells.length === width).length;
}

function sheetOf(table: readonly Cells[]): Sheet {
  const header = headerOf(table);
  const start = header
    ? table.indexOf(header) + 1
    : table.findIndex((cells) => cells.length > 1 || cells.some(hasLink));
  const rows = table.slice(start);
  const columns = studentColumns(header, rows);
  const entries = rows.flatMap((cells, line) => {
    const [first = ""] = cells;
    const isUndivided = cells.length === 1 || (header === undefined && hasLink(first));
    const name = nameIn(cells, columns) ?? (isUndivided ? nameOn(first) : "");
    return entriesOf(name, cells.join(" "), line, cells, distinctionsIn(cells, columns));
  });
  return { headings: headingsOf(header ?? [], entries), entries };
}

/** The results already have a name and a link, so a table of nothing else has no columns to repeat. */
function headingsOf(header: Cells, entries: readonly Entry[]): Cells {
  const width = max([header, ...entries.map(({ cells }) => cells)], (cells) => cells.findLastIndex(Boolean) + 1) ?? 0;
  const isBare =
    width <= 2 &&
    (header.length === 0 || kindsOf(header).includes("name")) &&
    entries.every(({ name, link, cells }) => cells.every((cell) => ["", name, link].includes(cell)));
  return isBare ? [] : Array.from({ length: width }, (_, i) => header[i] ?? "");
}

/** Names are beside their links, or each on the line above. Around bare links, other lines are a mail's prose. */
function entriesOfLines(lines: readonly string[]): Entry[] {
  const linked = lines.filter(hasLink);
  if (linked.every((line) => nameOn(line) !== "")) return lines.flatMap((line, i) => entriesOf(nameOn(line), line, i));
  const hasNamesAbove = lines.every((line, i) => !hasLink(line) || !hasLink(lines[i - 1] ?? line));
  return lines.flatMap((line, i) => {
    const above = hasNamesAbove ? (lines[i - 1] ?? "") : "";
    return hasLink(line) ? entriesOf(nameOn(line) || nameOn(above), line, i) : [];
  });
}

const trimmed = (text: string): string => text.replaceAll(/^[\s>,;]{1,20}|[\s:,;：，；–-]{1,20}$/g, "");

/** If a name precedes the link, any text after the link is a comment. */
const nameOn = (line: string): string => trimmed(beforeLinks(line)) || trimmed(withoutLinks(line));

/** A row with several links gets an entry for each. */
function entriesOf(given: string, text: string, line: number, cells: Cells = [], distinctions: Cells = []): Entry[] {
  const name = given.replaceAll(/\s+/g, " ").slice(0, NAME_LENGTH_MAX);
  const links = linksIn(text);
  const student = name === "" ? undefined : JSON.stringify([name, ...distinctions]).toLowerCase();
  return (links.length === 0 ? [""] : links).map((link) => ({ name, link, line, student, cells }));
}
