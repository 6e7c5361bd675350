/** Reads a query that was pasted from a log, a dashboard or an alert. */
import { FAILED_CALL, type Sign, SIGNS } from "../../signs/signs.ts";

/** Lower-case words with a space on each side, so that quotes, escapes and underscores make no difference. */
export const plainOf = (text: string): string =>
  ` ${text
    .normalize("NFKC")
    .toLowerCase()
    .replaceAll(/\\[nt]|[^a-z\d]/g, " ")
    .replaceAll(/ +/g, " ")
    .trim()} `;

/** A query of this many words is taken for a sign if it is only a part of it. */
const PART_WORDS_MIN = 4;

function isIn(line: string, { kind, text, variants }: Sign): boolean {
  const whole = plainOf(text);
  if ([whole, ...variants.map(plainOf)].some((form) => line.includes(form))) return true;
  // People leave out the first word of an error, as in "no leader".
  if (kind === "error" && line === whole.replace(/^ \w+/, "")) return true;
  return line.trim().split(" ").length >= PART_WORDS_MIN && whole.includes(line);
}

/** The most specific sign in the query, which is the one that the fewest incidents share. */
export function signIn(query: string): Sign | undefined {
  const line = plainOf(query);
  // A server's error says more than the client's message around it, even if it is no sign.
  const found = SIGNS.filter((sign) => isIn(line, sign) && !(sign === FAILED_CALL && /etcdserver: /i.test(query)));
  const exact = found.find(({ text }) => plainOf(text) === line);
  // Among equals the table's order decides, which has log messages before the errors that they quote.
  return exact ?? found.toSorted((a, b) => a.lessons.length - b.lessons.length)[0];
}

const FIELD = /"(?:msg|error|err)"\s*:\s*"((?:[^"\\]|\\.)*)/gi;

/** The message and error of a JSON log line, which may have a prefix or be cut off. Any other query stays as it is. */
export function messageOf(query: string): string {
  const fields = Array.from(query.replaceAll(/[“”]/g, '"').matchAll(FIELD), ([, value = ""]) => value);
  const telling = fields.filter((field) => field !== FAILED_CALL.text);
  return (telling.length > 0 ? telling.join(" ") : query).replaceAll(/rpc error: code = \w+ desc = /gi, "");
}
