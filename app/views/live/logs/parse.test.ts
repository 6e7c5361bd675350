import fc from "fast-check";
import { expect, it } from "vitest";
import { LOGS_MESSAGES } from "./messages.ts";
import { formatLogs, type LogsProblem, parseLogs } from "./parse.ts";

const LOGS = [[1, 1, 2], [1], []];

it.each([
  ["1 1 2\n1\n[]", ["", "", ""]],
  ["(a) 1 1 2\n(b) 1\n(c)", ["(a)", "(b)", "(c)"]],
  ["\uFEFF\r\n(a)\t1\t1\t2\r\n\t\t\r\n(b)\t1\t\t\r\n(c)\t\t\t\r\n", ["(a)", "(b)", "(c)"]],
  ["S1: [1, 1, 2]\nS2: [1]\nS3: []", ["S1", "S2", "S3"]],
  ["S1 1;1;2;\nS2;1\nS3", ["S1", "S2", "S3"]],
  ["Server 1: 1 1 2\nold leader 1\nn3 = ()", ["Server 1", "old leader", "n3"]],
  ['"(a)","1","1","2"\n"(b)","1",,\n,,,\n"(c)",,,', ["(a)", "(b)", "(c)"]],
  ["（ａ）１，１、２\n甲：【１】\n（丙）　［］", ["(a)", "甲", "(丙)"]],
  ["(1, 1, 2)\n(1)\n()", ["", "", ""]],
  ["(1) 1 1 2\n2) 1\n3.", ["(1)", "2)", "3."]],
  ["a) [1][1][2]\nb.\u00a01\n[c]", ["a)", "b.", "[c]"]],
  ["[[1, 1, 2], [1], []]", ["", "", ""]],
  ["[\n  [1, 1, 2],\n  [1],\n  []\n]", ["", "", ""]],
  ["| a | 1 | 1 | 2 |\r| b | 1 |\r| c |", ["a", "b", "c"]],
])("%j is read with the labels %j", (text, labels) => {
  expect(parseLogs(text)).toEqual({ logs: LOGS, labels });
  expect(parseLogs(formatLogs({ logs: LOGS, labels }))).toMatchObject({ logs: LOGS });
});

it.each([
  [" \n\n", "Type at least one log."],
  ["1 1\n\n(b) 1 3 2", "Line 3: term 2 at index 3 follows term 3"],
  ["1 2 3\n\n1\n1 1 3", "Line 4: term 3 begins at index 3, after other entries than on line 1."],
  ["1 1 2\n1 2", "Line 2: term 2 begins at index 2, after other entries than on line 1."],
  ["1\n".repeat(10), "Line 10: a cluster has at most 9 members."],
  [`[]\n${"1 ".repeat(101)}`, "Line 2: this log has 101 entries, and may have at most 100."],
  ["0 1", "Line 1: “0” is not a term."],
  ["1 1001", "“1001” is not a term."],
  ["1 -1", "“-1” is not a term."],
  ["1.5 2", "“1.5” is not a term."],
  ["1 1e2", "“1e2” is not a term."],
  ["(a) 1 x 2", "“x” is not a term."],
  ["t1 t1 t4", "“t1” is not a term."],
  ["(a) 1 1 (b) 1", "“b” is not a term."],
  ["n2 1 1\nn1 1", "Line 1: “n2” names another member."],
  ["a 1 1\nb 1\na 1", "Line 3: an earlier log also has the label “a”."],
  ["Server 1 1 1\nServer 2 1", "the label “Server”. If a label ends in a number, put a colon after it."],
  ["the leader for term 8: 1", "the label “the leader for term 8” is longer than 12 characters."],
])("%j is refused", (text, reason) => {
  expect(LOGS_MESSAGES.en.problem(parseLogs(text) as LogsProblem)).toContain(reason);
});

it("every number after a label becomes an entry, whatever separates them", () => {
  const separator = fc.constantFrom(" ", ",", ";", "\t", ", ", "，", "、", "；", "  ");
  const log = fc.array(fc.integer({ min: 1, max: 1_000 }), { maxLength: 100 }).map((all) => all.sort((a, b) => a - b));
  fc.assert(
    fc.property(log, separator, (terms, between) => {
      expect(parseLogs(["(a)", ...terms].join(between))).toEqual({ logs: [terms], labels: ["(a)"] });
    }),
  );
});
