import { expect, it } from "vitest";
import type { ProcessId } from "../../../../../bus/command.ts";
import type { TraceEvent } from "../../../../../bus/events.ts";
import { NO_LEASE } from "../../../../../systems/etcd/core/api/ids.ts";
import type { KeyChange, Request, Sent } from "../../facts.ts";
import type { LockRules } from "../rules.ts";
import { A, B, commandRan, keyGone, keySet, labWith, request, traced } from "../testing.ts";
import { ETCD_KEY_RULES, REDIS_KEY_RULES } from "./rules.ts";

/** Each client has one connection, and a request's line is also the number of its call. */
function changesIn(rules: LockRules, events: TraceEvent[], requests: Request[], lab = labWith()): readonly KeyChange[] {
  const framesOf = (client: ProcessId) =>
    requests.filter((one) => one.client === client).map((one) => ({ number: one.line, request: one }));
  const sent: Sent = new Map([A, B].map((client) => [`${client}/1`, framesOf(client)]));
  const ledger = rules.ledgerOf(lab, events.filter(rules.isForLedger), sent);
  return "changes" in ledger ? ledger.changes : [];
}

/** A change, the key's owner before it, and the line that made it. */
type Summary = [KeyChange["what"], ProcessId | null, number?];

const summaryOf = ({ what, owner, by }: KeyChange): Summary => (by ? [what, owner, by.line] : [what, owner]);

const TAKEN = [keySet(10, "a"), commandRan(10, A)];
const CREATED: Summary = ["created", null, 3];
const EXPIRY = keyGone(90, "expired");
const restart = (at: number, server = "n1") => traced(at, server, "redis-started");

it.each<[string, Request[], TraceEvent[], Summary[]]>([
  [
    "its owner deletes it",
    [request(A, 19, 5, "DEL")],
    [keyGone(20, "deleted"), commandRan(20, A)],
    [["deleted", A, 5]],
  ],
  [
    "its owner sets it again",
    [request(A, 19, 5)],
    [keySet(20, "a"), commandRan(20, A), EXPIRY],
    [
      ["renewed", A, 5],
      ["expired", A],
    ],
  ],
  [
    "a rival extends it",
    [request(B, 19, 7, "PEXPIRE")],
    [
      keySet(20, "a"),
      commandRan(20, B),
      keySet(25, "a", null, "lock", "n2"),
      keySet(26, "b", null, "lock", "n2"),
      EXPIRY,
    ],
    [
      ["renewed", A, 7],
      ["created", null],
      ["overwrote", A],
      ["expired", A],
    ],
  ],
  [
    "a rival sets the same value",
    [request(B, 19, 7, "GETSET")],
    [keySet(20, "a"), commandRan(20, B), EXPIRY],
    [
      ["overwrote", A, 7],
      ["expired", B],
    ],
  ],
  [
    "a rival's script writes its own value, and another key",
    [request(B, 19, 7, "EVAL")],
    [keySet(20, "b"), keySet(20, "2", null, "token"), commandRan(20, B), EXPIRY],
    [
      ["overwrote", A, 7],
      ["expired", B],
    ],
  ],
  [
    "a rival finds it expired",
    [request(B, 15, 6, "GET"), request(B, 89, 7)],
    [commandRan(16, B), EXPIRY, keySet(90, "b"), commandRan(90, B)],
    [
      ["expired", A],
      ["created", null, 7],
    ],
  ],
  [
    "it changes before an unrelated command",
    [request(B, 19, 7)],
    [keySet(20, "a"), commandRan(21, B)],
    [["renewed", A]],
  ],
  [
    "it changes beside another server's command",
    [request(B, 19, 7)],
    [keySet(20, "a"), commandRan(20, B, "n2")],
    [["renewed", A]],
  ],
  ["a command without a frame deletes it", [], [keyGone(20, "deleted"), commandRan(20, B)], [["deleted", A]]],
  ["a terminal deletes it", [], [keyGone(20, "deleted"), commandRan(20, "t1" as ProcessId)], [["deleted", A]]],
  [
    "the server restarts empty",
    [],
    [restart(20), keySet(30, "b")],
    [
      ["forgotten", A],
      ["created", null],
    ],
  ],
  ["the server restores it from disk", [], [keySet(20, "a"), restart(20)], [["renewed", A]]],
  ["another server restarts, and another key expires", [], [restart(20, "n2"), keyGone(30, "expired", "token")], []],
])("after A has created a Redis key, %s", (_, requests, events, expected) => {
  const changes = changesIn(REDIS_KEY_RULES, [...TAKEN, ...events], [request(A, 9, 3), ...requests]);
  expect(changes.map(summaryOf)).toEqual([CREATED, ...expected]);
});

it("a change in Redis has its time and server, and says whether the key can expire", () => {
  expect(changesIn(REDIS_KEY_RULES, [keySet(10, "a"), keySet(20, "a", 5000, "lock", "n2")], [])).toMatchObject([
    { at: 10, place: "n1", isEndless: true },
    { at: 20, place: "n2", isEndless: false },
  ]);
});

it("a key that does not show the holder is not followed", () => {
  expect(changesIn(REDIS_KEY_RULES, TAKEN, [], labWith({ holder: "unknown" }))).toEqual([]);
});

const put = (key: string, lease: string = "7") => ({ tombstone: false, kv: { key, lease } });
const DELETE = { tombstone: true, kv: { key: "lock" } };

/** @param call null for an entry that the leader proposes */
function entry(index: number, call: string | null, changes: object[], ended: string | null = null): TraceEvent[] {
  const applied = traced(index, "n1", "etcd-applied", {
    key: index,
    index,
    revision: index,
    changes,
    granted: null,
    ended,
  });
  return call === null ? [applied] : [traced(index, "n1", "etcd-proposed", { key: index, call }), applied];
}

it.each<[string, TraceEvent[], Summary]>([
  ["its owner deletes it", entry(2, "c1/1#5", [DELETE]), ["deleted", A, 5]],
  ["a rival revokes its lease", entry(2, "c2/1#7", [DELETE], "7"), ["deleted", A, 7]],
  ["a rival puts it", entry(2, "c2/1#7", [put("lock", "8"), put("lock/b")]), ["overwrote", A, 7]],
  ["its lease expires", entry(2, null, [DELETE], "7"), ["expired", A]],
  ["a snapshot lacks it", [traced(2, "n1", "etcd-restored", { revision: 2, changes: [] })], ["forgotten", A]],
])("after A has created an etcd key, %s", (_, events, expected) => {
  const requests = [request(A, 0, 3), request(A, 1, 5), request(B, 1, 7)];
  const changes = changesIn(ETCD_KEY_RULES, [...entry(1, "c1/1#3", [put("lock")]), ...events], requests);
  expect(changes.map(summaryOf)).toEqual([CREATED, expected]);
});

it("a queue in etcd consists of the keys under its prefix, and one without a lease cannot expire", () => {
  const events = entry(1, "c1/1#3", [put("lock"), put("lock/a"), put("locker/a"), put("lock/b", NO_LEASE)]);
  expect(changesIn(ETCD_KEY_RULES, events, [], labWith({ holder: "prefix" }))).toMatchObject([
    { at: 1, place: "lock/a", isEndless: false },
    { at: 1, place: "lock/b", isEndless: true },
  ]);
});
