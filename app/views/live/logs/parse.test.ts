import * as fc from "fast-check";
import { expect, it } from "vitest";
import { LOGS_MESSAGES } from "./messages.ts";
import { formatLogs, parseLogs } from "./parse.ts";
import type { LogsProblem } from "./problems.ts";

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
  expect(parseLogs(text)).toEqual({ logs: LOGS, labels, notes: [] });
  expect(parseLogs(formatLogs({ logs: LOGS, labels }))).toMatchObject({ logs: LOGS });
});

const SERVERS = ["Server 1", "Server 2", "Server 3"];

it.each([
  ["Server 1   1 1 2\nServer 2   1\nServer 3", SERVERS, ""],
  ["Server 1 1 1 2\nServer 2 1\nServer 3", SERVERS, ""],
  ["Server     1  2  3\nServer 1   1  1  2\nServer 2   1\nServer 3   -", SERVERS, "1 header"],
  ["Server 1 2 3\nServer 1 1 1 2\nServer 2 1\nServer 3", SERVERS, "1 header"],
  ["           1  2  3\nServer 1   T1 T1 T2\nServer 2   T1\nServer 3   -", SERVERS, "1 header"],
  ["Leader 1 1 2\nFollower 1 [1]\nFollower 2 []", ["Leader", "Follower 1", "Follower 2"], ""],
  ["Raft 0  1 1 2\nRaft 1  1\nRaft 2", ["Raft 0", "Raft 1", "Raft 2"], ""],
  ["S1: T1 T1 T2\nS2: t1\nS3:", ["S1", "S2", "S3"], ""],
  [
    "| | 1 | 2 | 3 |\n|-|-|-|-|\n| S1 | T1 | T1 | T2 |\n| S2 | T1 | | |\n| S3 | | | |",
    ["S1", "S2", "S3"],
    "1 header, 2 rule",
  ],
  ["\t1\t2\t3\nS1\tterm 1\tterm 1\tterm 2\nS2\tterm 1\t\t\nS3\t\t\t", ["S1", "S2", "S3"], "1 header"],
  ["T1 T1 T2\nT1\n[]", ["", "", ""], ""],
  ["T1 1 1 2\nT2 1\nT3", ["T1", "T2", "T3"], ""],
  ["leader for term 8 1 1 2\n(a) 1\n(b)", ["leader", "(a)", "(b)"], "1 remark"],
  ["the leader of term 8: 1 1 2\n(a) 1\n(b)", ["leader", "(a)", "(b)"], "1 remark"],
  ["log index,1,2,3\nLeader (term 8),1,1,2\n(a),1,,\n(b),,,", ["Leader", "(a)", "(b)"], "1 header, 2 remark"],
  [
    "| | 1 | 2 | 3 |\n| leader for term 8 | 1 | 1 | 2 |\n| (a) | 1 | | |\n| (b) | | | |",
    ["leader", "(a)", "(b)"],
    "1 header, 2 remark",
  ],
  [
    "1 2 3 log index\n1 1 2 leader for term 8\n(a) 1 possible followers\n(b)",
    ["leader", "(a)", "(b)"],
    "1 header, 2 remark, 3 remark",
  ],
  [
    "log index 1 2 3\nleader for term 8\n1 1 2\npossible followers\n(a) 1\n(b)",
    ["leader", "(a)", "(b)"],
    "1 header, 3 remark, 4 remark",
  ],
  ["S1 (leader) 1 1 2\nS2 (term 2) 1\nS3 (follower, term 2)", ["S1 (leader)", "S2 (term 2)", "S3"], "3 remark"],
  ["Server 1 (leader)  1 1 2\nServer 2  1\nServer 3", SERVERS, "1 remark"],
  ["S1 1 1 2  <- leader\nS2 1 (follower)\nS3", ["S1", "S2", "S3"], "1 remark, 2 remark"],
])("%j has the labels %j, and the notes %j", (text, labels, notes) => {
  const read = parseLogs(text);
  expect(read).toMatchObject({ logs: LOGS, labels });
  expect("notes" in read && read.notes.map(({ line, kind }) => `${line} ${kind}`).join(", ")).toBe(notes);
  expect(parseLogs(formatLogs({ logs: LOGS, labels }))).toEqual({ logs: LOGS, labels, notes: [] });
});

