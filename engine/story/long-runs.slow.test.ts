/** Facts stay true in runs that exceed the limits of the view. */
import { describe, expect, it } from "vitest";
import { C1, cluster, N1, write } from "../run/cases/case.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { CONSOLE_LINES_SHOWN, KEYS_SHOWN, REQUESTS_SHOWN, VALUE_SHOWN } from "../systems/etcd/view.ts";
import { LOG_WINDOW } from "../trace/view.ts";
import { stepsOf } from "./cases.ts";
import { type Fact, firstAt, holdsAt } from "./facts.ts";
import { recordReplay } from "./record-replay.ts";
import { unrecordedIn } from "../../e2e/fixtures/unrecorded.ts";
import type { Replay } from "./replay.ts";
import { ETCD, etcdctl } from "./scripts/etcd/parts.ts";

const range = (length: number): number[] => Array.from({ length }, (_, i) => i);
const falseAtEnd = (facts: readonly Fact[], replay: Replay): Fact[] =>
  facts.filter((fact) => !holdsAt(fact, replay, replay.endsAt));

it("a long log keeps its first entries, and a queue of 50 writes keeps its outcomes", () => {
  const count = 2 * LOG_WINDOW + 10;
  const replay = recordReplay(ALL_SYSTEMS, {
    spec: cluster(1, { members: 1, snapshotEntries: 10 * count }),
    startsAt: 0,
    steps: stepsOf(range(count).map((i) => write(400 + 2_000 * Math.floor(i / 50), `v${i}`, N1, C1))),
    endsAt: 45,
  });
  const facts = ["v0", `v${count - 1}`].flatMap((entry): Fact[] => [
    { is: "copies", entry, count: 1 },
    { is: "committed", who: N1, entry },
    { is: "acknowledged", who: N1, entry, count: 1 },
    { is: "call", does: "write", value: entry, outcome: "done" },
  ]);
  expect(falseAtEnd(facts, replay)).toEqual([]);
  expect(unrecordedIn({ is: "sent", kind: "heartbeat-ok" }, replay)).toHaveLength(1);
});

describe("an etcd store", () => {
  const keys = range(KEYS_SHOWN + 10).map((i) => `k/${String(i).padStart(3, "0")}`);
  const txn = (ms: number, some: readonly string[]) =>
    etcdctl(ms, `txn <<'EOF'\n\n${some.map((key) => `put ${key} v`).join("\n")}\n\n\nEOF`);
  const filled = range(3).map((i) => txn(100 + 100 * i, keys.slice(110 * i, 110 * (i + 1))));
  const replayOf = (...commands: ReturnType<typeof etcdctl>[]): Replay =>
    recordReplay(ALL_SYSTEMS, { ...ETCD, steps: stepsOf(commands), endsAt: (commands.at(-1)?.at ?? 0) / 1e6 + 0.5 });

  it("has every key of a large delete, and every line of a long listing", () => {
    const replay = replayOf(...filled, etcdctl(500, "get k/ --prefix"), etcdctl(700, "del k/ --prefix"));
    expect(2 * keys.length).toBeGreaterThan(CONSOLE_LINES_SHOWN);
    expect(firstAt({ is: "printed", lines: keys.flatMap((key) => [key, "v"]) }, replay, 0)).not.toBeNull();
    const deleted = keys.map((key): Fact => ({ is: "key", key, value: null, revision: 5 }));
    expect(falseAtEnd(deleted, replay)).toEqual([]);
  });

  it("has every event of a large watch response", () => {
    const replay = replayOf(...filled, etcdctl(500, "watch k/ --prefix --rev=1"));
    const revisions = keys.map((_, i) => 2 + Math.floor(i / 110));
    expect(falseAtEnd([{ is: "watched", revisions }], replay)).toEqual([]);
  });

  it("has long keys, values and lines in full, and shortens the value for the stage", () => {
    const [key, value] = ["k".repeat(250), `${"v".repeat(2_500)}!`];
    const replay = replayOf(etcdctl(100, `put ${key} ${value}`), etcdctl(300, `get ${key} --hex`));
    expect(
      falseAtEnd(
        [
          { is: "key", key, value },
          { is: "printed", lines: ["\\x76\\x21"] },
        ],
        replay,
      ),
    ).toEqual([]);
    expect(replay.store?.changes[0]?.value).toHaveLength(VALUE_SHOWN);
  });

  it("does not mistake a later request for the first", () => {
    const reads = range(REQUESTS_SHOWN).map((i) => etcdctl(300, `get b${i} --consistency=s`));
    const replay = replayOf(etcdctl(100, "get a"), etcdctl(200, "put a 1"), ...reads, etcdctl(3_300, "get a"));
    const facts: Fact[] = [
      { is: "printed", lines: ["a", "1"] },
      { is: "reached", stage: "answered", count: 1 },
      { is: "reached", stage: "committed", count: 0 },
    ];
    expect(falseAtEnd(facts, replay)).toEqual([]);
  });
});
