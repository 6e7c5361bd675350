/** Finds the lines around a table that are not logs: titles, captions, questions and the table's rules. */
import type { LogsProblem, Note } from "./problems.ts";
import { isBracketed, isNumber, type Row, wordsIn } from "./rows.ts";
import { CAPTION, INDEX_WORD, LOGS_TITLE, MEMBER_NAME, STATE_WORD, TERM_WORD } from "./vocabulary.ts";

/** A row of dashes with spaces between them is an empty log, so a rule needs a run of three, or Markdown's colons. */
const RULE = /^(?=.*(?:[-=_─━═]{3}|:-|-:))[-=_+:|\s\u2500-\u257f]+$|^(?:```|~~~)\w*$|^\\(?:begin|end|label|centering)/;
const SHORT_RULE = /^\|?(?:\s*-+\s*\|)+\s*-*$/;
const HEADING = /^(?:#+\s+(?![\s\d|,;]+$)|\/\/|%|\\caption)/;
const SENTENCE = /(?:\p{L}{2,}[^\p{L}|\t]+){3}\p{L}|\p{L}{2,} \p{L}{2,}.*[.?]$|\p{Script=Han}{7}/u;

/** Whether the line ends as a log does: in several numbers, or in one after a colon. */
const endsInTerms = ({ text }: Row): boolean => /(?:[:=]\s*|\d[\s,;|]+)\d+[\s,;|)\]]*$/.test(text);

function isTitle(row: Row): boolean {
  const { text, label, words, cells } = row;
  if (HEADING.test(text)) return true;
  if (isBracketed(row) || endsInTerms(row)) return false;
  if (CAPTION.test(text)) return true;
  if (words.length === 0 && (LOGS_TITLE.test(label) || INDEX_WORD.test(label))) return true;
  const isTable = cells.filter(Boolean).length > 1 && !/, /.test(text);
  const isAboutMember = MEMBER_NAME.test(label) || MEMBER_NAME.test(wordsIn(text)[0]?.replace(":", "") ?? "");
  const isWords = wordsIn(text).every((word) => !isNumber(word)) || /[.?:。]$/.test(text);
  return !isTable && !isAboutMember && isWords && SENTENCE.test(text);
}

function kindOf(row: Row, above: Row | undefined, beforeThat: Row | undefined): "rule" | "title" | "state" | null {
  // Markdown accepts single dashes in the rule below a table's first row.
  const isBelowFirst = above?.text.includes("|") === true && beforeThat?.text.includes("|") !== true;
  if (RULE.test(row.text) || (isBelowFirst && SHORT_RULE.test(row.text))) return "rule";
  if (isTitle(row)) return "title";
  return STATE_WORD.test(row.label) && row.words.length === 1 ? "state" : null;
}

export function withoutTitles(all: readonly Row[]): { readonly rows: Row[]; readonly notes: Note[] } {
  const kinds = all.map((row, i) => kindOf(row, all[i - 1], all[i - 2]));
  return {
    rows: all.filter((_, i) => kinds[i] === null),
    notes: all.flatMap(({ line }, i) => (kinds[i] ? { line, kind: kinds[i] } : [])),
  };
}

/** "S1" and "S2" have one pattern, as have "(a)" and "(b)". */
const patternOf = (label: string): string => label.replace(/\d+/, "0").replace(/^(\W*)\p{L}(\W*)$/u, "$1x$2");

/** A first row without entries that is written unlike all others, such as "Q1" above "S1" and "S2". */
function oddFirstRow([first, ...others]: readonly Row[]): Row | undefined {
  if (first === undefined || first.words.length > 0 || first.label === "" || isBracketed(first)) return undefined;
  if (others.length < 2 || /leader|领导者/i.test(first.label) || first.cells.length > 1) return undefined;
  const patterns = new Set(others.map(({ label }) => patternOf(label)));
  const hasOtherName = patterns.size === 1 && !patterns.has("") && !patterns.has(patternOf(first.label));
  const hasOnlyColon =
    first.text.endsWith(":") && !MEMBER_NAME.test(first.label) && !others.some(({ text }) => text.includes(":"));
  return hasOtherName || hasOnlyColon ? first : undefined;
}

/**
 * Finds a line that is as likely a title as a member, such as "Week 5" above "S1", "S2" and "S3". A title between two
 * logs is one too, because it may begin a second table.
 */
export function doubtfulTitle(logs: readonly Row[], skipped: readonly Row[]): LogsProblem | null {
  const isUsual = ({ label }: Row): boolean => label === "" || MEMBER_NAME.test(label);
  const isShort = ({ words, text }: Row): boolean => words.length === 0 || (words.length === 1 && !/[:=]/.test(text));
  const usual = logs.filter(isUsual);
  const isOutside = (row: Row, rows: readonly Row[]): boolean =>
    rows.every(({ line }) => line > row.line) || rows.every(({ line }) => line < row.line);
  const isDoubtful = (row: Row): boolean => {
    if (isBracketed(row) || isUsual(row) || usual.length === 0) return false;
    if (TERM_WORD.test(row.label) || STATE_WORD.test(row.label)) return true;
    return usual.length >= logs.length / 2 && isShort(row) && isOutside(row, usual);
  };
  const row = oddFirstRow(logs) ?? logs.find(isDoubtful) ?? skipped.find((title) => !isOutside(title, logs));
  return row === undefined ? null : { line: row.line, why: "title-or-log", text: row.text };
}
