/** Formats results as a table. Each side of a comparison has a line below its benchmark. */
import { BASELINE } from "./definition.ts";
import type { BenchmarkResult, Comparison, Summary } from "./result.ts";

const HEAD = ["benchmark", "median", "range", "unit", "ratio", "budget", "", "target", "measured"];
const MEDIAN_COLUMN = 1;

export function table(results: readonly BenchmarkResult[]): string {
  const rows = [HEAD, ...results.flatMap(rowsOf)];
  const widths = HEAD.map((_, i) => Math.max(...rows.map((row) => row[i]?.length ?? 0)));
  const line = (row: readonly string[]): string =>
    row
      .map((cell, i) => (i === MEDIAN_COLUMN ? cell.padStart(widths[i] ?? 0) : cell.padEnd(widths[i] ?? 0)))
      .join("  ")
      .trimEnd();
  return `${rows.map(line).join("\n")}\n`;
}

function rowsOf(result: BenchmarkResult): readonly (readonly string[])[] {
  const { name, value, unit, better, target, targetMet, rounds, note, peer, against } = result;
  const sign = better === "lower" ? "≤" : "≥";
  const range = ({ min, max }: Summary): string => (rounds > 1 ? `${number(min)} to ${number(max)}` : "");
  const otherRow = (other: Comparison): readonly string[] => {
    if ("skipped" in other) return [`  ${other.name}`, "-", "", "", "", "", "", "", `not run: ${other.skipped}`];
    const { ratio } = other;
    const spread = ratio !== null && rounds > 1 ? ` (${ratio.min.toFixed(2)} to ${ratio.max.toFixed(2)})` : "";
    const times = ratio === null ? "" : `${ratio.value.toFixed(2)}${spread}`;
    return [`  ${other.name}`, number(other.value), range(other), unit, times, "", "", "", other.note];
  };
  const targetCell = target === null ? "" : `${sign} ${number(target)} ${targetMet === true ? "met" : "missed"}`;
  return [
    [name, number(value), range(result), unit, "", ...budgetCells(result, sign), targetCell, note],
    ...[peer, against].filter((other) => other !== null).map(otherRow),
  ];
}

function budgetCells({ budget, ratioBudget, ok, peer, against }: BenchmarkResult, sign: string): readonly string[] {
  const verdict = ok === true ? "ok" : "MISSED";
  if (ratioBudget === null) return budget === null ? ["", ""] : [`${sign} ${number(budget)}`, verdict];
  const { commit = BASELINE } = ratioBudget;
  const [reference, flag, wasAsked] =
    ratioBudget.to === "peer"
      ? ["peer", "--peers", peer !== null]
      : [commit, `--against ${commit}`, against?.name.startsWith(commit.slice(0, 7))];
  const unchecked = wasAsked ? "not checked" : `needs ${flag}`;
  return [`${sign} ${ratioBudget.limit} × ${reference}`, ok === null ? unchecked : verdict];
}

function number(value: number): string {
  return value.toLocaleString("en-US", { maximumFractionDigits: 3 });
}
