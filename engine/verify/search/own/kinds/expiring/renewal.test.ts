import { expect, it } from "vitest";
import { MS, SECOND } from "../../../../../base/units.ts";
import { RESOURCE } from "../../../../../labs/config.ts";
import type { TraceEvent } from "../../../../../bus/events.ts";
import { sha1Hex } from "../../../../../systems/redis/core/script-engine.ts";
import { A, believes, commandRan, frame, keySet, labWith, loneRun, traced } from "../testing.ts";
import { ETCD_KEY_RULES, REDIS_KEY_RULES } from "./rules.ts";

const WORK = 4 * SECOND;
const ENTRY = believes(10 * MS, A);
const SET_NX = ["SET", "lock", "a", "NX", "PX", "1000"];
const PEXPIRE = ["PEXPIRE", "lock", "1000"];
const command = (ms: number, args: string[], given = {}) => frame(ms * MS, A, { args }, given);

function renews(acquisition: string[], events: TraceEvent[]): boolean {
  const lab = labWith();
  const taken = [
    command(0, ["DEL", "lock"]),
    command(5, acquisition),
    keySet(5 * MS, "a", SECOND),
    commandRan(5 * MS, A),
  ];
  return REDIS_KEY_RULES.renews(lab, loneRun(lab, [...taken, ENTRY, ...events]), WORK);
}

it.each<[string, TraceEvent[], boolean]>([
  ["sends nothing", [], false],
  ["gets a new expiry", [keySet(500 * MS, "a", SECOND)], true],
  ["asks for one after the key has expired", [command(2000, PEXPIRE)], true],
  ["asks within 50 ms of its entry", [command(60, PEXPIRE)], false],
  ["asks just after that", [command(61, PEXPIRE)], true],
  ["asks as the work ends", [command(4010, PEXPIRE)], false],
  ["asks just before that", [command(4009, PEXPIRE)], true],
  ["asks after it has left", [believes(400 * MS, A, false), command(500, PEXPIRE)], false],
  [
    "asks in the first of two sections",
    [command(300, PEXPIRE), believes(400 * MS, A, false), believes(500 * MS, A)],
    true,
  ],
  ["extends another key", [command(500, ["PEXPIRE", "job", "1000"])], false],
  ["polls the key", ["GET", "exists", "TTL", "PTTL", "WATCH"].map((name) => command(500, [name, "lock"])), false],
  ["sends GETEX", [command(500, ["GETEX", "lock", "PX", "1000"])], true],
  ["tries to take the lock again", [command(500, ["set", "lock", "b", "nx"])], false],
  ["sets the key without NX", [command(500, ["SET", "lock", "a", "XX", "PX", "1000"])], true],
  [
    "sends no command to a server",
    [
      command(500, PEXPIRE, { to: RESOURCE }),
      command(500, [], { part: "ack" }),
      frame(500 * MS, A, {}),
      traced(500 * MS, A, "sent", { to: "n1", segment: null }),
    ],
    false,
  ],
])("whether a holder on Redis renews if it %s", (_, events, expected) => {
  expect(renews(SET_NX, events)).toBe(expected);
});

it.each<[string[], boolean]>([
  [["EVAL", "acquire", "1", "lock"], false],
  [["EVALSHA", sha1Hex("acquire").toUpperCase(), "1", "lock"], false],
  [["EVAL", "extend", "1", "lock"], true],
  [["EVALSHA", sha1Hex("extend"), "1", "lock"], true],
])("whether %j renews a lock that a script took", (args, expected) => {
  expect(renews(["EVAL", "acquire", "1", "lock"], [command(500, args)])).toBe(expected);
});

it("a request on a key that the oracle never granted counts as a renewal", () => {
  const lab = labWith({ holder: "unknown" });
  expect(REDIS_KEY_RULES.renews(lab, loneRun(lab, [ENTRY, command(500, PEXPIRE)]), WORK)).toBe(true);
});

it.each<[string, object, boolean]>([
  ["keeps one of its leases alive", { type: "send", body: { ID: "7" } }, true],
  ["keeps an unknown lease alive", { type: "send", body: { ID: "77" } }, false],
  ["asks for its lease's remaining time", { method: "Lease/LeaseTimeToLive", body: { ID: "7" } }, false],
])("whether a holder on etcd renews if it %s", (_, data, expected) => {
  const lab = labWith({ system: "own-etcd", holder: "unknown" });
  const leases = ["7", "8"].map((lease) => traced(5 * MS, "n1", "etcd-lease-counted", { lease, ttl: 1 }));
  expect(ETCD_KEY_RULES.renews(lab, loneRun(lab, [...leases, ENTRY, frame(500 * MS, A, data)]), WORK)).toBe(expected);
});