const BODY = "S1 1 1 2\nS2 1\nS3";
const CELLS = "| S1 | 1 | 1 | 2 |\n| S2 | 1 | | |\n| S3 | | | |";

it.each([
  ...["index", "Log index:", "#", "idx", "索引", "Server", "Server/Index", ""].flatMap((corner) => [
    [`${corner} 1 2 3\n${BODY}`, "1 header"],
    [`${corner} 1 2 3\n${BODY}`.replaceAll(/ (?=\d)/g, "\t"), "1 header"],
    [`\uFEFF${corner},1,2,3\r\nS1,1,1,2\r\nS2,1,,\r\nS3,,,\r\n`, "1 header"],
    [`| ${corner} | 1 | 2 | 3 |\n|---|:-:|--:|---|\n${CELLS}`, "1 header, 2 rule"],
  ]),
  ...[
    "Logs:",
    "Figure 7",
    "Exercise 3: who can win term 4?",
    "# Logs",
    "**Raft logs**",
    "图 7",
    "日志：",
    "Consider these logs of 3 servers:",
  ].flatMap((title) => [
    [`${title}\n${BODY}`, "1 title"],
    [`${BODY}\n\n${title}`, "5 title"],
  ]),
  [`0 1 2\n${BODY}`, "1 header-from-0"],
  [`1 2 3 4 log index\n${BODY}`, "1 header"],
  [`${BODY}\nindex 1 2 3`, "4 header"],
  [`currentTerm: 4\n${BODY}`, "1 state"],
  [`| Server | Index 1 | Index 2 | Index 3 |\n|-|-|-|-|\n${CELLS}`, "1 header, 2 rule"],
  ["| **S1** | `1` | *1* | __2__ |\n| S2 | 1 | – | _ |\n| S3 | - | - | - |", ""],
  ["```text\n- S1: 1 1 2\n- S2: 1 - -\n- S3: (empty)\n```", "1 rule, 5 rule"],
  ["Server,currentTerm,1,2,3\nS1,3,1,1,2\nS2,2,1\nS3,1", "1 header, 1 column"],
  ["Node | Log | Term\n--- | --- | ---\nS1 | [1, 1, 2] | 3\nS2 | 1 | 3\nS3 | | 1", "1 header, 1 column, 2 rule"],
  [
    "\\begin{tabular}{l|ccc}\n & 1 & 2 & 3 \\\\ \\hline\n$S_1$ & 1 & 1 & \\textbf{2} \\\\\n$S_{2}$ & 1 & & \\\\\nS3 & & & \\\\\n\\end{tabular}",
    "1 rule, 2 header, 6 rule",
  ],
  ["S1: (1,1) (2,1) (3,2)\nS2: (1,1)\nS3:", "1 index-term"],
  ["S1: [<1,1>, <1,2>, <2,3>]\nS2: [⟨1, 1⟩]\nS3: []", "1 term-index"],
  ["S1 1:1 2:1 3:2\nS2 1:1\nS3", "1 index-term"],
  ["S1 (1,x=3) (1,y←1) (2,x=4)\nS2 (1,x=3)\nS3", "1 term-command"],
  ["| | 1 | 2 | 3 |\n| S1 | (1,1) | (1,2) | (2,3) |\n| S2 | (1,1) | | |\n| S3 | | | |", "1 header, 2 term-index"],
])("the pasted %j has three members, and the notes %j", (text, notes) => {
  const read = parseLogs(text);
  expect(read).toMatchObject({ logs: LOGS, labels: ["S1", "S2", "S3"] });
  expect("notes" in read && read.notes.map(({ line, kind }) => `${line} ${kind}`).join(", ")).toBe(notes);
});

