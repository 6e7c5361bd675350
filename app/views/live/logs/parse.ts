/** Reads the logs of an exercise, as people type them or paste them from a paper or a spreadsheet. */
import { flawIn, INITIAL_ENTRIES_MAX, INITIAL_TERM_MAX, MEMBERS_MAX } from "../../../../engine/index.ts";
import { LABEL_LENGTH_MAX, type Labels } from "../../../shared/link/labels.ts";

export interface TypedLogs {
  readonly logs: readonly (readonly number[])[];
  readonly labels: Labels;
}

/** Lines count from 1, and include the blank ones. */
export type LogsProblem = { readonly line: number } & (
  | { readonly why: "no-logs" | "too-many-members" }
  | { readonly why: "not-a-term" | "long-label" | "taken-label" | "repeated-label"; readonly text: string }
  | { readonly why: "too-many-entries"; readonly count: number }
  | { readonly why: "falls"; readonly index: number; readonly term: number; readonly previous: number }
  | { readonly why: "mismatch"; readonly index: number; readonly term: number; readonly otherLine: number }
);

interface Row {
  readonly line: number;
  readonly label: string;
  readonly words: readonly string[];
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
  /^(\p{L}[^\s,;|([]*(?: \p{L}+\b)*)/u,
];

/** NFKC turns full-width digits and most full-width signs into ASCII. */
function normalized(text: string): string {
  return text
    .normalize("NFKC")
    .replaceAll("、", ",")
    .replaceAll(/[【〔「]/g, "[")
    .replaceAll(/[】〕」]/g, "]")
    .replaceAll(/[\p{Cf}"“”]/gu, "");
}

function rowOf(text: string, line: number): Row {
  const rest = text.replace(/^[\s,;|]+/, "");
  const [whole = "", label = ""] = LABELS.map((pattern) => pattern.exec(rest)).find(Boolean) ?? [];
  return { line, label, words: rest.slice(whole.length).split(SEPARATORS).filter(Boolean) };
}

function rowsIn(text: string): Row[] {
  return normalized(text)
    .split(/\r\n|[\r\n\u2028]/)
    .flatMap((line, i) => {
      // A run file has all its logs on one line, as in "[[1, 1], [1], []]".
      const logs = /^\s*\[\s*\[/.test(line) ? line.split(/(?<=\])\s*,\s*(?=\[)/) : [line];
      return logs.flatMap((log) => (BLANK.test(log) ? [] : rowOf(log, i + 1)));
    });
}

const isTerm = (word: string): boolean => /^\d+$/.test(word) && Number(word) >= 1 && Number(word) <= INITIAL_TERM_MAX;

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

export function parseLogs(text: string): TypedLogs | LogsProblem {
  const rows = rowsIn(text);
  if (rows.length === 0) return { line: 1, why: "no-logs" };
  const [problem] = rows.flatMap(problemOf);
  if (problem !== undefined) return problem;
  const logs = rows.map(({ words }) => words.map(Number));
  const flaw = flawIn(logs);
  if (flaw === null) return { logs, labels: rows.map(({ label }) => label) };
  const { member, index, term, other } = flaw;
  const lineOf = (row: number): number => rows[row]?.line ?? 0;
  const place = { line: lineOf(member), index, term };
  return other === undefined
    ? { ...place, why: "falls", previous: logs[member]?.[index - 2] ?? 0 }
    : { ...place, why: "mismatch", otherLine: lineOf(other) };
}

/** The text that `parseLogs` reads as these logs. */
export function formatLogs({ logs, labels }: TypedLogs): string {
  return logs
    .map((log, i) => {
      const label = labels[i] ?? "";
      const terms = log.length === 0 ? "[]" : log.join(" ");
      return label === "" ? terms : `${label}${/^\(\p{L}+\)$/u.test(label) ? "" : ":"} ${terms}`;
    })
    .join("\n");
}
