/** Formats responses as psql does. Errors include their SQLSTATE, as with `\set VERBOSITY verbose`. */
import { errorIn, type PgNotice, type PgResponse, type PgResult, resultIn } from "./protocol.ts";

const NUMBERS: ReadonlySet<string> = new Set(["integer", "bigint", "numeric"]);

export function formatResponse({ said }: PgResponse): string {
  return said.flatMap((one) => ("tag" in one ? table(one) : notice(one))).join("\n");
}

function notice({ severity, code, message, detail, hint }: PgNotice): string[] {
  return [
    `${severity}:  ${code}: ${message}`,
    ...(detail ? [`DETAIL:  ${detail}`] : []),
    ...(hint ? [`HINT:  ${hint}`] : []),
  ];
}

function table({ tag, columns, rows = [] }: PgResult): string[] {
  if (columns === undefined) return [tag];
  const laid = columns.map(([name, type], i) => ({
    name,
    type,
    width: rows.reduce((most, row) => Math.max(most, row[i]?.length ?? 0), name.length),
  }));
  const line = (cells: readonly string[]): string => ` ${cells.join(" | ")}`.trimEnd();
  return [
    line(laid.map(({ name, width }) => name.padStart(Math.floor((width + name.length) / 2)).padEnd(width))),
    laid.map(({ width }) => "-".repeat(width + 2)).join("+"),
    ...rows.map((row) =>
      line(laid.map(({ type, width }, i) => (row[i] ?? "")[NUMBERS.has(type) ? "padStart" : "padEnd"](width))),
    ),
    `(${rows.length} ${rows.length === 1 ? "row" : "rows"})`,
    ...(/^(SELECT|SHOW)/.test(tag) ? [] : ["", tag]),
  ];
}

/** Summarises a response in one line: its error, or else its rows in `psql -At` format, or else its command tag. */
export function summarizeResponse(answer: PgResponse): string {
  const result = resultIn(answer);
  return errorIn(answer)?.message ?? (result?.rows?.map((row) => row.join("|")).join(", ") || (result?.tag ?? ""));
}
