import { expect, it } from "vitest";
import type { TraceEvent } from "../../../../../bus/events.ts";
import { tagOfKey } from "../../../../../systems/postgres/advisory-key.ts";
import { A, B, believes, frame, labWith, step, traced } from "../testing.ts";
import type { SessionAction } from "./ledger.ts";
import { SESSION_RULES } from "./rules.ts";

const query = (at: number, given = {}) => frame(at, A, { type: "pg-query", sql: "SELECT 1" }, given);
const close = (at: number) => frame(at, A, {}, { part: "close" });
const answer = (...said: object[]) => frame(6, "n1", { type: "pg-answer", said }, { connection: "c1/1" });
const holds = (key: string, by: string) =>
  traced(6, "n1", "pg-sessions", { changed: [{ holds: [{ lock: tagOfKey(key), by }] }] });
const WARNING = answer({ tag: "SELECT 1" }, { code: "01000" });
const DATAGRAM = traced(1, A, "sent", { segment: null, copyOf: null });

it.each<[string, TraceEvent, boolean]>([
  ["a change of the sessions", holds("1", "c1/1"), true],
  ["the warning that a lock is not held", WARNING, true],
  ["the warning that there is no transaction", answer({ code: "25P01" }), true],
  ["another error", answer({ code: "55P03" }), false],
  ["a plain answer", answer({ tag: "SELECT 1" }), false],
  ["another message", frame(1, "n1", { type: "pg-ready" }), false],
  ["the end of a connection", close(1), true],
  ["an acknowledgement", frame(1, A, {}, { part: "ack" }), false],
  ["a datagram", DATAGRAM, false],
  ["the entry into a section", believes(1, A), false],
])("whether a run on PostgreSQL keeps %s", (_, event, isKept) => {
  expect(SESSION_RULES.isForLedger(event)).toBe(isKept);
});

const ASKED = [step(5, A, "3 SELECT"), query(5)];
const QUERY: SessionAction = {
  at: 5,
  client: A,
  connection: "c1/1",
  line: 3,
  sql: "SELECT 1",
  isFutile: false,
  isGranted: false,
};
const CLOSE = { ...QUERY, at: 6, line: 0, sql: null };

it.each<[string, TraceEvent[], SessionAction[]]>([
  [
    "a query has the line of its client's last request",
    [
      step(1, A, "2 SELECT"),
      step(4, A, "3 SELECT"),
      step(4, A, "4 sleep", "time"),
      step(4, A, null),
      step(5, B, "7 SELECT"),
      query(5),
      step(6, A, "8 SELECT"),
    ],
    [QUERY],
  ],
  ["a query without a step has no line", [query(5)], [{ ...QUERY, line: 0 }]],
  [
    "a close has the line of the step before it",
    [step(4, A, "7 close", null), ...ASKED, step(6, A, "8 close", null), close(6)],
    [QUERY, { ...CLOSE, line: 7 }],
  ],
  ["a close by the pool has no line", [...ASKED, close(6)], [QUERY, CLOSE]],
  [
    "copies, other messages and the server's close are left out",
    [
      query(5, { copyOf: 1 }),
      frame(5, A, { type: "pg-startup" }),
      DATAGRAM,
      frame(6, "n1", {}, { part: "close", connection: "c1/1" }),
      WARNING,
    ],
    [],
  ],
  [
    "a warning marks the last query on its connection",
    [...ASKED, query(5), query(5, { connection: "c1/2" }), close(6), WARNING],
    [QUERY, { ...QUERY, isFutile: true }, { ...QUERY, connection: "c1/2" }, CLOSE],
  ],
  ["a grant marks its query", [...ASKED, holds("1", "c1/1")], [{ ...QUERY, isGranted: true }]],
  [
    "a grant of another lock, or to a rival, marks nothing",
    [...ASKED, holds("2", "c1/1"), holds("1", "c2/1")],
    [QUERY],
  ],
])("in the ledger of sessions, %s", (_, events, sessions) => {
  expect(SESSION_RULES.ledgerOf(labWith({ lock: "1" }), events, new Map())).toEqual({ sessions });
});
