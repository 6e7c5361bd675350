import { expect, it } from "vitest";
import { present } from "../../../../../base/assert.ts";
import type { InjectedLabFault, LimitKind, Mistake } from "../../../lab-types.ts";
import {
  A,
  B,
  fault,
  hold,
  labWith,
  mistake,
  type RunParts,
  request,
  runWith,
  section,
  serverFault,
  turn,
} from "../testing.ts";
import type { SessionAction } from "./ledger.ts";
import { SESSION_RULES } from "./rules.ts";

type Row = [string, RunParts, SessionAction[], Mistake?];

function check(...[, parts, sessions, expected]: Row): void {
  expect(SESSION_RULES.mistakesOf(runWith({ ...parts, sessions }))).toEqual(expected ? [expected] : []);
}

function query(at: number, line: number, sql: string | null, given: Partial<SessionAction> = {}): SessionAction {
  return { at, line, sql, client: A, connection: "c1/1", isFutile: false, isGranted: false, ...given };
}

const ELSEWHERE = { connection: "c1/2" };
const RIVAL = { client: B, connection: "c2/1" };
const BEGIN = query(6, 2, "begin");
const LOCK = query(8, 3, "SELECT pg_try_advisory_lock(1)");
const XACT_LOCK = query(8, 3, "SELECT pg_advisory_xact_lock(1)");
const GRANTED = { ...LOCK, isGranted: true };
const unlock = (at: number, given?: Partial<SessionAction>) => query(at, 5, "SELECT pg_advisory_unlock(1)", given);
const other = (at: number) => query(at, 9, "SELECT 1");
const close = (at: number) => query(at, 7, null);

const UNGRANTED = { believed: [section(A, 10, 40)] };
const FAILED_OVER = { ...UNGRANTED, injected: [fault("pause", 1, 2), serverFault("partition", 10)] };
const NO_GRANT = mistake("no-grant", 10, 3);
const NO_TRANSACTION = mistake("transaction-ends", 10, 3);

it.each<Row>([
  [
    "follows a refused attempt",
    UNGRANTED,
    [{ ...LOCK, at: 2, line: 1 }, LOCK, other(9), { ...LOCK, at: 11, line: 8 }],
    NO_GRANT,
  ],
  [
    "does not await its second attempt",
    UNGRANTED,
    [
      { ...LOCK, line: 1 },
      { ...LOCK, at: 10 },
    ],
    NO_GRANT,
  ],
  ["comes before the request", UNGRANTED, [{ ...LOCK, ...RIVAL, line: 8 }, other(9), { ...LOCK, at: 11 }], NO_GRANT],
  ["follows a catch block", { ...UNGRANTED, fallbacks: [request(A, 10, 6)] }, [LOCK], mistake("no-grant", 10, 6)],
  ["has only a rival's request to point to", UNGRANTED, [{ ...XACT_LOCK, ...RIVAL }], NO_GRANT],
  ["has no request to point to", UNGRANTED, [other(9)], mistake("no-grant", 10, 0)],
  ["follows a refused attempt in a transaction", UNGRANTED, [BEGIN, XACT_LOCK], NO_GRANT],
  [
    "follows a refused attempt in the query that begins",
    UNGRANTED,
    [query(8, 3, `START TRANSACTION; ${XACT_LOCK.sql}`)],
    NO_GRANT,
  ],
  ["follows a transaction lock without BEGIN", UNGRANTED, [other(2), XACT_LOCK, { ...BEGIN, at: 9 }], NO_TRANSACTION],
  ["follows a transaction lock after COMMIT", UNGRANTED, [BEGIN, query(7, 2, "COMMIT"), XACT_LOCK], NO_TRANSACTION],
  [
    "follows a refused attempt in a second transaction",
    UNGRANTED,
    [query(2, 1, "COMMIT"), BEGIN, other(7), XACT_LOCK],
    NO_GRANT,
  ],
  ["follows BEGIN on another connection", UNGRANTED, [{ ...BEGIN, ...ELSEWHERE }, XACT_LOCK], NO_TRANSACTION],
  ["is in a program that has no lock", { ...UNGRANTED, lab: labWith({ holder: "none" }) }, [other(9)]],
  ["was granted by a former primary", FAILED_OVER, [GRANTED, { ...LOCK, ...RIVAL }, other(9), { ...LOCK, at: 11 }]],
  ["was refused by a former primary", FAILED_OVER, [LOCK], NO_GRANT],
  ["asked no server after a failover", FAILED_OVER, [], mistake("no-grant", 10, 0)],
  [
    "comes before a failover",
    { ...UNGRANTED, injected: [fault("pause", 1, 2), serverFault("partition", 11)] },
    [GRANTED],
    NO_GRANT,
  ],
  ["lies between other holds", { ...UNGRANTED, held: [hold(B, 5, 50), hold(A, 51, 60)] }, [LOCK], NO_GRANT],
  [
    "follows a sound turn",
    { believed: [section(A, 2, 4, 1), section(A, 10, 40)], held: [hold(A, 1, 5, "released")] },
    [LOCK],
    NO_GRANT,
  ],
])("a section without a hold that %s", check);

