/** Reads logs whose entries are pairs, such as "(1,1)", "<1,1>", "1:1" and "(1,x=3)". */
import type { LogsProblem, Note } from "./problems.ts";
import { isNumber, labelled, type Row, wordsIn } from "./rows.ts";
import { PLACEHOLDER } from "./vocabulary.ts";

/** A list in brackets, whose commands may have arrows, or two parts with a colon or a slash between them. */
const GROUP = /[([<{]((?:<-|->|[^()[\]<>{}])*)[)\]>}]|(?<![\p{L}\d])(\d+[:/][^\s,;|()[\]:]+)/gu;

interface Paired {
  readonly row: Row;
  readonly groups: readonly (readonly string[])[];
  readonly before: string;
  /** The words between and after the groups. */
  readonly rest: readonly string[];
}

function paired(row: Row): Paired {
  // The brackets around a whole log would hide the pairs in it.
  const text = row.text.replace(/\[(?=[^[\]]*\d[:/])([^[\]]*)\]/, "$1");
  const found = [...text.matchAll(GROUP)]
    .map((match) => {
      const inner = (match[1] ?? match[2] ?? "").trim();
      const items = inner.split(/[,;]/.test(inner) ? /\s*[,;]\s*/ : /[\s:/]+/);
      return { items, from: match.index, to: match.index + match[0].length };
    })
    .filter(({ items }) => items.length > 1 && items.some(isNumber));
  return {
    row,
    groups: found.map(({ items }) => items),
    before: text.slice(0, found[0]?.from),
    rest: found.flatMap(({ to }, i) => wordsIn(text.slice(to, found[i + 1]?.from))),
  };
}

/** A single "(1, 1)" is a log of two entries, and "1:1" is a label and a term. */
function hasPairs({ groups, row }: Paired): boolean {
  const [first] = groups;
  if (first === undefined) return false;
  if (groups.length > 1) return groups.filter(({ length }) => length === first.length).length > 1;
  return first.length === 2 && (/<\s*\d/.test(row.text) || /\(\d+,\s*\p{L}/u.test(row.text));
}

/** The number of entries in a row that may or may not consist of pairs. */
export function lengthOf(row: Row): number {
  const log = paired(row);
  return hasPairs(log) ? log.groups.length : row.words.filter((word) => !PLACEHOLDER.test(word)).length;
}

/** Pairs are read only if one of their numbers is the entry's index throughout, or cannot be an index. */
function orderOf(logs: readonly Paired[]): "index-term" | "term-index" | "term-command" | null {
  const everywhere = (holds: (pair: readonly string[], i: number) => boolean): boolean =>
    logs.every(({ groups }) => groups.every(holds));
  if (everywhere((pair) => pair.every(isNumber))) {
    if (everywhere(([index], i) => Number(index) === i + 1)) return "index-term";
    return everywhere(([, index], i) => Number(index) === i + 1) ? "term-index" : null;
  }
  const repeats = logs.some(({ groups }) => groups.some(([term], i) => term === groups[i - 1]?.[0]));
  return repeats && everywhere(([term = "", command = ""]) => isNumber(term) && !isNumber(command))
    ? "term-command"
    : null;
}

export function withoutPairs(
  rows: readonly Row[],
): { readonly rows: readonly Row[]; readonly notes: Note[] } | LogsProblem {
  const logs = rows.map(paired);
  const line = logs.find(hasPairs)?.row.line;
  if (line === undefined) {
    const filled = rows.filter(({ words }) => words.length > 0);
    const mayBePairs = filled.every(({ text }) => /\(\d+, ?\d+\)\W*$/.test(text));
    return { rows, notes: mayBePairs && filled[0] ? [{ line: filled[0].line, kind: "may-be-pair" }] : [] };
  }
  const mixed = logs.find(
    ({ groups, before, rest }) =>
      groups.some(({ length }) => length !== 2) ||
      ![...labelled(before).words, ...rest].every((word) => PLACEHOLDER.test(word)),
  );
  const kind = orderOf(logs);
  if (mixed !== undefined || kind === null) return { line: mixed?.row.line ?? line, why: "pairs" };
  const read = logs.map(({ row, groups, before }) => ({
    ...row,
    label: labelled(before).label,
    words: groups.map((pair) => pair[kind === "index-term" ? 1 : 0] ?? ""),
  }));
  return { rows: read, notes: [{ line, kind }] };
}
