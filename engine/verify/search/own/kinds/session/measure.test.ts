import { expect, it } from "vitest";
import { type Micros, MS, SECOND } from "../../../../../base/units.ts";
import type { TraceEvent } from "../../../../../bus/events.ts";
import { tagOfKey } from "../../../../../systems/postgres/advisory-key.ts";
import { A, B, believes, labWith, loneRun, scriptedRegistry, traced } from "../testing.ts";
import { SESSION_RULES } from "./rules.ts";

const BLANK = labWith({ system: "own-postgres", holder: "unknown" });
const FIRST = labWith({ system: "own-postgres", lock: "1" });
const SECOND_KEY = labWith({ system: "own-postgres", lock: "2" });

/** From this time on, the session of A holds these keys. */
function holds(ms: number, keys: string[], span?: Micros): TraceEvent {
  const locks = keys.map((key) => ({ lock: tagOfKey(key), by: "c1/1" }));
  const timeout = span === undefined ? null : { at: ms * MS + span, span };
  const session = { pid: 1, connection: "c1/1", name: "c1/1", holds: locks, waits: null, timeout };
  return traced(ms * MS, "n1", "pg-sessions", { changed: [session], gone: [] });
}

const PRIMARY = traced(0, "n1", "pg-role", { role: "primary", timeline: 1 });
const ENTRY = believes(10 * MS, A);
const LEAVE = believes(500 * MS, A, false);
const found = (keyed: object, ttl?: Micros) => ({ keyed, holder: "key", ttl });
const NO_LOCK = { keyed: BLANK, holder: "none" };
const UNTESTED = { untested: expect.stringContaining("Row locks and lock tables are not supported"), line: 0 };

/** @param delay how long a rival takes to enter beside a paused holder */
function measured(delay: Micros, ...runs: TraceEvent[][]) {
  const registry = scriptedRegistry(([, arrival = 0]) => [ENTRY, believes(arrival + delay, B)]);
  const lone = runs.map((events) => loneRun(BLANK, [PRIMARY, ...events, ENTRY, LEAVE]));
  return SESSION_RULES.lockAmong(registry, BLANK, [FIRST, SECOND_KEY], lone);
}

it.each<[string, TraceEvent[], Micros, object]>([
  ["holds the second key", [holds(5, ["2"]), holds(505, [])], SECOND, found(SECOND_KEY)],
  ["gets it at the instant of its entry", [holds(10, ["2"])], SECOND, found(SECOND_KEY)],
  [
    "holds the first key only before and after its entry",
    [holds(1, ["1"]), holds(10, ["2"]), holds(20, ["1", "2"])],
    SECOND,
    found(SECOND_KEY),
  ],
  ["takes the key for a second time", [holds(1, ["1"]), holds(2, []), holds(5, ["1"])], SECOND, found(FIRST)],
  [
    "sets idle timeouts",
    [holds(5, ["1"], 90 * SECOND), holds(6, ["1"]), holds(7, ["1"], 60 * SECOND)],
    SECOND,
    found(FIRST, 60 * SECOND),
  ],
  ["sets a timeout above a minute", [holds(5, ["1"], 61 * SECOND)], SECOND, found(FIRST)],
  ["gets its key too late", [holds(20, ["2"])], 10 * MS, found(SECOND_KEY)],
  ["takes no lock, and a rival is slow to enter", [], 255 * MS, NO_LOCK],
  ["keeps a rival out by other means", [holds(20, ["2"])], 265 * MS, UNTESTED],
])("the advisory lock that is found if the client %s", (_, events, delay, expected) => {
  expect(measured(delay, events)).toEqual(expected);
});

it("the lock is the key that every client holds in every section", () => {
  const both = holds(5, ["1", "2"]);
  const again = [both, believes(20 * MS, A, false), holds(25, ["2"]), believes(30 * MS, A)];
  expect(measured(SECOND, [both], [holds(5, ["2"])])).toEqual(found(SECOND_KEY));
  expect(measured(SECOND, again)).toEqual(found(SECOND_KEY));
});

it.each([
  [SECOND, true],
  [100 * MS, false],
])("whether a session with an idle timeout of %i µs outlasts work of 500 ms", (timeout, outlasts) => {
  const events = [PRIMARY, holds(1, ["1"]), holds(2, []), holds(5, ["1"], timeout), ENTRY, LEAVE, holds(505, [])];
  expect(SESSION_RULES.renews(FIRST, loneRun(FIRST, events), 500 * MS)).toBe(outlasts);
});
