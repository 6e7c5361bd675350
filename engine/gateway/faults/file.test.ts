import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { SECOND } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import { gatewaySpec } from "../spec.ts";
import { matchesCall } from "../../verify/client-call.ts";
import { callTrigger } from "./call-trigger.ts";
import { FAULTS_MAX, hasNoFaults, readFaults } from "./file.ts";
import { vocabulary } from "./grammar.ts";
import { unreachableFaults } from "./unreachable.ts";

const configOf = (members: number) =>
  gatewaySpec(
    1,
    Array.from({ length: members }, () => 0),
  ).config;
const CONFIG = configOf(3);
const read = (file: string) => readFaults(file, CONFIG).map(({ label: _label, place: _place, ...fault }) => fault);

it("a line parses to a scenario fault", () => {
  expect(read("whenever key 锁 is 1 and n2 is down for 1m30s, pause n1 and a follower for 1.5s")).toEqual([
    {
      trigger: {
        on: "state",
        predicate: {
          is: "all",
          predicates: [
            { is: "key", key: "\xe9\x94\x81", value: "1" },
            { is: "status", process: "n2", status: "down" },
          ],
        },
        heldFor: 90 * SECOND,
        repeats: true,
      },
      action: { do: "each", target: { union: [{ process: "n1" }, "follower"] }, command: { type: "pause" } },
      duration: 1.5 * SECOND,
      waits: true,
    },
  ]);
});

