import { expect, it } from "vitest";
import { joinSource } from "../../../labs/own/driver.ts";
import {
  A,
  B,
  change,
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
} from "./kinds/testing.ts";
import type { FailureKind, LabFailure, LimitKind, Mistake } from "../lab-types.ts";
import { diagnose, sharedSectionIn } from "./mistakes.ts";

type Row = [string, RunParts, Mistake | null, LimitKind[]?];

function check(...[, parts, expected, limits = []]: Row): void {
  expect(diagnose(runWith(parts))).toEqual({ mistake: expected, limits, faults: parts.injected ?? [] });
}

const unexplained = (failure: FailureKind, at: number, client = B) =>
  mistake("unexplained", at, 0, client, { failure });
const write = (client: typeof A, at: number, fate: "accepted" | "stale" | "refused", token: string | null = null) => ({
  client,
  at,
  fate,
  token,
});
const deletedAt = (at: number) => change("deleted", at, B, request(A, at - 1, 5));
const deletion = (at: number) => mistake("deletes-other", at, 5, A, { other: B });

const PAUSE = fault("pause", 20, 130);
const STALL: LabFailure = { kind: "no-progress", at: 500, client: B, other: null, cause: "waits" };
/** A's key expires during a pause, and B enters at 120. */
const TAKEOVER = {
  believed: [section(A, 10, 140, 9), section(B, 120, 150, 119)],
  held: [hold(A, 9, 109, "expired"), hold(B, 119, 151, "released")],
  injected: [PAUSE],
};
const OVERLAP = { ...TAKEOVER, overlapAt: 120 };
const LOST = { ...TAKEOVER, writes: [write(B, 125, "accepted"), write(A, 135, "stale")] };
const FENCED = { ...TAKEOVER, writes: [write(B, 125, "accepted", "2"), write(A, 135, "stale", "3")] };
const FAILOVER = serverFault("leader-crash", 5, 6);

it.each<Row>([
  ["a sound turn", { ...turn(40, 41, "released"), writes: [write(A, 30, "accepted")] }, null],
  ["an overlap after a pause", OVERLAP, null, ["lease-expired"]],
  [
    "an overlap after a fault that explains nothing",
    { ...OVERLAP, injected: [fault("lost-reply", 20)] },
    unexplained("overlap", 120),
  ],
  [
    "an overlap in which neither client lost its lock",
    { ...OVERLAP, held: [hold(A, 9, 141), hold(B, 119, 151)] },
    unexplained("overlap", 120),
  ],
  [
    "an overlap in which only one of two losses is explained",
    { ...OVERLAP, held: [hold(A, 9, 109, "expired"), hold(B, 119, 120, "revoked")] },
    unexplained("overlap", 120),
  ],
  ["a lost increment after a pause", LOST, null, ["lease-expired"]],
  ["two violations with one limit", { ...LOST, ...OVERLAP }, null, ["lease-expired"]],
  [
    "an increment that a former holder's earlier write spoils",
    { ...TAKEOVER, writes: [write(A, 135, "accepted"), write(B, 136, "refused"), write(B, 145, "stale")] },
    null,
    ["lease-expired"],
  ],
  [
    "a lost increment, where only earlier and later writes lack the lock",
    {
      ...TAKEOVER,
      writes: [write(A, 131, "accepted"), write(B, 132, "accepted"), write(B, 133, "stale"), write(A, 135, "accepted")],
    },
    unexplained("stale-write", 133),
  ],
  ["a lost increment outside any section", { writes: [write(B, 5, "stale")] }, unexplained("stale-write", 5)],
  ["a fenced counter that goes wrong after an expiry", FENCED, unexplained("stale-write", 135, A)],
  [
    "a fenced counter that goes wrong after a failover",
    { ...FENCED, injected: [FAILOVER, PAUSE] },
    null,
    ["server-forgot"],
  ],
  ["a stall", { stall: STALL }, unexplained("no-progress", 500)],
  ["a limit before a mistake", { ...OVERLAP, changes: [deletedAt(121)] }, deletion(121), ["lease-expired"]],
  ["a limit that comes with a mistake", { ...OVERLAP, changes: [deletedAt(120)] }, deletion(120)],
  [
    "two mistakes",
    { believed: [section(A, 10, 40)], changes: [deletedAt(30)], stall: STALL },
    { ...mistake("no-grant", 10, 0), cause: "skips-lock" },
  ],
  [
    "a mistake after the work has thrown",
    { changes: [deletedAt(30)], lab: labWith({ params: { trial: "work-throws" } }) },
    { ...deletion(30), cause: "work-throws" },
  ],
  ["work that throws, without a mistake", { lab: labWith({ params: { trial: "work-throws" } }) }, null],
])("the diagnosis of %s", check);

