import { expect, it } from "vitest";
import { RESOURCE } from "../../../labs/config.ts";
import { ADDRESS, FALLBACK, SECOND_SECTION } from "../../../labs/own/source.ts";
import type { TraceEvent } from "../../../bus/events.ts";
import {
  A,
  B,
  believes,
  commandRan,
  frame,
  keySet,
  labWith,
  reported,
  request,
  step,
  traced,
} from "./kinds/testing.ts";
import { isForLedger, ledgerOf } from "./ledger.ts";

const LAB = labWith();
const SET = { args: ["SET"] };

it.each<[string, TraceEvent, boolean]>([
  ["a step", step(1, A, "3 SET"), true],
  ["the marker of a second section", reported(1, A, SECOND_SECTION, "3"), true],
  ["the marker of a catch block", reported(1, A, FALLBACK, "3"), true],
  ["another report", reported(1, A, ADDRESS, "localhost"), false],
  ["a client's frame", frame(1, A, SET), true],
  ["a copy of that frame", frame(1, A, SET, { copyOf: 1 }), false],
  ["a server's reply", frame(1, "n1", {}, { connection: "c1/1" }), false],
  ["an acknowledgement", frame(1, A, {}, { part: "ack" }), false],
  ["a datagram", traced(1, A, "sent", { segment: null }), false],
  ["a change of a key", keySet(1, "a"), true],
  ["the entry into a section", believes(1, A), false],
])("whether a run keeps %s", (_, event, isKept) => {
  expect(isForLedger(LAB, event)).toBe(isKept);
});

it("the ledger lists the steps that wait for an answer, and the marked calls", () => {
  const events = [
    step(1, A, "3 SET"),
    step(2, A, "4 sleep", "time"),
    step(3, A, null),
    step(4, B, "read"),
    reported(5, A, FALLBACK, "6"),
    reported(6, B, SECOND_SECTION, "7"),
    reported(7, A, SECOND_SECTION, "8"),
  ];
  expect(ledgerOf(LAB, events)).toEqual({
    requests: [request(A, 1, 3), request(B, 4, 0, "read")],
    fallbacks: [request(A, 5, 6, "critical")],
    secondSection: request(B, 6, 7, "critical"),
    changes: [],
    sessions: [],
  });
});

const SENT = frame(5, A, SET);

it.each<[string, TraceEvent[], (number | undefined)[]]>([
  ["its step, in any case of letters", [step(1, A, "3 set"), SENT], [3]],
  ["a step of its name", [step(1, A, "2 GET", "answer", "timer"), step(2, A, "3 SET"), SENT], [3]],
  [
    "a step of its client",
    [step(1, B, "2 SET"), step(2, A, "3 SET"), step(3, B, "4 sleep", "time", "timer"), SENT],
    [3],
  ],
  ["its step, although a rival moves on", [step(1, A, "3 SET"), step(2, B, "4 GET"), SENT], [3]],
  ["no step, if a library sent it by itself", [SENT], [undefined]],
  ["the oldest step of any thread", [step(1, A, "3 SET", "answer", "timer"), step(2, A, "4 SET"), SENT, SENT], [3, 4]],
  ["each step of one instant", [step(1, A, "3 SET"), step(1, A, "4 SET"), SENT, SENT], [3, 4]],
  ["no step that its thread has left", [step(1, A, "2 SET"), step(2, A, "3 SET"), SENT], [3]],
  [
    "its step, whatever else the client sends",
    [
      step(1, A, "3 SET"),
      frame(2, A, SET, { to: RESOURCE, connection: "c1/2" }),
      frame(3, A, {}, { part: "close" }),
      traced(4, A, "sent", { segment: null }),
      SENT,
    ],
    [3],
  ],
])("a frame gets the line of %s", (_, sending, lines) => {
  const served = lines.flatMap((_line, i) => [keySet(10 + i, "a"), commandRan(10 + i, A)]);
  expect(ledgerOf(LAB, [...sending, ...served]).changes.map(({ by }) => by?.line)).toEqual(lines);
});

it("an etcd call gets the line of the step that names its method", () => {
  const changes = [{ tombstone: false, kv: { key: "lock", lease: "7" } }];
  const events = [
    step(1, A, "3 Txn"),
    frame(1, A, { method: "KV/Txn", call: 4 }),
    traced(2, "n1", "etcd-proposed", { key: 1, call: "c1/1#4" }),
    traced(3, "n1", "etcd-applied", { key: 1, index: 1, changes, granted: null, ended: null }),
  ];
  expect(ledgerOf(labWith({ system: "own-etcd" }), events).changes).toMatchObject([{ by: request(A, 1, 3, "Txn") }]);
});