const LOST = turn(40, 21, "released");
const EARLY = mistake("releases-early", 21, 5);
const COMMITTED = mistake("transaction-ends", 21, 5);

it.each<Row>([
  ["an unlock", LOST, [LOCK, unlock(19), query(20, 9, "COMMIT"), unlock(21, { line: 8 })], EARLY],
  ["DISCARD ALL", LOST, [LOCK, query(19, 5, "DISCARD ALL"), other(20)], EARLY],
  [
    "an unlock before the section",
    { ...UNGRANTED, held: [hold(A, 8, 10, "released")] },
    [LOCK, unlock(8), other(9)],
    mistake("releases-early", 10, 5),
  ],
  ["COMMIT", LOST, [BEGIN, XACT_LOCK, query(19, 5, "COMMIT"), unlock(20, { line: 8 })], COMMITTED],
  [
    "ROLLBACK after another statement",
    LOST,
    [BEGIN, XACT_LOCK, query(19, 5, "SELECT 1; rollback"), other(20)],
    COMMITTED,
  ],
  [
    "an error in the transaction",
    LOST,
    [
      query(2, 1, "COMMIT"),
      BEGIN,
      XACT_LOCK,
      query(15, 4, "SELECT CASE WHEN true THEN 1 END"),
      query(20, 5, "SELECT 1 / 0"),
    ],
    COMMITTED,
  ],
  [
    "closing the connection",
    LOST,
    [unlock(2), LOCK, unlock(15, ELSEWHERE), close(20)],
    mistake("connection-closes", 21, 7),
  ],
  ["a timeout within the usual work", turn(90, 39, "expired"), [LOCK, other(20)], mistake("connection-closes", 39, 3)],
  ["a timeout after the usual work", turn(90, 40, "expired"), [LOCK]],
  ["a fault", { ...LOST, injected: [fault("partition", 21), fault("pause", 30)] }, [LOCK, close(20)]],
  ["an unlock before a fault", { ...LOST, injected: [fault("partition", 22)] }, [LOCK, unlock(20)], EARLY],
  ["nothing that the client did", LOST, []],
])("a lock that ends during the section through %s", check);

const KEPT = { ...turn(40, null), finished: [A] };
const STRAY = { ...ELSEWHERE, isFutile: true };
const NEVER = mistake("never-released", 40, 3);
const MISPLACED = mistake("other-connection", 41, 5);

