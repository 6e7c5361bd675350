import { expect, it } from "vitest";
import { type Micros, MS, SECOND } from "../../../base/units.ts";
import { ADDRESS, ERROR_REPLY, SEMAPHORE, UNSET, type Untested } from "../../../labs/own/source.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { TraceEvent } from "../../../bus/events.ts";
import { A, believes, labWith, loneRun, reported, scriptedRegistry, step } from "./kinds/testing.ts";
import { problemIn } from "./problems.ts";
import type { OwnRun } from "./runs.ts";

const LAB = labWith({ holder: "unknown" });
const NO_CROWD = scriptedRegistry(() => []);

const SET = step(0, A, "3 SET");
const visit = (from: Micros, to: Micros) => [believes(from, A), believes(to, A, false)];
const VISIT = visit(10 * MS, 20 * MS);
const visits = (count: number) => Array.from({ length: count }, (_, i) => visit(10 * i + 1, 10 * i + 5)).flat();
const REPLY = reported(5, A, ERROR_REPLY, "12 ERR syntax error at 2 places");
const logs = (...texts: string[]) => texts.map((text) => reported(6, A, "console.log", text));
const unset = (...values: string[]) => values.map((value) => reported(0, A, UNSET, value));

const RUNNING = { hasEnded: false };
const threw = (error: string, given = {}): Partial<OwnRun> => ({
  failure: { type: "program-failed", error, line: 7, ...given },
});
const REFUSED = threw("fetch is not provided.", { isRefusal: true });
const problem = (pattern: RegExp, line = 0): Untested => ({ untested: expect.stringMatching(pattern), line });

it.each<[string, TraceEvent[], Partial<OwnRun>, Untested?]>([
  ["takes a lock, enters and returns", [SET, ...VISIT, ...unset("2 DEBUG")], {}],
  ["sends a request whose name contains that of a read", [step(0, A, "3 readonly"), ...VISIT], {}],
  ["connects and takes no lock", [reported(0, A, ADDRESS, "localhost"), ...VISIT], {}],
  [
    "uses only the counter and timers",
    [step(0, A, "4 read"), step(1, A, "5 sleep", "time"), step(2, A, "6 write"), ...VISIT],
    {},
    problem(/^The program contacts no server/),
  ],
  ["throws before it connects", [], threw("TypeError"), problem(/^TypeError$/, 7)],
  ["throws without a line", [SET], threw("TypeError", { line: undefined }), problem(/^TypeError$/)],
  ["never enters", [SET], {}, problem(/^The program never calls critical\(\) from/)],
  [
    "waits for ever",
    [SET, step(1, A, "4 BLPOP"), step(2, A, null), reported(3, A, ADDRESS, "localhost")],
    RUNNING,
    problem(/not call critical\(\) within 120 s/, 4),
  ],
  ["enters 20 sections", [SET, ...visits(20)], {}],
  ["enters 21 sections", [SET, ...visits(21)], {}, problem(/at most 20 critical sections/, 3)],
  ["never leaves", [SET, believes(5, A)], RUNNING, problem(/not return within 120 s/, 3)],
  ["leaves within a minute, and never returns", [SET, ...visit(5, 60 * SECOND - 1)], RUNNING],
  [
    "leaves later, and never returns",
    [SET, ...visits(2), ...visit(50, 60 * SECOND)],
    RUNNING,
    problem(/not return/, 3),
  ],
  ["leaves later, and returns", [SET, ...visit(5, 60 * SECOND)], {}],
  ["enters after an error reply", [SET, REPLY, ...VISIT], {}],
  ["gives up after an error reply", [SET, REPLY], {}, problem(/error reply "ERR syntax error at 2 places"\.$/, 12)],
  [
    "logs after an error reply",
    [SET, REPLY, ...logs("a", "b", "c", "d", "e", "f", "f")],
    {},
    problem(/places"\. It logged "b", "c", "d", "e", "f"\.$/, 12),
  ],
  [
    "throws its own error after an error reply",
    [SET, REPLY],
    threw("busy"),
    problem(/places"\. It ended with "busy"\.$/, 12),
  ],
  [
    "throws the error reply",
    [SET, REPLY],
    threw("ReplyError: ERR syntax error at 2 places"),
    problem(/^ReplyError/, 7),
  ],
  ["is refused after an error reply", [SET, REPLY], REFUSED, problem(/^fetch is not provided\.$/, 7)],
  [
    "skips its lock because variables are unset",
    [...unset("12 REDIS_URL", "13 PORT", "14 REDIS_URL"), ...VISIT],
    {},
    problem(/no lock to test\. It read .* unset here: REDIS_URL, PORT\. .* process\.env\.REDIS_URL = /, 12),
  ],
  ["throws because a variable is unset", unset("2 URL"), threw("no URL"), problem(/^no URL\. It read .*: URL\./, 7)],
  ["is refused while a variable is unset", unset("2 URL"), REFUSED, problem(/^fetch is not provided\.$/, 7)],
])("the problem with a program that %s", (_, events, given, expected) => {
  expect(problemIn(NO_CROWD, LAB, [loneRun(LAB, events, given)])).toEqual(expected);
});

it("a problem of the second client alone counts", () => {
  const runs = [loneRun(LAB, [...unset("2 URL"), ...VISIT]), loneRun(LAB, [], REFUSED)];
  expect(problemIn(NO_CROWD, LAB, runs)).toEqual(problem(/^fetch is not provided\.$/, 7));
});

/** @param waits the time that each of six clients takes to enter. `refused` never enters, and `idle` never even asks. */
function crowdOf(waits: (Micros | "refused" | "idle")[], limits: number[]) {
  return scriptedRegistry((starts) =>
    starts.flatMap((start, i) => {
      const client = `c${i + 1}` as ProcessId;
      const wait = waits[i] ?? "refused";
      if (wait === "idle") return [step(start, client, "2 sleep", "time")];
      const asking = [
        step(start, client, "3 EVAL"),
        ...limits.map((limit) => reported(start, client, SEMAPHORE, `2 ${limit}`)),
      ];
      return [...asking, believes(start + (wait === "refused" ? 0 : wait), client, wait !== "refused")];
    }),
  );
}

const SOON = 45 * MS;
const ALL = Array.from({ length: 6 }, () => SOON);

it.each<[string, Parameters<typeof crowdOf>[0], number[], number?]>([
  ["one client", [SOON], []],
  ["two clients", [SOON, SOON], [], 2],
  ["five clients", ALL.slice(1), [], 5],
  ["two clients, and a third after a wait", [SOON, SOON, 2 * SOON], []],
  ["two clients, while another never asks", [SOON, SOON, "idle"], []],
  ["all six", ALL, []],
  ["all six, with a library's limit of five", ALL, [5]],
  ["all six, with a library's limit of six", ALL, [1, 6], 6],
])("whether a program is a semaphore if it admits %s", (_, waits, limits, admitted) => {
  const runs = [VISIT, visit(30 * MS, 40 * MS)].map((events) => loneRun(LAB, [SET, ...events]));
  const expected = admitted && problem(new RegExp(`is a semaphore: it admits ${admitted} of 6 clients`));
  expect(problemIn(crowdOf(waits, limits), LAB, runs)).toEqual(expected);
});
