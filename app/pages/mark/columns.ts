/** Finds the columns that say who a row's student is, by their headings or else by their contents. */
import { hasLink } from "./find-links.ts";
import { type Cells, type ColumnKind, kindsOf, ownerOf } from "./headings.ts";

export interface StudentColumns {
  /** The parts of the name. */
  readonly names: readonly number[];
  /** Student numbers, and then accounts. The first that is filled in stands in for a missing name. */
  readonly ids: readonly number[];
  readonly classes: readonly number[];
}

const EMAIL = /^\S{1,64}@[\w-]+\.\S+$/;
const NUMBER = /^[a-z]{0,4}-?\d{3,20}[a-z]?$/i;
const DATE_OR_TIME = /\d[:/.年-]\d/;
const CHINESE_NAME = /^\p{sc=Han}{1,4}(?:·\p{sc=Han}{1,8})?$/u;
/** A word of a name is capitalised, is a particle, or is in a script without capitals. */
const NAME_WORD = /^(?:(?:d'|al-)?[\p{Lu}\p{Lo}][\p{L}\p{M}'’.,-]*|d[aeiu]|de[lnr]|dos|v[ao]n|l[ae]|bin|y)$/u;
const NAME_WORDS_MAX = 5;

const isId = (cell: string): boolean => EMAIL.test(cell) || NUMBER.test(cell);
const isText = (cell: string): boolean => cell !== "" && !hasLink(cell) && !DATE_OR_TIME.test(cell);
const isOneWord = (cell: string): boolean => (CHINESE_NAME.test(cell) ? cell.length === 1 : !cell.includes(" "));

function isName(cell: string): boolean {
  if (/\p{sc=Han}/u.test(cell)) return CHINESE_NAME.test(cell);
  const words = cell.split(/\s+/);
  return words.length <= NAME_WORDS_MAX && words.every((word) => NAME_WORD.test(word));
}

export function studentColumns(header: Cells | undefined, rows: readonly Cells[]): StudentColumns {
  const linked = rows.filter((cells) => cells.some(hasLink));
  const columns = [...(header ?? linked[0] ?? []).keys()];
  const kinds = kindsOf(header ?? []);
  const headed = (kind: ColumnKind | undefined): number[] => columns.filter((i) => kinds[i] === kind);
  const mostly = (test: (cell: string) => boolean) => (column: number) =>
    2 * linked.filter((cells) => test(cells[column] ?? "")).length > linked.length;
  const unknown = headed(undefined);
  const headedIds = [...headed("id"), ...headed("account")];
  const ids = headedIds.length > 0 ? headedIds : unknown.filter(mostly(isId));
  const filled = headed("name").filter((column) => rows.some((cells) => cells[column]));
  const found = { names: ofOnePerson(filled, header ?? []), ids, classes: headed("class") };
  if (headed("name").length > 0 || headedIds.length > 0) return found;

  // A short comment can look like a name. It usually follows the link, and an id is then the safer choice.
  const firstLink = linked[0]?.findIndex(hasLink) ?? 0;
  const candidates = unknown.filter((column) => ids.length === 0 || column < firstLink);
  const [first, second] = candidates.filter(mostly(isName));
  if (first === undefined) return { ...found, names: ids.length > 0 ? [] : unknown.filter(mostly(isText)).slice(0, 1) };
  const isSplit = second === first + 1 && mostly(isOneWord)(first);
  return { ...found, names: isSplit ? [first, second] : [first] };
}

/** Columns are joined only if they are parts of one person's name. Plain headings come before any other. */
function ofOnePerson(columns: readonly number[], header: Cells): number[] {
  const owners = columns.map((column) => ownerOf(header[column] ?? ""));
  const student = owners.includes("") ? "" : owners[0];
  return columns.filter((_, i) => owners[i] === student);
}

function valuesIn(cells: Cells, columns: readonly number[]): string[] {
  return columns.map((column) => cells[column] ?? "").filter((cell) => cell !== "" && !hasLink(cell));
}

export function nameIn(cells: Cells, { names, ids }: StudentColumns): string | undefined {
  const parts = valuesIn(cells, names);
  return parts.length > 0 ? [...new Set(parts)].join(" ") : valuesIn(cells, ids)[0];
}

/** The values that tell a student from a namesake. */
export function distinctionsIn(cells: Cells, { ids, classes }: StudentColumns): string[] {
  return valuesIn(cells, [...ids, ...classes]);
}
