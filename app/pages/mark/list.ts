/** Reads names and links from a spreadsheet's table, or from lines of text. */
import { greatest } from "d3-array";
import Papa from "papaparse";
import { type Cells, headerOf, nameColumns, nameIn } from "./columns.ts";
import { hasLink, linksIn, unwrapLinks, withoutLinks } from "./find-links.ts";
import { listTextOf } from "./list-text.ts";

export const ROWS_MAX = 1_000;
export const MEGABYTES_MAX = 20;
const BYTES_MAX = MEGABYTES_MAX * 1_000_000;
const NAME_LENGTH_MAX = 200;
const COLUMNS_MAX = 500;
const DELIMITERS = ["\t", ";", ","];

/** Either field may be empty. */
export interface Entry {
  readonly name: string;
  readonly link: string;
}

export type ListProblem = "too-many" | "too-large" | "not-text" | "no-links";
export type List = readonly Entry[] | ListProblem;

export async function readListFile(file: Blob): Promise<List> {
  return file.size > BYTES_MAX ? "too-large" : readList(await listTextOf(file));
}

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
  const entries = isTable ? entriesOfTable(table) : entriesOfLines(text.split("\n"));
  return entries.length > ROWS_MAX ? "too-many" : entries;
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

function entriesOfTable(table: readonly Cells[]): Entry[] {
  const header = headerOf(table);
  const start = header
    ? table.indexOf(header) + 1
    : table.findIndex((cells) => cells.length > 1 || cells.some(hasLink));
  const rows = table.slice(start);
  const columns = nameColumns(header, rows);
  return rows.flatMap((cells) => entriesOf(nameIn(cells, columns) ?? nameOn(cells.join(" ")), cells.join(" ")));
}

/** Names are beside their links, or each on the line above. Around bare links, other lines are a mail's prose. */
function entriesOfLines(lines: readonly string[]): Entry[] {
  const linked = lines.filter(hasLink);
  if (linked.every((line) => nameOn(line) !== "")) return lines.flatMap((line) => entriesOf(nameOn(line), line));
  const hasNamesAbove = lines.every((line, i) => !hasLink(line) || !hasLink(lines[i - 1] ?? line));
  return lines.flatMap((line, i) => {
    const above = hasNamesAbove ? (lines[i - 1] ?? "") : "";
    return hasLink(line) ? entriesOf(nameOn(line) || nameOn(above), line) : [];
  });
}

const nameOn = (line: string): string => withoutLinks(line).replaceAll(/^[\s>,;]{1,20}|[\s:,;：，；–-]{1,20}$/g, "");

/** A row with several links gets a verdict for each. */
function entriesOf(given: string, text: string): Entry[] {
  const name = given.replaceAll(/\s+/g, " ").slice(0, NAME_LENGTH_MAX);
  const links = linksIn(text);
  return links.length === 0 ? [{ name, link: "" }] : links.map((link) => ({ name, link }));
}
