/** Rewrites the ways in which people name a row and its terms as `label: 1 1 2`, which the other steps read. */
import { LABEL_LENGTH_MAX } from "../../../shared/link/labels.ts";
import type { Note } from "./problems.ts";
import { isNumber, labelled, type Row, rowOf, wordsIn } from "./rows.ts";
import { MEMBER_NAME, PLACEHOLDER, ROLE } from "./vocabulary.ts";

interface Table {
  readonly rows: readonly Row[];
  readonly notes: readonly Note[];
}

const TERM = String.raw`(?:current ?)?term ?=? ?\d+`;
const OF_TERM = String.raw`(?:,? (?:for |of |in )?${TERM}| ?\(${TERM}\))`;
/** A remark in brackets after a name, as in "S1 (leader, term 3)". */
const AFTER_NAME = new RegExp(String.raw`^(?<name>\S+(?: \w)?) ?(?<remark>\((?:${ROLE}${OF_TERM}?|${TERM})\))`, "iu");
/** A role in the place of a name, as in "leader for term 8". */
const AS_NAME = new RegExp(`^(?:the )?(?<name>${ROLE})(?<remark>${OF_TERM})`, "iu");
/** The Raft paper prints roles to the right of the logs. */
const TRAILING = new RegExp(String.raw`(?<=\d\]?)[\s,;|]+(?:<-+|←|//|#)? ?\(?(${ROLE}${OF_TERM}?)\)?[\s,;|]*$`, "iu");
const NUMBERED = /^(\p{L}+(?: \p{L}+)?) #?(\d)(?= +[^|\s]| *$)/u;
const PREFIXED_TERM = /(?<![\p{L}\d])(?:t|term ?|任期 ?)(?=\d+(?![\p{L}\d]))/giu;

const hasOnlyTerms = (text: string): boolean => wordsIn(text).every((word) => isNumber(word) || PLACEHOLDER.test(word));
const isUnlabelled = (row: Row | undefined): row is Row => row?.label === "" && hasOnlyTerms(row.text);
const remarkOn = ({ line }: Row, text: string): Note => ({ line, kind: "remark", text: text.replace(/^[,\s]+/, "") });

/** "Server 1 1 1 2" could be the log "1 1 1 2", unless other rows go on with "Server 2" and "Server 3". */
function withNumberedNames(rows: readonly Row[]): Row[] {
  const names = rows.map(({ text }) => NUMBERED.exec(text));
  return rows.map((row, i) => {
    const [name, stem] = names[i] ?? [];
    const namesakes = names.flatMap((other, place) => (other && other[1] === stem ? { place, n: other[2] } : []));
    // The header "Server 1 2 3" looks like the first of them.
    const members = namesakes.slice(namesakes[0]?.place === 0 && namesakes[0].n === namesakes[1]?.n ? 1 : 0);
    const areDistinct = members.length > 1 && new Set(members.map(({ n }) => n)).size === members.length;
    if (name === undefined || !areDistinct || !members.some(({ place }) => place === i)) return row;
    const isName = MEMBER_NAME.test(name.replace("#", "")) || members.length >= rows.length - 1;
    return isName && !AFTER_NAME.test(row.text) ? rowOf(`${name}:${row.text.slice(name.length)}`, row.line) : row;
  });
}

/** Text that is copied from a PDF may have the leader's role on a line of its own, and its log on the next. */
function withRolesJoined(rows: readonly Row[]): Row[] {
  const place = rows.findIndex(({ text }) => AS_NAME.exec(text)?.[0] === text.replace(/:$/, ""));
  const [role, before, after] = [rows[place], rows[place - 1], rows[place + 1]];
  const log = [after, before].find(isUnlabelled);
  if (role === undefined || log === undefined) return [...rows];
  return rows.flatMap((row) => (row === role ? [] : row === log ? rowOf(`${role.text} ${log.text}`, log.line) : row));
}

function withoutTrailingRole(row: Row): Table {
  const match = TRAILING.exec(row.text);
  const role = match?.[1];
  if (match === null || role === undefined) return { rows: [row], notes: [] };
  const log = rowOf(row.text.slice(0, match.index), row.line);
  if (!hasOnlyTerms(log.words.join(" ")) || log.words.length === 0) return { rows: [row], notes: [] };
  return isUnlabelled(log) && !/followers$/i.test(role)
    ? { rows: [rowOf(`${role} ${log.text}`, row.line)], notes: [] }
    : { rows: [log], notes: [remarkOn(row, role)] };
}

/** A remark stays in the label if there is room for it. */
function withLeadingRole(row: Row): Table {
  if (/^\p{L}+ followers:?$/iu.test(row.text)) return { rows: [], notes: [remarkOn(row, row.text)] };
  const text = row.text.replace(/^\|\s*/, "");
  const match = AS_NAME.exec(text) ?? AFTER_NAME.exec(text);
  if (match === null) return { rows: [row], notes: [] };
  const [whole, { name = "", remark = "" } = {}] = [match[0], match.groups];
  const terms = text.slice(whole.length).replace(/^\s*[:=]/, "");
  const fits = whole.length <= LABEL_LENGTH_MAX && !/[,=]/.test(whole);
  return { rows: [rowOf(`${fits ? whole : name}:${terms}`, row.line)], notes: fits ? [] : [remarkOn(row, remark)] };
}

/** "T1" at the start of a row is its label, unless some row goes on in the same way and repeats a term. */
function withPlainTerms(rows: readonly Row[]): Row[] {
  const plain = (text: string): string => text.replaceAll(PREFIXED_TERM, "");
  const hasNoLabels = rows.some(({ text }) => /^\W*t(\d+)\W+t\1\b/i.test(text));
  return rows.map((row) => {
    const { text, line } = row;
    const label = hasNoLabels && hasOnlyTerms(plain(text)) ? "" : labelled(text).label;
    const start = label === "" ? 0 : text.indexOf(label) + label.length;
    const terms = plain(text.slice(start));
    const isChanged = terms !== text.slice(start) && hasOnlyTerms(terms.replace(/^\s*[:=]/, ""));
    return isChanged ? rowOf(text.slice(0, start) + terms, line) : row;
  });
}

function eachRow({ rows, notes }: Table, rewrite: (row: Row) => Table): Table {
  const parts = rows.map(rewrite);
  return { rows: parts.flatMap((part) => part.rows), notes: [...notes, ...parts.flatMap((part) => part.notes)] };
}

export function withPlainLabels(all: readonly Row[]): Table {
  const table = { rows: withRolesJoined(withNumberedNames(all)), notes: [] };
  const { rows, notes } = eachRow(eachRow(table, withoutTrailingRole), withLeadingRole);
  return { rows: withPlainTerms(rows), notes };
}
