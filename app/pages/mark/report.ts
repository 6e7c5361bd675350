/** Words the marked rows, for the table and for the CSV file. */
import { groups } from "d3-array";
import Papa from "papaparse";
import type { Lang } from "../../i18n/lang.ts";
import { siteUrl } from "../../shared/url/site.ts";
import type { Cells } from "./headings.ts";
import type { Row } from "./marking.ts";
import { MARK_MESSAGES } from "./messages.ts";

const COLUMNS = ["name", "verdict", "faults", "identical", "notes", "watch"] as const;
const REASON_LENGTH_MAX = 300;
/** Where a spreadsheet would begin a formula. In many locales it also begins a cell at each semicolon. */
const BEFORE_FORMULA = /(^|;)(?=[ "]*[=+\-@＝＋－＠])/g;

export type Line = Readonly<Record<(typeof COLUMNS)[number], string>>;

export const countsOf = (rows: readonly Row[]): { done: number; solved: number } => ({
  done: rows.filter(({ verdict }) => verdict).length,
  solved: rows.filter(({ verdict }) => verdict?.outcome === "solved").length,
});

/** Numbers the answers that occur more than once. */
export function identicalGroups(rows: readonly Row[]): ReadonlyMap<Row["answerKey"], number> {
  const repeated = groups(rows, (row) => row.answerKey).filter(([key, same]) => key !== undefined && same.length > 1);
  return new Map(repeated.map(([key], i) => [key, i + 1]));
}

export function lineOf(
  { name, verdict, handIn, watch }: Row,
  index: number,
  group: number | undefined,
  lang: Lang,
): Line {
  const messages = MARK_MESSAGES[lang];
  const reason = verdict?.reason?.(lang).slice(0, REASON_LENGTH_MAX);
  const notes = [handIn?.isEarlier && messages.earlier, handIn?.isAltered && messages.altered, reason];
  return {
    name: name || messages.unnamed(index + 1),
    verdict: messages.outcomes[verdict?.outcome ?? "waiting"],
    faults: String(verdict?.faults ?? ""),
    identical: group === undefined ? "" : messages.group(group),
    notes: notes.filter(Boolean).join(" "),
    watch: watch === undefined ? "" : siteUrl(watch),
  };
}

const asText = (cell: string): string => cell.replaceAll(/\s+/g, " ").replaceAll(BEFORE_FORMULA, "$1'");

/** Numbers a repeated heading, because a program that reads columns by name would see only one of them. */
function withoutRepeats(headings: Cells): string[] {
  const taken = new Set<string>();
  return headings.map((heading) => {
    let unique = heading;
    for (let n = 2; taken.has(unique.toLowerCase()); n += 1) unique = `${heading} (${n})`;
    taken.add(unique.toLowerCase());
    return unique;
  });
}

/** The list's own columns follow the results. The byte order mark makes Excel read UTF-8. */
export function csvOf(rows: readonly Row[], headings: Cells, lang: Lang): string {
  const messages = MARK_MESSAGES[lang];
  const identical = identicalGroups(rows);
  const header = withoutRepeats([
    ...COLUMNS.map((column) => messages.columns[column]),
    ...headings.map((heading, i) => heading || messages.column(i + 1)),
  ]);
  const body = rows.map((row, index) => {
    const line = lineOf(row, index, identical.get(row.answerKey), lang);
    return [...COLUMNS.map((column) => line[column]), ...headings.map((_, i) => row.cells[i] ?? "")];
  });
  return `\uFEFF${Papa.unparse([header, ...body].map((cells) => cells.map(asText)))}\r\n`;
}
