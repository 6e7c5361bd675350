import { describe, expect, it } from "vitest";
import { MS, type ProcessId, type RequestStep } from "../../../../engine/index.ts";
import { insideModel, isSettled, type MemberFacts, type PartModel } from "./model.ts";

const NOW = 100 * MS;
const logOf = (firstIndex: number, ...labels: string[]) => ({
  firstIndex,
  cells: labels.map((label) => ({ term: 1, kind: "write" as const, label })),
});
const passed = (stage: RequestStep["stage"], agoMs = 0) => ({ steps: [{ stage, at: NOW - agoMs * MS }] });
const key = (id: string, revision: number) => ({ id, value: "v", createRevision: 2, revision, version: 3 });

/** An idle member, whose four entries are durable and committed. */
const IDLE: MemberFacts = {
  id: "n2" as ProcessId,
  liveness: "running",
  at: NOW,
  log: logOf(1, "", "put a=1", "put b=2", "del a"),
  commit: 4,
  durable: 4,
  isStarting: false,
  waiting: 0,
  steps: [],
  revision: 4,
  keys: [],
};

const partsOf = (given: Partial<MemberFacts>) => insideModel({ ...IDLE, ...given }, "en").parts;

function textOf(name: PartModel["name"], given: Partial<MemberFacts>): string {
  const { entries, lines } = partsOf(given).find((part) => part.name === name)!;
  return [...entries.map((entry) => (isSettled(entry) ? entry.text : `(${entry.text})`)), ...lines].join(" | ");
}

it("lists the parts in the order in which a write passes them", () => {
  const { label, parts } = insideModel(IDLE, "en");
  expect(label).toBe("Inside n2");
  expect(parts.map(({ arrow, title, place }) => [arrow, title, place])).toEqual([
    [null, "API server", "gRPC"],
    ["↓ propose", "Raft", "in memory"],
    ["↓ append, fsync", "WAL", "on disk"],
    ["apply, once committed ↓", "MVCC store", "on disk*"],
  ]);
});

it.each<[PartModel["name"], Partial<MemberFacts>, string]>([
  ["api", {}, "idle"],
  ["api", { isStarting: true, ...passed("refused") }, "starting"],
  ["api", passed("answered"), "has answered"],
  ["api", passed("refused"), "has answered"],
  ["api", passed("answered", 20), "idle"],
  ["api", { waiting: 1, ...passed("answered") }, "a client is waiting"],
  ["api", { waiting: 2 }, "2 requests are waiting"],
  ["raft", {}, "2 | 3 | 4 del"],
  ["raft", { commit: 2 }, "2 | (3) | (4 del)"],
  ["raft", { log: logOf(1, "") }, "1"],
  ["raft", { log: logOf(8, "put a=1", "put b=2"), commit: 8 }, "8 | (9 put)"],
  ["raft", { log: logOf(8) }, "snapshot up to 7"],
  ["raft", { log: logOf(1) }, "empty"],
  ["wal", {}, "2 | 3 | 4 ✓ durable"],
  ["wal", { durable: 3 }, "2 | 3 | (4 fsync…)"],
  ["store", {}, "revision 4 | no keys"],
  ["store", { keys: null }, "revision 4"],
  ["store", { keys: [key("a", 2), key("b", 4), key("c", 1)] }, "rev 4: b = v | create 2, mod 4, version 3"],
  ["store", { keys: [key("a", 2), key("b", 3), key("c", 1)] }, "revision 4 | rev 3: b = v"],
])("the part %s, with %j, says %s", (name, given, expected) => expect(textOf(name, given)).toBe(expected));

it("describes each entry in full", () => {
  const [, raft, wal] = partsOf({ log: logOf(1, "", "put a=1"), commit: 1, durable: 1 });
  expect([raft, wal].map((part) => part?.entries.map(({ description }) => description))).toEqual([
    ["1 no-op: committed", "2 put a=1: not known to be committed"],
    ["1 no-op: durable", "2 put a=1: waiting for fsync"],
  ]);
});

it.each<[string, Partial<MemberFacts>, string]>([
  ["nothing happens", {}, ""],
  ["a request arrives", passed("received", 19), "api"],
  ["a request arrived a while ago", passed("received", 20), ""],
  ["it answers", { steps: [...passed("received", 50).steps, ...passed("answered").steps] }, "api"],
  ["it forwards a request", passed("forwarded"), "raft"],
  ["an entry waits for its fsync", { commit: 3, durable: 3 }, "wal"],
  ["a durable entry waits for a quorum", { commit: 3 }, "raft"],
  ["it applies an entry", passed("applied"), "store"],
  ["it applies a put", { ...passed("applied"), keys: [key("a", 4)] }, "store"],
  ["it is paused during an fsync", { liveness: "paused", durable: 3 }, ""],
])("outlines the part that works when %s", (_, given, expected) => {
  const active = partsOf(given).filter(({ isActive }) => isActive);
  expect(active.map(({ name }) => name).join(" ")).toBe(expected);
});

describe("a crash", () => {
  it.each<[Partial<MemberFacts>, string[]]>([
    [{ liveness: "crashed" }, ["stopped", "lost in the crash", "closed until restart"]],
    [{ liveness: "paused" }, []],
  ])("stops every part but the WAL, and a pause stops none (%j)", (given, expected) => {
    expect(partsOf(given).flatMap(({ isStopped, lines }) => (isStopped ? lines : []))).toEqual(expected);
  });

  it("keeps only the entries that were fsynced", () => {
    expect(textOf("wal", { liveness: "crashed", durable: 2 })).toBe("1 | 2 ✓ durable");
  });

  it.each<[Partial<MemberFacts>, string]>([
    [{ isStarting: true }, "↑ read at restart"],
    [{ isStarting: true, durable: 3 }, "↓ append, fsync"],
    [{ isStarting: true, liveness: "crashed" }, "↓ append, fsync"],
  ])("turns the WAL's arrow from the restart until the next append (%j)", (given, arrow) => {
    expect(partsOf(given)[2]?.arrow).toBe(arrow);
  });
});
