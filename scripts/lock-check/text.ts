/** The report of `lockstep check` for a terminal. */
import { SEARCH_MESSAGES } from "../../app/pages/search/messages.ts";
import { PROPERTIES } from "../../engine/verify/search/report-card.ts";
import type { Counterexample, Report, ReportedCell, ReportedError } from "./report.ts";

const WORDS = SEARCH_MESSAGES.en;
const ERRORS_MAX = 8;

const count = (n: number, noun: string): string => `${n.toLocaleString("en")} ${noun}${n === 1 ? "" : "s"}`;
/** A program's text and messages must not control the terminal. */
const printable = (text: string): string => text.replaceAll(/[^\P{Cc}\n\t]/gu, "\ufffd");

function placeLines(file: string, source: string, line: number | null, message: string): string[] {
  if (line === null) return [`${file}: ${message}`];
  const code = source.split(/\r\n?|\n/)[line - 1]?.trim() ?? "";
  return [`${file}:${line}: ${message}`, `  ${line} | ${code.slice(0, 200)}`];
}

export function problemText({ file, problem }: Report, source: string): string {
  return problem === null ? "" : printable(`${placeLines(file, source, problem.line, problem.message).join("\n")}\n`);
}

function labLine({
  system,
  servers,
  independent,
  lock,
  holder,
  ttlSeconds,
  renews,
}: NonNullable<Report["lab"]>): string {
  const found =
    holder === "none"
      ? "The program keeps no rival out."
      : `${lock === null ? "The servers do not show who holds the lock" : `The lock is the ${holder} “${lock}”`}. Faults are timed for a TTL of ${ttlSeconds} s${renews ? ", with renewal" : ""}.`;
  return `${system}, ${count(servers, independent ? "independent server" : "server")}. ${found}`;
}

function cardLines(card: readonly ReportedCell[]): string[] {
  const names = [...new Set(card.map(({ faultName }) => faultName))];
  const rows = [
    [WORDS.fault, ...PROPERTIES.map((property) => WORDS.properties[property])],
    ...names.map((name) => [name, ...card.flatMap(({ faultName, text }) => (faultName === name ? text : []))]),
  ];
  const width = (column: number): number => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  return rows.map((row) =>
    row
      .map((text, i) => text.padEnd(width(i)))
      .join("  ")
      .trimEnd(),
  );
}

function exampleLines(
  file: string,
  source: string,
  { title, description, clients, line, logs }: Counterexample,
): string[] {
  return [
    `${WORDS.examples.violated} (${count(clients, "client")})`,
    ...placeLines(file, source, line, title),
    description,
    ...logs.map(({ seconds, client, text }) => `  ${seconds.toFixed(3)} s  ${client} logs: ${text}`),
  ];
}

function errorLine({ ending, message, line, runs }: ReportedError): string {
  const what = { threw: `throws ${message}`, "gave-up": "returns without the lock", never: "never ends" }[ending];
  return `  In ${count(runs, "run")}, a client${line === null ? "" : ` at line ${line}`} ${what}`;
}

function notesOf({ card, lab }: Report): string[] {
  const reasons = new Map(card.flatMap(({ reason, property }) => (reason === null ? [] : [[reason, property]])));
  return [
    ...(card.some(({ verdict }) => verdict === "unavoidable") ? [`Unavoidable: ${WORDS.whyUnavoidable}`] : []),
    ...Array.from(reasons, ([reason, property]) => `Not tested: ${WORDS.whyUntested(reason, property)}`),
    ...(lab?.hasFixedWork
      ? ["The section has a fixed length. With work() in it, the search also tries long holds."]
      : []),
    `${WORDS.notProof} ${WORDS.facts.notTried}: ${WORDS.notTriedFact(false).toLowerCase()}.`,
  ];
}

export function reportText(report: Report, source: string): string {
  const { file, verdict, lab, card, counterexamples, errors, runs, runFile } = report;
  const [first, ...others] = counterexamples;
  const violated = card.filter((cell) => cell.verdict === "violated").length;
  const summary = {
    violated: `Violated: ${count(violated, "cell")}, in a search of ${count(runs, "run")}.`,
    "no-violation": `No violation in ${count(runs, "run")}.`,
    "not-tested": "Not tested.",
  }[verdict];
  if (lab === null) return `${summary}\n`;
  const parts = [
    [`${file}: ${labLine(lab)}`],
    cardLines(card),
    first === undefined ? [] : exampleLines(file, source, first),
    others.length === 0
      ? []
      : ["The other violations", ...others.map(({ line, title }) => `${file}${line ? `:${line}` : ""}: ${title}`)],
    errors.length === 0
      ? []
      : ["How clients ended (this alone violates nothing)", ...errors.slice(0, ERRORS_MAX).map(errorLine)],
    notesOf(report),
    [...(runFile === null ? [] : [`The counterexample is in ${runFile}.`]), summary],
  ];
  return printable(`${parts.flatMap((lines) => (lines.length === 0 ? [] : lines.join("\n"))).join("\n\n")}\n`);
}