describe("lines as people type them", () => {
  const SAME: Record<string, readonly string[]> = {
    "at 0s, crash the leader": [
      "kill leader",
      "crash leader",
      "Kill the Leader.",
      "at 0, kill -9 the current leader",
      "- stop leader",
    ],
    "at 2s, crash the leader for 5s": [
      "after 2s, kill leader for 5 seconds",
      "after 2s kill leader for 5 sec",
      "AT 2 SECONDS, CRASH THE LEADER FOR 5S",
      "in two seconds kill the leader for 5000ms",
      "at 2s: crash leader for 5s;",
      "at 2s -> crash leader for 5s",
      "at 2s,crash  the\tleader for 5.0s   # why",
      "at\u00a02s，crash the leader for 5 s",
      "1. after 2 secs, then take down the leader for five seconds",
      "kill the leader after 2s for 5s",
      "kill leader for 5s at 2s",
      "crash the leader for 5s, after 2000 milliseconds",
    ],
    "at 60s, cut off n1": [
      "at 1m, partition n1",
      "after a minute isolate N1",
      "at 1 min, disconnect node 1",
      "at 1min cut n1 off",
      "at 1 minute, isolate member n1",
      "at 0m60s, partition node1",
    ],
    "at 90s, heal": [
      "at 1m30s heal the network",
      "at 1 min 30 s, heal all partitions",
      "after 1.5 minutes, heal the partition",
    ],
    "at 0s, cut n1 from n2 and n3": [
      "partition n1 from n2, n3",
      "isolate n1 from n2, and n3",
      "cut n1 off from n2 and n3",
    ],
    "partition the leader from the other members": [
      "partition leader from the rest",
      "isolate the leader from the others",
      "isolate the leader from the rest of the cluster",
    ],
    "every 500ms, pause a follower for 100ms": [
      "each .5s freeze one follower for 100 ms",
      "suspend a follower for 0.1s every 500ms",
    ],
    "at 0s, restart every member": ["reboot all nodes", "restart the cluster", "restart all the members"],
    "at 0s, resume the followers": ["unpause both followers", "resume followers"],
    "at 0s, hand over to n2": ["transfer leadership to n2", "move leader to node 2", "transfer the leadership to n2"],
    "at 0s, slow the line of the holder to 200ms": [
      "delay the holder by 200ms",
      "slow down the lock holder to 200 ms",
      "add 200ms latency to holder",
      "slow the network of the holder to 200ms",
    ],
    "at 0s, slow the disk of n2 to 1s": ["slow disk on n2 to 1 second", "slow down the disk of n2 to a second"],
    "at 0s, lose 10% of messages": [
      "drop 10% of packets",
      "drop 10 percent of the messages",
      "10% packet loss",
      "lose 10 % of all messages",
    ],
    "while a client holds the lock, cut off the holder": [
      "when client holds lock, isolate holder",
      "once someone has the lock partition the holder",
      "when the lock is held: isolate the lock holder",
      "isolate the holder when a client acquires the lock",
      "as soon as a client gets the lock then cut off the holder",
    ],
    "when a client holds /job for 1s, crash n3": [
      "when a client holds the lock /job for 1 second kill n3",
      "if lock '/job' is held for 1s, crash n3",
    ],
    "whenever a client waits for the lock, crash n3": [
      "every time a client is waiting, kill n3",
      "each time someone waits for the lock kill n3",
    ],
    'when key "/a b" exists, crash n3': [
      "when key '/a b' exists, crash n3",
      "when key “/a b” exists, crash n3",
      "when the key ‘/a b’ exists crash n3",
      "When Key `/a b` Exists, Crash N3",
    ],
    'when key "a" is "the", crash n3': ["when key a is the, crash n3", "when key a = the crash n3"],
    "when key k is missing, crash n3": ["when key k does not exist, crash n3", "when key k doesn’t exist kill n3"],
    "when a client calls Range, drop the reply": [
      "when someone calls get, lose the response",
      "drop the reply when any client calls RANGE for the first time",
    ],
    "when alice calls Txn on /jobs/* for the 2nd time, delay the request by 3s": [
      "when client alice calls txn on key '/jobs/*' for the second time: hold the request for 3 seconds",
    ],
    "whenever the holder calls LeaseKeepAlive, pause the caller for 1s": [
      "every time the lock holder calls keepalive, freeze caller for 1s",
    ],
    "kill a waiter": ["crash the waiter", "kill -9 one of the waiters"],
    "expire the lease of the holder": ["expire the holder’s lease", "expire leases of the lock owner"],
    "stop the leader gracefully for 2s": ["shut down the leader for 2s", "gracefully stop leader for 2s"],
    "partition n1 from n2 one way": ["block messages from n1 to n2", "one-way partition from n1 to n2"],
    "partition the other members from n1 one way": ["drop packets from the other members to n1"],
    compact: ["compact the history"],
    "when there is no majority, heal": ["when there is no quorum, heal", "when quorum is lost heal"],
    "when n1 leads and n2 runs, crash n1": ["when n1 is the leader and n2 is up, kill n1"],
  };
  const pairs = Object.entries(SAME).flatMap(([standard, lines]) => lines.map((line) => [line, standard] as const));

  it.each(pairs)("%j means %j", (line, standard) => {
    expect(read(standard)).toHaveLength(1);
    expect(read(line)).toEqual(read(standard));
  });

  it("the standard lines all differ", () => {
    expect(new Set(Object.keys(SAME).map((line) => JSON.stringify(read(line)))).size).toBe(Object.keys(SAME).length);
  });

  it("keys keep their case, and quotes protect commas and #", () => {
    expect(read('when key "A, #b" is It\'s, heal')[0]?.trigger).toMatchObject({
      predicate: { key: "A, #b", value: "It's" },
    });
  });

  it.each(["\n", "\r\n", "\r"])("lines end with %j", (end) => {
    const file = ["\ufeff# comment", "", "at 1s, crash n1", "// another", "2s later, restart n1", ""].join(end);
    expect(readFaults(file, CONFIG).map(({ place }) => place)).toEqual(["line 3", "line 5"]);
    expect([hasNoFaults(file), hasNoFaults(`# comment${end} ${end}`)]).toEqual([false, true]);
  });
});