const POOLED = {
  lab: labWith({ system: "own-postgres", setup: { options: { pool: "transaction" } } }),
  sessions: [
    {
      at: 8,
      client: A,
      connection: "c1/1",
      line: 3,
      sql: "SELECT pg_advisory_lock(1)",
      isFutile: false,
      isGranted: true,
    },
  ],
  believed: [section(A, 10, 40)],
};

it.each<Row>([
  ["a pooler's violation is a limit", { ...POOLED, stall: STALL }, null, ["transaction-pooler"]],
  ["a pooler without a violation is none", POOLED, null],
  [
    "a paused holder's stall is a limit",
    { ...turn(null, null), lab: labWith({ system: "own-postgres" }), injected: [PAUSE], stall: STALL },
    null,
    ["holder-hangs"],
  ],
])("on PostgreSQL, %s", check);

/** The paused client reads on line 4 and writes on line 6. Its rival uses lines 14 and 16. */
function withTokens(...[readOfA, writeOfA, readOfB, writeOfB]: (string | null)[]): RunParts {
  return {
    ...TAKEOVER,
    reads: [
      { client: A, at: 12, token: readOfA ?? null },
      { client: B, at: 122, token: readOfB ?? null },
      { client: A, at: 136, token: null },
    ],
    writes: [write(B, 125, "accepted", writeOfB), write(B, 126, "refused", "0"), write(A, 135, "stale", writeOfA)],
    requests: [
      request(A, 11, 4, "read"),
      request(B, 121, 14, "read"),
      request(B, 124, 16, "write"),
      request(A, 134, 6, "write"),
      request(A, 135, 7, "DEL"),
    ],
  };
}

it.each<Row>([
  ["no request has a token", withTokens(), null, ["lease-expired"]],
  ["every request has a token", withTokens("1", "1", "2", "2"), unexplained("stale-write", 135, A)],
  ["the stale write has no token", withTokens("1", null, "2", "2"), mistake("half-fenced", 135, 6)],
  ["the read before it has no token", withTokens(null, "1", "2", "2"), mistake("half-fenced", 135, 4)],
  ["the overwritten write has no token", withTokens("1", "1", "2", null), mistake("half-fenced", 135, 16, B)],
  ["the missing token loses no increment", { ...withTokens("1"), writes: [write(A, 15, "accepted")] }, null],
])("the diagnosis of a counter if %s", check);

const SECOND = request(A, 20, 12, "critical");
const SHARED = { ...turn(40, 41, "released"), secondSection: SECOND };
/** The module has lines 1 to 9. */
const DRIVEN = joinSource({ module: "\n".repeat(8), driver: "" });
const twoCalls = (...requests: ReturnType<typeof request>[]) => ({
  ...SHARED,
  requests,
  lab: labWith({ text: DRIVEN, params: { trial: "two-calls" } }),
});
const shared = (line: number, given?: Partial<Mistake>) => mistake("shared-in-process", 20, line, A, given);

it.each<Row>([
  ["is blamed on its call", { ...SHARED, requests: [request(A, 8, 3)] }, shared(12)],
  ["hides later mistakes", { ...SHARED, changes: [deletedAt(20)] }, shared(12)],
  ["does not hide earlier mistakes", { ...SHARED, changes: [deletedAt(19)] }, deletion(19)],
  [
    "is no mistake after a fault",
    { ...SHARED, injected: [fault("pause", 20), fault("pause", 30)], changes: [deletedAt(25)] },
    null,
  ],
  ["is a mistake before a fault", { ...SHARED, injected: [fault("pause", 21)] }, shared(12)],
  [
    "in a driver is blamed on the module's last request to a server",
    twoCalls(request(A, 8, 3), request(A, 10, 9), request(A, 16, 4, "read"), request(A, 17, 11)),
    shared(9),
  ],
  ["in a driver may have asked no server", twoCalls(request(A, 8, 3)), shared(3, { cause: "never-asks" })],
  ["in a driver is blamed on its call if the module sent nothing", twoCalls(), shared(12, { cause: "never-asks" })],
])("a second section in one process %s", check);

it("a second section overlaps with the client's own first one", () => {
  expect(sharedSectionIn(runWith(SHARED), [])).toEqual({
    kind: "overlap",
    at: 20,
    client: A,
    other: A,
    cause: "same-process",
  });
  expect(sharedSectionIn(runWith({}), [])).toBeNull();
  expect(sharedSectionIn(undefined, [])).toBeNull();
});
