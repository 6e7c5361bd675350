import { expect, it } from "vitest";
import { HOUR, type Micros, MS, SECOND, WEEK } from "../../../../../base/units.ts";
import type { ProcessId } from "../../../../../bus/command.ts";
import type { TraceEvent } from "../../../../../bus/events.ts";
import type { OwnRun } from "../../runs.ts";
import { A, B, believes, commandRan, keyGone, keySet, labWith, loneRun, scriptedRegistry } from "../testing.ts";
import { REDIS_KEY_RULES } from "./rules.ts";

const START = SECOND;
/** A client writes the key after half of this time, and then enters. */
const TRIP = 10 * MS;
const TTL = 10 * SECOND;
const LEFT = START + 500 * MS;
const BLANK = labWith({ holder: "unknown", warmUp: START });
const TOKEN = labWith({ lock: "token", warmUp: START });
const KEYED = labWith({ warmUp: START });

const writes = (at: Micros, client: ProcessId, ttl: Micros | null, key?: string) => [
  keySet(at, client, ttl, key),
  commandRan(at, client),
];
const enters = (start: Micros, client: ProcessId) => [believes(start + TRIP, client)];
const takes = (start: Micros, client: ProcessId, ttl: Micros | null) => [
  ...writes(start + TRIP / 2, client, ttl),
  ...enters(start, client),
];
const RELEASE = [believes(LEFT, A, false), keyGone(LEFT + TRIP, "deleted")];

/** The events of a rival that arrives at this time, while the holder is paused in its section. */
type Rival = (arrival: Micros) => TraceEvent[];

function measured(holder: TraceEvent[], rival: Rival, release = RELEASE) {
  const registry = scriptedRegistry(([, arrival = 0]) => [...holder, ...rival(arrival)]);
  const run = loneRun(BLANK, [...holder, ...release]);
  return REDIS_KEY_RULES.lockAmong(registry, BLANK, [TOKEN, KEYED], [run, run]);
}

const GIVES_UP: Rival = () => [];
const AT_ONCE: Rival = (arrival) => enters(arrival, B);
const waitsUntil =
  (freeAt: Micros): Rival =>
  (arrival) =>
    takes(Math.max(arrival, freeAt), B, null);
const triesOnce =
  (freeAt: Micros): Rival =>
  (arrival) =>
    arrival < freeAt ? [] : takes(arrival, B, null);

const HOLDER = takes(START, A, TTL);
const SHOWN = { keyed: KEYED, holder: "key", ttl: TTL };
const IGNORED = { ...SHOWN, isIgnored: true };

it.each<[string, Rival, object]>([
  ["waits for the key to expire", waitsUntil(START + TTL + TRIP), SHOWN],
  ["gives up", GIVES_UP, SHOWN],
  ["gives up unless the key has expired", triesOnce(START + TTL + TRIP), SHOWN],
  ["enters at once", AT_ONCE, IGNORED],
  ["overwrites the key at once", waitsUntil(0), IGNORED],
  ["waits for less than 50 ms", (arrival) => enters(arrival + 49 * MS, B), IGNORED],
  ["enters without the key when it runs out of retries", (arrival) => enters(arrival + 50 * MS, B), SHOWN],
  [
    "enters after 3 s, and leaves the key as it is",
    (arrival) => enters(Math.max(arrival, START + 3 * SECOND), B),
    SHOWN,
  ],
  ["breaks the lock after it has waited for 2 s", (arrival) => takes(arrival + 2 * SECOND, B, TTL), SHOWN],
  [
    "takes over after 3 s, long before the key expires",
    waitsUntil(START + 3 * SECOND),
    { ...SHOWN, holder: "unknown", ttl: 3 * SECOND },
  ],
])("the lock that is found if a rival %s", (_, rival, expected) => {
  expect(measured(HOLDER, rival)).toEqual(expected);
});

const keyAfterEntry = (lateness: Micros) => [...enters(START, A), ...writes(START + TRIP + lateness, A, TTL)];
const LEAVE = [believes(LEFT, A, false)];
const NO_LOCK = { keyed: BLANK, holder: "none", ttl: TTL };

