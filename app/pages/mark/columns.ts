/** Finds the header of a table, and the columns that name a student. */
import { greatest } from "d3-array";
import { hasLink } from "./find-links.ts";

export type Cells = readonly string[];

const NAME_HEADING = /name|\b(?:nom|nombre|nome|apellidos?)\b|^(?:student|first|last|学生|姓|名)$|姓名|名字/i;
const OTHER_NAME = /user|file|course|class|group|team|challenge|assignment/i;
const OTHER_HEADING = /^(?:link|url|answer)|solution|^e-?mail|^timestamp|链接|答案|学号/i;
const EMAIL = /\w@[\w-]+\./;
const DATE_OR_TIME = /\d[:/.年-]\d/;

const isNameHeading = (cell: string): boolean => NAME_HEADING.test(cell) && !OTHER_NAME.test(cell);
const isHeading = (cell: string): boolean => isNameHeading(cell) || OTHER_HEADING.test(cell);
const isIdentifier = (cell: string): boolean => cell !== "" && !hasLink(cell) && !DATE_OR_TIME.test(cell);
const isName = (cell: string): boolean => isIdentifier(cell) && /\p{L}/u.test(cell) && !EMAIL.test(cell);

/** The header has a cell above the links. A title does not, and nor does a student without a link. */
export function headerOf(table: readonly Cells[]): Cells | undefined {
  const first = table.findIndex((cells) => cells.some(hasLink));
  const column = table[first]?.findIndex(hasLink) ?? 0;
  const candidates = table
    .slice(0, first)
    .filter((cells) => cells.length > 1 && cells[column] && cells.some(isHeading));
  return greatest(candidates, (cells: Cells) => cells.filter(isHeading).length);
}

/** Without headings, the first two columns of words are taken for a first and a last name. */
export function nameColumns(header: Cells | undefined, rows: readonly Cells[]): number[] {
  const headed = (header ?? []).flatMap((cell, column) => (isNameHeading(cell) ? [column] : []));
  if (headed.length > 0) return headed;
  const linked = rows.filter((cells) => cells.some(hasLink));
  const hasNames = (column: number): boolean =>
    2 * linked.filter((cells) => isName(cells[column] ?? "")).length > linked.length;
  const [first, second] = [...(linked[0] ?? []).keys()].filter(hasNames);
  if (first === undefined) return [];
  return second === first + 1 ? [first, second] : [first];
}

/** An e-mail address or a student number stands in for a missing name. */
export function nameIn(cells: Cells, columns: readonly number[]): string | undefined {
  const parts = columns.map((column) => cells[column] ?? "").filter((cell) => cell !== "" && !hasLink(cell));
  if (parts.length > 0) return [...new Set(parts)].join(" ");
  return cells.find((cell) => EMAIL.test(cell) && !hasLink(cell)) ?? cells.find(isIdentifier);
}
