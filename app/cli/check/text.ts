/** The report of `lockstep check` for a terminal. */
import { DIAGNOSIS_MESSAGES } from "../../views/report/diagnosis-messages.ts";
import { SEARCH_MESSAGES } from "../../views/report/messages.ts";
import { present } from "../../../engine/base/assert.ts";
import { PROPERTIES } from "../../../engine/verify/search/report-card.ts";
import {
  exitCodeOf,
  type FunctionReport,
  NOT_TESTED,
  type Report,
  type ReportedCell,
  type ReportedError,
  suspectsIn,
} from "./report.ts";
import type { Located } from "./source.ts";

const WORDS = SEARCH_MESSAGES.en;
const DIAGNOSIS = DIAGNOSIS_MESSAGES.en;
const ERRORS_MAX = 8;
const HOW_TO_EDIT =
  "To edit or confirm the driver, save it with --print-driver > driver.js, and add --driver driver.js.";

const count = (n: number, noun: string): string => `${n.toLocaleString("en")} ${noun}${n === 1 ? "" : "s"}`;
/** A program's text and messages must not control the terminal. */
export const printable = (text: string): string => text.replaceAll(/[^\P{Cc}\n\t]/gu, "\ufffd");

const uncapitalized = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);
const codeAt = (source: string, line: number): string =>
  source
    .split(/\r\n?|\n/)
    .find((_, i) => i + 1 === line)
    ?.trim()
    .slice(0, 200) ?? "";

interface Quote {
  readonly place: string;
  readonly line: number;
  readonly code: string;
}

function quoteOf({ file, driver }: Report, source: string, { line, driverLine }: Located): Quote | undefined {
  if (line !== null) return { place: `${file}:${line}`, line, code: codeAt(source, line) };
  if (driver === null || driverLine === undefined) return undefined;
  const place = driver.file === null ? `${file}, driver line ${driverLine}` : `${driver.file}:${driverLine}`;
  return { place, line: driverLine, code: codeAt(driver.text, driverLine) };
}

/** A phrase with a leading space, or nothing if there is no line. */
export function atLine({ line, driverLine }: Located): string {
  if (driverLine !== undefined) return ` at driver line ${driverLine}`;
  return line === null ? "" : ` at line ${line}`;
}

export function problemText(report: Report, source: string): string {
  const { file, problem } = report;
  if (problem === null) return "";
  const quote = quoteOf(report, source, problem);
  const code = quote === undefined ? "" : `  ${quote.line} | ${quote.code}\n`;
  return printable(`${quote?.place ?? file}: ${problem.message}\n${code}`);
}

/** With several functions, their summary says how to edit a driver. */
function guessLines({ driver, ...report }: Report): string[] {
  if (!driver?.isDraft) return [];
  return [
    ...titled(
      DIAGNOSIS.guesses(driver.guesses.length),
      driver.guesses.map((guess) => `  - ${guess}`),
    ),
    ...("function" in report ? [] : [HOW_TO_EDIT]),
  ];
}

const paragraphs = (parts: readonly (readonly string[])[]): string =>
  printable(`${parts.flatMap((lines) => (lines.length === 0 ? [] : lines.join("\n"))).join("\n\n")}\n`);