it.each([
  ["at 1s, crsh the leader", 'Did you mean "at 1s, crash the leader"?'],
  ["at 1s, crash teh leadr", 'Did you mean "at 1s, crash the leader"?'],
  [
    "wen a client hodls the lock, isolate the holder",
    'Did you mean "when a client holds the lock, isolate the holder"?',
  ],
  ["when a client holds the lokc, heal", 'Did you mean "when a client holds the lock, heal"?'],
  ["at 3, heal", 'Did you mean "at 3s, heal"?'],
  ["pause n1 for 5", 'Did you mean "pause n1 for 5s"?'],
  ["after 5 secnds, partiton n1", 'Did you mean "after 5 seconds, partition n1"?'],
  ["after 5secnds, heal", 'Did you mean "after 5 seconds, heal"?'],
  ["\nat 1s, crash n4", "line 2: There is no n4: the members are n1 to n3."],
  ["at 1s, crash everything", 'at "everything": expected a member'],
  ["at 1s", "at its end: expected a fault"],
  ["when pigs fly, heal", 'at "pigs": expected a condition'],
  ["please do something", "expected a trigger"],
  ["crash n1 for ever", "expected a duration"],
  ["crash n1 pause n2", "one fault on each line"],
  ['when key "a exists, heal', "is not closed"],
  ["at 1s, heal for 1s", "A heal has no duration"],
  ["every 0s, heal", "0ms is not between 10ms and"],
  ["delay n1 by 1h", "3600s is not between 1ms and 10s"],
  ["at 1s, lose 101% of messages", "more than 100%"],
  ["1s later, heal", "no fault comes before it"],
  ["crash n1 when there is a leader for 2s", "could belong to the fault or to the condition"],
  ["when alice cals Txn, drop teh reply", 'Did you mean "when alice calls Txn, drop the reply"?'],
  ["when alice calls Tnx, pause the calller", 'Did you mean "when alice calls txn, pause the caller"?'],
  ["every 1s, pause n1 for 2s", "The period is 1000ms, and must be at least the fault's duration of 2000ms."],
  ["stop n1 gracefuly", 'Did you mean "stop n1 gracefully"?'],
  ["when alice calls Frobnicate, heal", 'at "Frobnicate": expected a method'],
  ["when alice calls Txn", "at its end: expected a fault"],
  ["when alice calls Txn for the 0th time, heal", "counted from the 1st"],
  ["when alice calls Txn for 2s, heal", 'expected a count such as "the 2nd time"'],
  ["whenever alice calls Txn for the 2nd time, heal", 'Use "when" for one of them'],
  ["pause the caller", "does not say which caller"],
  ["partition n1 from the caller", "does not say which caller"],
  ["at 1s, crash n1\n1s later, kill the caller", 'line 2: "1s later, kill the caller" does not say which caller'],
  ["when a client holds the lock, drop the reply", "does not say which reply"],
  ["when a client calls Put, heal\n1s later, delay the request by 1s", "does not say which request"],
  ["when a client calls Put, drop the reply for 1s", "A dropped reply has no duration"],
  ["when a client calls Put, duplicate the reply", "The faults on one call are"],
  ["drop the next reply", "The faults on one call are"],
  ["kill the holder for 5s", "cannot start a killed client again"],
  ["restart the holder", "cannot start a client"],
  ["stop the holder", 'Write "pause CLIENT" or "kill CLIENT"'],
  ["expire the lease", 'Write "expire the lease of CLIENT"'],
  ["expire the lease of n1", 'at "n1": expected a client'],
  ["compact for 1s", "A compaction has no duration"],
  ["defragment n1", "not supported"],
  ["explore", "not supported"],
])("%j is rejected with %j", (file, message) => expect(() => read(file)).toThrow(message));

it.each([
  "at 1s, isolate client NAME for 2s",
  "partition client NAME from n1",
  "delay client NAME by 1s",
  "isolate client NAME and client B",
  "when a client holds lock NAME for 1s, crash n1",
  "when a client waits for lock NAME, crash n1",
])("a name that looks like an article stays a name: %s", (line) => {
  const parsed = (name: string) => JSON.stringify(readFaults(line.replace("NAME", name), CONFIG));
  for (const name of ["A", "an"]) expect(parsed(name)).toBe(parsed("zed").replaceAll("zed", name));
});

describe("a call trigger", () => {
  const matches = (trigger: string, client: string, key: string | null): boolean => {
    const parsed = read(`${trigger}, drop the reply`)[0]?.trigger;
    const call = { process: "p1" as ProcessId, instance: 1, connection: 1, call: 1, lock: null };
    return parsed?.on === "call" && matchesCall(parsed.call, { ...call, client, method: "Put", key });
  };
  const TEXTS = [
    "a",
    "the",
    "client",
    "holder",
    "node 2",
    "#1",
    "x.",
    "a,b",
    "it's",
    `'" \``,
    "“q”",
    "锁\u200b",
    "for",
  ];

  it.each(TEXTS)("that callTrigger wrote for %j selects that client and key only", (text) => {
    const trigger = callTrigger({ client: text, method: "Put", key: text, nth: 2 });
    expect([matches(trigger, text, text), matches(trigger, "z", text), matches(trigger, text, "z")]).toEqual([
      true,
      false,
      false,
    ]);
  });

  it.each([1, 2, 3, 11, 22, 113, 100_000])("keeps the count %i", (nth) => {
    expect(read(`${callTrigger({ client: "alice", method: "Txn", nth })}, heal`)[0]?.trigger).toEqual({
      on: "call",
      call: { client: "alice", method: "Txn" },
      nth,
    });
  });

  it.each([
    ["/a/*", "/a/", true],
    ["/a/*/c*e", "/a/b/b/cde", true],
    ["/a", "/ab", false],
    ["ab*ba", "aba", false],
    ["*", null, false],
  ])("on %s, for the key %s: %s", (pattern, key, isMatch) => {
    expect(matches(`when a client calls Put on ${pattern}`, "alice", key)).toBe(isMatch);
  });
});

