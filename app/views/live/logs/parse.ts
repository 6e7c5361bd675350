/** Reads the logs of an exercise, as people type them or paste them from a paper or a spreadsheet. */
import { flawIn, INITIAL_ENTRIES_MAX, INITIAL_TERM_MAX, MEMBERS_MAX } from "../../../../engine/index.ts";
import { LABEL_LENGTH_MAX, type Labels } from "../../../shared/link/labels.ts";
import { withoutHeader } from "./header.ts";
import { withPlainLabels } from "./labels.ts";
import { withoutPairs } from "./pairs.ts";
import type { LogsProblem, Note } from "./problems.ts";
import { isBracketed, isNumber, type Row, rowsIn } from "./rows.ts";
import { doubtfulTitle, withoutTitles } from "./titles.ts";
import { MEMBER_NAME, PLACEHOLDER } from "./vocabulary.ts";

export interface TypedLogs {
  readonly logs: readonly (readonly number[])[];
  readonly labels: Labels;
}

export interface Reading extends TypedLogs {
  readonly notes: readonly Note[];
}

const isTerm = (word: string): boolean => isNumber(word) && Number(word) >= 1 && Number(word) <= INITIAL_TERM_MAX;

/** Members are named by their place, so the label "n2" on the first log would stand beside the name "n1". */
const isTaken = (label: string, member: number): boolean => /^n\d$/.test(label) && label !== `n${member + 1}`;

function problemOf({ line, label, words }: Row, member: number, rows: readonly Row[]): LogsProblem | [] {
  const wrong = words.find((word) => !isTerm(word));
  if (member >= MEMBERS_MAX) return { line, why: "too-many-members" };
  if (label.length > LABEL_LENGTH_MAX) return { line, why: "long-label", text: label };
  if (isTaken(label, member)) return { line, why: "taken-label", text: label };
  if (label !== "" && rows.slice(0, member).some((row) => row.label === label))
    return { line, why: "repeated-label", text: label };
  if (wrong !== undefined) return { line, why: "not-a-term", text: wrong };
  return words.length > INITIAL_ENTRIES_MAX ? { line, why: "too-many-entries", count: words.length } : [];
}

/** Whether an entry follows an absent one. An empty cell counts only in a column in which another row has a term. */
function hasGap({ words, cells }: Row, rows: readonly Row[]): boolean {
  const isEmpty = (cell: string, i: number): boolean => cell === "" && rows.some((row) => isNumber(row.cells[i] ?? ""));
  const isBeforeTerm = (all: readonly string[], first: number): boolean =>
    first >= 0 && all.slice(first).some(isNumber);
  return (
    isBeforeTerm(
      words,
      words.findIndex((word) => PLACEHOLDER.test(word)),
    ) || isBeforeTerm(cells, cells.findIndex(isEmpty))
  );
}

/** A lone word above members such as "Oslo" and "Lima" may be either. */
function possibleTitle([first]: readonly Row[]): Note[] {
  const isLoneWord = first?.words.length === 0 && !isBracketed(first) && !MEMBER_NAME.test(first.label);
  return isLoneWord ? [{ line: first.line, kind: "may-be-title" }] : [];
}

/** Leaves one row for each member, whose words should all be terms. */
function membersIn(text: string): { readonly rows: readonly Row[]; readonly notes: readonly Note[] } | LogsProblem {
  const { rows: all, notes: remarks } = withPlainLabels(rowsIn(text));
  const body = withoutTitles(all);
  const linesOf = (kind: Note["kind"]): number[] => body.notes.flatMap((note) => (note.kind === kind ? note.line : []));
  const table = withoutHeader(body.rows, linesOf("rule"));
  if ("why" in table) return table;
  const terms = withoutPairs(table.rows);
  if ("why" in terms) return terms;
  const titles = linesOf("title");
  const doubt = doubtfulTitle(
    terms.rows,
    all.filter(({ line }) => titles.includes(line)),
  );
  if (doubt !== null) return doubt;
  const broken = terms.rows.find((row) => hasGap(row, terms.rows));
  if (broken !== undefined) return { line: broken.line, why: "gap" };
  return {
    rows: terms.rows.map((row) => ({ ...row, words: row.words.filter((word) => !PLACEHOLDER.test(word)) })),
    notes: [...remarks, ...body.notes, ...table.notes, ...terms.notes, ...possibleTitle(terms.rows)].sort(
      (a, b) => a.line - b.line,
    ),
  };
}

export function parseLogs(text: string): Reading | LogsProblem {
  const members = membersIn(text);
  if ("why" in members) return members;
  const { rows, notes } = members;
  if (rows.length === 0) return { line: 1, why: "no-logs" };
  const [problem] = rows.flatMap(problemOf);
  if (problem !== undefined) return problem;
  const logs = rows.map(({ words }) => words.map(Number));
  const flaw = flawIn(logs);
  if (flaw === null) return { logs, labels: rows.map(({ label }) => label), notes };
  const { member, index, term, other } = flaw;
  const lineOf = (row: number): number => rows[row]?.line ?? 0;
  const place = { line: lineOf(member), index, term };
  const mayBeHeader = other === 0 && notes.some(({ kind }) => kind === "may-be-header");
  return other === undefined
    ? { ...place, why: "falls", previous: logs[member]?.[index - 2] ?? 0 }
    : { ...place, why: "mismatch", otherLine: lineOf(other), mayBeHeader };
}

/** The text that `parseLogs` reads as these logs. */
export function formatLogs({ logs, labels }: TypedLogs): string {
  return logs
    .map((log, i) => {
      const label = labels[i] ?? "";
      // Without brackets, an empty log would be a blank line, and "1 2 3" could be a header.
      const terms = log.every((term, at) => term === at + 1) && log.length !== 1 ? `[${log.join(" ")}]` : log.join(" ");
      return label === "" ? terms : `${label}${/^\(\p{L}+\)$/u.test(label) ? "" : ":"} ${terms}`;
    })
    .join("\n");
}