function labLine(lab: NonNullable<Report["lab"]>): string {
  const { system, servers, independent, lock, holder, ttlSeconds, renews, longestWorkSeconds } = lab;
  const facts = [
    system,
    servers > 1 && count(servers, independent ? "independent server" : "server"),
    lock !== null && (ttlSeconds === null ? `advisory lock (${lock})` : `${holder} "${lock}"`),
    holder === "none"
      ? "keeps no rival out"
      : ttlSeconds !== null && `TTL ${ttlSeconds} s${renews ? " with renewal" : ""}`,
    `work of up to ${Number(longestWorkSeconds.toFixed(2))} s`,
  ];
  return `${facts.filter(Boolean).join(", ")}.`;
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

function mistakeLines(
  report: Report,
  source: string,
  { kind, message, remedy, ...located }: Report["mistakes"][number],
): string[] {
  // A cause may have a title of its own, and the message begins with that.
  const title = message.slice(0, message.indexOf(". "));
  const quote = quoteOf(report, source, located);
  return [
    `${DIAGNOSIS.mistake} ${uncapitalized(title)} (${kind}${report.allowed.includes(kind) ? ", allowed" : ""})`,
    ...(quote === undefined ? [] : [`  ${quote.place} | ${quote.code}`]),
    `  ${message.slice(`${title}. `.length)}`,
    `  ${DIAGNOSIS.fix} ${uncapitalized(remedy)}`,
  ];
}

const titled = (title: string, lines: readonly string[]): string[] => (lines.length === 0 ? [] : [title, ...lines]);

function howToAllow(mistakes: Report["mistakes"]): string {
  const flags = [...new Set(mistakes.map(({ kind }) => `--allow ${kind}`))].join(" ");
  return mistakes.length === 1
    ? `The mistake alone causes exit code 1. To accept it, add ${flags}.`
    : `The mistakes alone cause exit code 1. To accept them, add ${flags}.`;
}

function closingLine(report: Report, failsOnCells: boolean): string {
  const { verdict, card, runs, mistakes, allowed } = report;
  if (verdict === "not-tested")
    return mistakes.length > 0 && runs === 0
      ? "No verdict until the question is answered. The answer does not affect what was found above."
      : "Not tested.";
  const search = count(runs, "run");
  const open = mistakes.filter(({ kind }) => !allowed.includes(kind));
  const cells = card.filter((cell) => cell.verdict === "violated").length;
  const suspects = suspectsIn(report);
  if (open.length > 0) {
    const counts = `${count(open.length, "mistake")} and ${count(cells, "violated cell")}`;
    const failed = `Failed: ${counts}, in a search of ${search}.`;
    return (failsOnCells && cells > 0) || suspects.length > 0 ? failed : `${failed} ${howToAllow(open)}`;
  }
  if (cells === 0) return `No violation in ${search}.`;
  const violated = count(cells, "violated cell");
  if (failsOnCells)
    return `Violated: ${count(cells, "cell")}, in a search of ${search}. With --fail-on violations, the limits fail a lock too.`;
  if (suspects.length > 0)
    return `No verdict: ${violated} in ${search}, and a mistake cannot be ruled out as the cause. If you have ruled it out yourself, add --allow ${suspects.join(",")}.`;
  const [other, causes] = mistakes.length > 0 ? ["other ", " and the allowed mistakes"] : ["", ""];
  return `No ${other}mistake in ${search}. The limits of this kind of lock${causes} explain the ${violated}.`;
}

const versionLine = ({ name, installed, tested }: Report["otherVersions"][number]): string =>
  `Your project has ${name} ${installed}, but this result is for ${tested}. Its options, replies and defaults may differ.`;

function errorLine({ ending, message, runs, ...located }: ReportedError): string {
  const what = { threw: `throws ${message}`, "gave-up": "returns without the lock", never: message ?? "never ends" }[
    ending
  ];
  return `  In ${count(runs, "run")}, a client${atLine(located)} ${what}`;
}

function notesOf({ card, cutRuns }: Report, lab: NonNullable<Report["lab"]>): string[] {
  const reasons = new Map(card.flatMap(({ reason, property }) => (reason === null ? [] : [[reason, property]])));
  return [
    ...(card.some(({ verdict }) => verdict === "unavoidable") ? [`Unavoidable: ${WORDS.whyUnavoidable}`] : []),
    ...Array.from(reasons, ([reason, property]) => `Not tested: ${WORDS.whyUntested(reason, property)}`),
    ...(cutRuns > 0 ? [WORDS.cutShort(cutRuns)] : []),
    ...(lab.hasFixedWork
      ? ["The section has a fixed length. With work() in it, the search also tries long holds."]
      : []),
    ...(lab.skipsDiscovery ? [WORDS.noDiscovery] : []),
    ...(lab.libraries.length ? [`Tested with ${lab.libraries.join(", ")}.`] : []),
    `${WORDS.notProof} ${WORDS.facts.notTried}: ${WORDS.notTriedFact(false).toLowerCase()}.`,
  ];
}

export function reportText(report: Report, source: string, failsOnCells: boolean): string {
  const { file, verdict, lab, mistakes, limits, unchecked, card, counterexamples, errors, runFile } = report;
  const summary = closingLine(report, failsOnCells);
  if (lab === null)
    return paragraphs([
      guessLines(report),
      ...mistakes.map((mistake) => mistakeLines(report, source, mistake)),
      [summary],
    ]);
  const counts = verdict === "not-tested" ? DIAGNOSIS.unfinished : DIAGNOSIS.counts(mistakes.length, limits.length);
  const { description = "", logs = [] } = counterexamples[0] ?? {};
  const parts = [
    guessLines(report),
    [`${file}: ${uncapitalized(counts)}. ${labLine(lab)}`],
    ...mistakes.map((mistake) => mistakeLines(report, source, mistake)),
    unchecked.length === 0 ? [] : [DIAGNOSIS.unchecked(unchecked.join(", "))],
    titled(
      DIAGNOSIS.limitsTitle,
      limits.flatMap(({ message, remedy }) => [`  ${message}`, `    ${remedy}`]),
    ),
    cardLines(card),
    titled(
      `Logs of the smallest counterexample: ${description}`,
      logs.map(({ seconds, client, text }) => `  ${seconds.toFixed(3)} s  ${client} logs: ${text}`),
    ),
    titled("How clients ended (this alone violates nothing)", errors.slice(0, ERRORS_MAX).map(errorLine)),
    notesOf(report, lab),
    [
      ...(runFile === null ? [] : [`The counterexample is in ${runFile}.`]),
      ...report.otherVersions.map(versionLine),
      summary,
    ],
  ];
  return paragraphs(parts);
}

/** Precedes the report on one of several functions. */
export const functionHeading = (place: string, index: number, total: number): string =>
  printable(`${index > 0 ? "\n" : ""}== Function ${index + 1} of ${total}: ${place} ==\n\n`);

function outcomeOf(report: Report, failsOnCells: boolean): string {
  const { verdict, mistakes, allowed, card } = report;
  if (verdict === "not-tested") return "not tested";
  const code = exitCodeOf(report, failsOnCells);
  if (code === 0) return "passed";
  if (code === NOT_TESTED) return "no verdict";
  const kinds = new Set(mistakes.map(({ kind }) => kind).filter((kind) => !allowed.includes(kind)));
  const cells = card.filter((cell) => cell.verdict === "violated").length;
  return kinds.size > 0 ? `failed (${[...kinds].join(", ")})` : `no mistake, but ${count(cells, "violated cell")}`;
}

/** Follows the reports on several functions. */
export function functionsSummary(functions: readonly FunctionReport[], failsOnCells: boolean): string {
  const { file, function: first } = present(functions[0], "a function");
  const saved = functions.find(({ runFile }) => runFile !== null);
  return `\n${paragraphs([
    saved ? [`The counterexample for ${saved.function} is in ${saved.runFile}.`] : [],
    [`${HOW_TO_EDIT} That driver calls only ${first}, and --json has the driver of each function.`],
    titled(
      `${file} has ${functions.length} functions that may take a lock:`,
      functions.map((one) => `  ${one.function}: ${outcomeOf(one, failsOnCells)}`),
    ),
  ])}`;
}