it("a long list that fails at its end is refused without trying every split", () => {
  expect(() => read(`partition ${"a follower, and ".repeat(50)}nothing`)).toThrow('at "nothing"');
  expect(() => read(`when ${"a client holds the lock and ".repeat(30)}nothing, heal`)).toThrow('at "nothing"');
});

describe("faults that can never trigger", () => {
  const problems = (file: string, members = 3) => unreachableFaults(readFaults(file, configOf(members)), members);

  it.each([
    ["resume n1", "no other fault pauses"],
    ["pause n2\nresume n1", "line 2: "],
    ["heal", "no other fault partitions"],
    ["when n1 is down, crash n1", "no other fault crashes n1"],
    ["crash n1\nwhen n1 is paused, crash n2", "no other fault pauses n1"],
    ["when there is no quorum, crash n1", "quorum"],
    ["when key a exists and key a is missing, crash n1", "contradict"],
    ["when key a is 1 and key a is 2, crash n1", "contradict"],
    ["when n1 leads and n2 leads, crash n1", "contradict"],
    ["when n1 leads and there is no leader, crash n1", "contradict"],
    ["when a client holds /a and nobody holds the lock, crash n1", "contradict"],
    ["crash every member\nwhen n1 is down and n2 is down and there is a leader, crash n3", "contradict"],
    ["when there is no leader, crash the leader", "needs a leader"],
    ["when nobody holds the lock, isolate the holder", "no holder"],
    ["transfer leadership to the leader", "already leads"],
    ["partition n1 from n1", "to itself"],
    ["partition the holder from every client", "no links"],
    ["pause n1\nresume the holder", "no other fault pauses that client"],
    ["when a client calls LeaseGrant on /a, crash n1", "has no key"],
    ["kill the holder\nwhen there is no quorum, crash n1", "quorum"],
    ["when there is no leader, expire the lease of the holder", "needs a leader"],
  ])("%j", (file, reason) => expect(problems(file)).toEqual([expect.stringContaining(reason)]));

  it.each(["crash a follower", "partition n1 from the followers", "transfer leadership to n1", "drop 5% of messages"])(
    "%j in a cluster of one",
    (file) => expect([problems(file, 1).length, problems(file, 3).length]).toEqual([1, 0]),
  );

  it("include those that depend on such a fault", () => expect(problems("heal\n1s later, crash n1")).toHaveLength(2));

  it.each([
    "when n1 is down, restart n1\ncrash a follower",
    "pause the leader\n1s later, resume the leader",
    "isolate the holder\n1s later, heal",
    "pause the holder\nwhen nobody holds the lock, resume the holder",
    "when a client calls Put, pause the caller\n1s later, compact\n1s later, resume the caller",
    "stop n1 gracefully\nwhen n1 is down, restart n1",
    "when key a exists and key a is 1 and key b is 2, restart the leader",
    "crash the followers\nwhen there is no quorum, restart every member",
  ])("exclude %j", (file) => expect(problems(file)).toEqual([]));
});

it("every standard form is in the docs", () => {
  const docs = readFileSync(new URL("../../../docs/reference/faults.md", import.meta.url), "utf8");
  expect(
    Object.values(vocabulary(CONFIG))
      .flat()
      .filter((form) => !docs.includes(`\`${form}\``)),
  ).toEqual([]);
});

it("too many faults are refused before any is parsed, and comments do not count", () => {
  expect(() => readFaults("nonsense\n".repeat(FAULTS_MAX + 1), CONFIG)).toThrow(
    "line 50001: a run can have at most 50000 faults",
  );
  expect(readFaults(`${"# a comment\n\n".repeat(FAULTS_MAX)}at 1s, crash n1`, CONFIG)).toHaveLength(1);
});
