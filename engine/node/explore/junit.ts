/** The JUnit report, with a test case for each planned fault. Only what makes the exit code non-zero is red. */
import { untestable } from "./coverage.ts";
import type { Findings, Result } from "./results.ts";
import { failureText } from "./text.ts";

const SUITE = "lockstep explore";

export function junitReport(findings: Findings, seconds: number): string {
  const { results, untried, error, clean } = findings;
  const cases = [
    ...(error === null ? [] : [testCase("the search", 0, `<error message="${escaped(error)}"/>`)]),
    ...results.map((result) => testCase(result.fault, result.seconds, verdictOf(result))),
    ...untried.map((fault) => testCase(fault, 0, '<skipped message="not tried"/>')),
    ...(clean === null ? [] : untestable(clean)).map((what) => testCase(what, 0, '<skipped message="not tested"/>')),
  ];
  // Jenkins fails a build whose report has no test case.
  if (cases.length === 0) cases.push(testCase("the search", 0, '<skipped message="this shard has no faults"/>'));
  const [failures, errors] = [findings.count("failed"), error === null ? 0 : 1];
  const skipped = cases.length - failures - errors - findings.count("passed");
  const totals = `tests="${cases.length}" failures="${failures}" errors="${errors}" skipped="${skipped}"`;
  return `<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
  <testsuite name="${SUITE}" ${totals} time="${seconds.toFixed(3)}">
${cases.join("")}  </testsuite>
</testsuites>
`;
}

function testCase(name: string, seconds: number, body: string): string {
  return `    <testcase classname="${SUITE}" name="${escaped(name)}" time="${seconds.toFixed(3)}">${body}</testcase>\n`;
}

function verdictOf(result: Result): string {
  const { status, reason, failure } = result;
  if (failure === null) return status === "passed" ? "" : `<skipped message="not tested: ${escaped(reason ?? "")}"/>`;
  const text = escaped(failureText(result, failure));
  if (status === "failed") return `<failure message="${escaped(failure.narrative.ending.join(" "))}">${text}</failure>`;
  return `<skipped message="unconfirmed failure: ${escaped(reason ?? "")}"/><system-out>${text}</system-out>`;
}

/** XML has no way to write most control characters. */
function escaped(text: string): string {
  return text
    .replace(/(?![\t\n])[\p{Cc}\p{Cs}\ufffe\uffff]/gu, "?")
    .replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
}