it.each<[string, TraceEvent[], Rival, TraceEvent[], object]>([
  ["also increments a token", [...writes(START, A, null, "token"), ...HOLDER], GIVES_UP, RELEASE, SHOWN],
  [
    "overwrites another key as it leaves",
    [...writes(START, A, TTL, "token"), ...HOLDER],
    GIVES_UP,
    [...RELEASE, ...writes(LEFT, B, TTL, "token")],
    SHOWN,
  ],
  ["leaves its key to expire", HOLDER, GIVES_UP, LEAVE, SHOWN],
  ["releases by a short expiry", HOLDER, GIVES_UP, [...LEAVE, ...writes(LEFT + TRIP, A, MS)], SHOWN],
  ["renews with a shorter TTL", HOLDER, GIVES_UP, [...writes(LEFT, A, SECOND), ...RELEASE], { ...SHOWN, ttl: SECOND }],
  [
    "enters a second after it got the key",
    [...writes(START, A, TTL), ...enters(START + SECOND, A)],
    waitsUntil(START + TTL),
    [believes(3 * SECOND, A, false)],
    SHOWN,
  ],
  [
    "lacks the key in its second section",
    HOLDER,
    GIVES_UP,
    [...RELEASE, ...enters(2 * SECOND, A)],
    { ...NO_LOCK, holder: "unknown" },
  ],
  ["sets no expiry", takes(START, A, null), GIVES_UP, RELEASE, { ...SHOWN, ttl: undefined }],
  ["does not await its request", keyAfterEntry(99 * MS), AT_ONCE, RELEASE, IGNORED],
  ["writes a key well after its entry", keyAfterEntry(100 * MS), AT_ONCE, RELEASE, NO_LOCK],
  [
    "writes a key after its entry, and locks by other means",
    keyAfterEntry(TRIP),
    GIVES_UP,
    RELEASE,
    { ...NO_LOCK, holder: "unknown" },
  ],
  ["writes no key", enters(START, A), AT_ONCE, LEAVE, { ...NO_LOCK, ttl: undefined }],
])("the lock that is found if the holder %s", (_, holder, rival, release, expected) => {
  expect(measured(holder, rival, release)).toEqual(expected);
});

it("a key that only one of two clients takes is not the lock", () => {
  const runs = [
    [...HOLDER, ...RELEASE],
    [...enters(START, A), ...LEAVE],
  ].map((events) => loneRun(BLANK, events));
  const registry = scriptedRegistry(() => HOLDER);
  expect(REDIS_KEY_RULES.lockAmong(registry, BLANK, [KEYED], runs)).toMatchObject({ keyed: BLANK, holder: "unknown" });
});

it.each<[string, Micros, (freeAt: Micros) => Rival, Micros]>([
  ["waits", 250 * MS, waitsUntil, 0],
  ["waits", 45 * SECOND, waitsUntil, 0],
  ["gives up", 2500 * MS, triesOnce, 125 * MS],
  ["gives up", 17 * SECOND, triesOnce, 0],
  ["gives up", 100 * SECOND, triesOnce, 0],
  ["gives up", 2 * HOUR, triesOnce, 0],
  ["gives up", WEEK, triesOnce, 0],
])("a rival that %s shows an expiry of %i µs that is kept in the value", (_, lifetime, rivalOf, tolerance) => {
  const found = measured(takes(START, A, null), rivalOf(START + lifetime));
  const isClose = (ttl: Micros) => Math.abs(ttl - lifetime) <= tolerance;
  expect(found).toEqual({ keyed: KEYED, holder: "unknown", ttl: expect.toSatisfy(isClose) });
});

const failure = (isRefusal: boolean): OwnRun["failure"] => ({ type: "program-failed", error: "not held", isRefusal });
const expiringAt = (at: Micros) => writes(at - 100 * MS, A, 100 * MS);

it.each<[string, TraceEvent[], OwnRun["failure"], boolean]>([
  ["the key expired during the section", expiringAt(LEFT - MS), failure(false), true],
  ["the key lasted until the section ended", expiringAt(LEFT), failure(false), false],
  ["the key was renewed in time", [...expiringAt(LEFT - MS), ...expiringAt(LEFT + MS)], failure(false), false],
  ["the key has no expiry", writes(START, A, null), failure(false), false],
  ["the runtime refused a call", expiringAt(LEFT - MS), failure(true), false],
  ["nothing was thrown", expiringAt(LEFT - MS), undefined, false],
])("whether an expiry explains a lone client's exception if %s", (_, events, thrown, expected) => {
  const run = loneRun(BLANK, [...enters(START, A), ...events, ...LEAVE], { failure: thrown });
  expect(REDIS_KEY_RULES.hasOutlasted?.(BLANK, run)).toBe(expected);
});

it("an expiry does not explain an exception before the section", () => {
  const run = loneRun(BLANK, expiringAt(LEFT), { failure: failure(false) });
  expect(REDIS_KEY_RULES.hasOutlasted?.(BLANK, run)).toBe(false);
});