it.each<Row>([
  ["is unlocked", { ...KEPT, ...turn(40, 42, "released") }, [LOCK, unlock(41)]],
  ["ends with the section", { ...KEPT, ...turn(40, 40, "released") }, [LOCK, unlock(39)]],
  ["is kept", KEPT, [LOCK, other(9), { ...LOCK, at: 20, line: 8 }], NEVER],
  ["is kept after a lost reply", { ...KEPT, injected: [fault("lost-reply", 8)] }, [LOCK], NEVER],
  ["is kept after a partition", { ...KEPT, injected: [fault("lost-reply", 8), fault("partition", 39)] }, [LOCK]],
  ["is kept by a client that still runs", { ...KEPT, finished: [] }, [LOCK]],
  ["goes with a connection that is closing", KEPT, [LOCK, close(41)]],
  ["is unlocked on another connection", KEPT, [LOCK, other(20), unlock(41, STRAY)], MISPLACED],
  ["is committed on another connection", KEPT, [BEGIN, XACT_LOCK, query(41, 5, "COMMIT", STRAY)], MISPLACED],
  ["is unlocked on both connections", { ...KEPT, ...turn(40, 43, "released") }, [LOCK, unlock(41, STRAY), unlock(42)]],
  ["is unlocked with the wrong key", KEPT, [LOCK, unlock(41, { isFutile: true })], mistake("never-released", 40, 5)],
  ["outlasts the release of another lock", KEPT, [LOCK, unlock(41, ELSEWHERE)], NEVER],
  [
    "outlasts unrelated warnings",
    KEPT,
    [unlock(2, STRAY), LOCK, unlock(20, { ...STRAY, ...RIVAL }), query(41, 5, "COMMIT", STRAY)],
    NEVER,
  ],
  ["has ended before a futile unlock", { ...KEPT, ...turn(40, 42, "released") }, [LOCK, close(41), unlock(43, STRAY)]],
])("after the work, the lock %s", check);

it.each<[string, RunParts, LimitKind | null | undefined]>([
  ["still lasts", turn(40, 31), null],
  ["timed out", turn(40, 30, "expired"), "connection-lost"],
  ["ended after a fault", { ...LOST, injected: [fault("partition", 15)] }, "connection-lost"],
  ["ended before a fault", { ...LOST, injected: [fault("partition", 25)] }, undefined],
  ["came from a former primary", { ...FAILED_OVER, sessions: [GRANTED] }, "connection-lost"],
  ["was never granted", { ...FAILED_OVER, sessions: [LOCK] }, undefined],
])("the limit for an advisory lock that %s", (_, parts, loss) => {
  expect(SESSION_RULES.lossOf(runWith(parts), present(parts.believed?.[0], "a section"), 30)).toBe(loss);
});

it.each<[string, number, InjectedLabFault[], LimitKind?]>([
  ["the holder is paused", 20, [fault("lost-reply", 5), fault("pause", 15)], "holder-hangs"],
  ["the holder is cut off", 9, [fault("partition", 9)], "holder-hangs"],
  ["the holder has crashed", 20, [fault("crash", 15)]],
  ["a later holder is paused", 20, [fault("pause", 15, null, { client: B })]],
  ["there is no holder yet", 8, [fault("pause", 5)]],
])("the limit that explains a stall if %s", (_, at, injected, limit) => {
  expect(SESSION_RULES.stallOf?.(runWith({ held: [hold(A, 9, 50), hold(B, 51)], injected }), at)).toBe(limit);
});

it.each<[string, Parameters<typeof labWith>[0], SessionAction, LimitKind?]>([
  [
    "a session lock behind a transaction pooler",
    { setup: { options: { pool: "transaction" } } },
    LOCK,
    "transaction-pooler",
  ],
  ["a transaction lock behind it", { setup: { options: { pool: "transaction" } } }, XACT_LOCK],
  ["a session lock behind a session pooler", { setup: { options: { pool: "session" } } }, LOCK],
  ["a session lock on a server without options", { setup: {} }, LOCK],
  ["a session lock on a direct connection", {}, LOCK],
])("the excuse for %s", (_, lab, lock, limit) => {
  expect(SESSION_RULES.excuseOf?.(runWith({ lab: labWith(lab), sessions: [BEGIN, lock] }))).toBe(limit);
});