it.each([
  ["1 2 3\n1 2\n1", "123 12 1"],
  ["[1 2 3]\n(a) 1 2\n(b) 1", "123 12 1"],
  ["S1 1 2 3\nS2 1 2\nS3 1", "123 12 1"],
  ["leader 1 2 3\nS1 1 2\nS2 1", "123 12 1"],
  ["1 2 3\nlog index\n1 1 2\n(a) 1 1\n(b) 1", "112 11 1"],
  ["index: 1, 2, 3\nS1: 1, 1, 2\nS2: 1, 1", "112 11"],
  ["index,1,2,3\nS1: 1, 1, 2\nS2: 1, 1", "112 11"],
  ["index,1,2,3\n1,1,2\n1,1", "112 11"],
  ["[[1,1],[2,1]]\n[[1,1]]", "11 1"],
  ["S1\nS2 1\nS3:", " 1 "],
  ["alice\nbob 1\ncarol", " 1 "],
  ["Setup []\nS1 1", " 1"],
  ["(1, 1)\n(1, 2)", "11 12"],
  ["[[1, 1], [1, 2]]", "11 12"],
  ["1:1 2\n2:1", "12 1"],
  ["old leader\t1 1\nS2\t\t1", "11 1"],
  ["| Server | 1 | 2 |\n|---|---|---|\n| 1 | 1 | 1 |\n| 2 | 1 | |", "11 1"],
  ["| Server 1 | 1 | 1 |\n| Server 2 | 1 |", "11 1"],
])("%j has the logs %j, and keeps them when it is shown again", (text, expected) => {
  const logs = expected.split(" ").map((log) => Array.from(log, Number));
  const read = parseLogs(text);
  expect(read).toMatchObject({ logs });
  expect("logs" in read && parseLogs(formatLogs(read))).toMatchObject({ logs });
});

it.each([
  ["1 2 3\n(a) 1 2\n(b) 1", "Line 1: this could be a row of indexes or a log."],
  [`Week 5\n${BODY}`, "Line 1: “Week 5” could be a heading or a member."],
  [`Setup:\n${BODY}`, "Line 1: “Setup:” could be a heading"],
  [`Q1\n${BODY}`, "Line 1: “Q1” could be a heading"],
  ["Before:\nalice 1\nbob 1", "Line 1: “Before:” could be a heading"],
  ["1 2 3\n1 1 2\n1", "If line 1 lists the indexes, label it “index”."],
  ["a 1\nExercise 2\nb 1", "Line 2: “Exercise 2” could be a heading"],
  [`index 4 5 6\n${BODY}`, "Line 1: the indexes must count up"],
  [`index 1 2\n${BODY}`, "Line 2: this log has more entries than the header’s 2"],
  ["Server term 1 2 3\nS1 1 1 1", "Line 1: the column “term”"],
  ["index\tS1\tS2\n1\t1\t1\n2\t2\t", "Line 1: this table seems to have a row for each index."],
  ["a b c\n1 1 1\n1 2 2", "Line 1: this table seems to have a row for each index."],
  ["S1 1 - 2", "Line 1: an entry follows an empty cell"],
  ["S1,1,1,2\nS2,1,,2", "Line 2: an entry follows an empty cell"],
  ["\t1\t2\nS1\t1\t1\nS2\t\t1", "Line 3: an entry follows an empty cell"],
  ["S1: (1,5) (1,7)", "Line 1: these entries look like pairs"],
  ["S1: (1,x=3) (2,y=1)", "Line 1: these entries look like pairs"],
  ["S1: (1,1,5) (2,5,7)", "Line 1: these entries look like pairs"],
  ["S1: (1,1) (2,1)\nS2: 1 1", "Line 2: these entries look like pairs"],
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
  ["(a) 1 1 (b) 1", "“b” is not a term."],
  ["n2 1 1\nn1 1", "Line 1: “n2” names another member."],
  ["a 1 1\nb 1\na 1", "Line 3: an earlier log also has the label “a”."],
  ["Server 1 1 1\nServer 2 1\nServer 2 1", "the label “Server”. If a label ends in a number, put a colon after it."],
  ["the one in Oslo: 1", "the label “the one in Oslo” is longer than 12 characters."],
])("%j is refused", (text, reason) => {
  expect(LOGS_MESSAGES.en.problem(parseLogs(text) as LogsProblem)).toContain(reason);
});

it("every number after a label becomes an entry, whatever separates them", async () => {
  const separator = fc.constantFrom(" ", ",", ";", "\t", ", ", "，", "、", "；", "  ");
  const log = fc.array(fc.integer({ min: 1, max: 1_000 }), { maxLength: 100 }).map((all) => all.sort((a, b) => a - b));
  await fc.assert(
    fc.property(log, separator, (terms, between) => {
      expect(parseLogs(["(a)", ...terms].join(between))).toEqual({ logs: [terms], labels: ["(a)"], notes: [] });
    }),
  );
});

it("remarks on a first line that may be a title in another language", () => {
  expect(parseLogs("Hausaufgabe\nOslo 1 1\nLima 1")).toMatchObject({ notes: [{ line: 1, kind: "may-be-title" }] });
});
