import { describe, expect, it } from "vitest";
import { SECOND } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { CreateMode, ZkCall } from "./api.ts";
import { type ReceivedNotice, type ZkClientScript, ZkEnsembleFixture } from "./testing.ts";

const ALL = ["n1", "n2", "n3"];
const process = (name: string): ProcessId => name as ProcessId;
const create = (path: string, mode: CreateMode = "PERSISTENT"): ZkCall => ({ call: "create", path, data: "", mode });
const watch = (path: string): ZkCall => ({ call: "exists", path, watch: true });

function replies(notices: readonly ReceivedNotice[]): readonly unknown[] {
  return notices.flatMap(({ notice }) =>
    notice.type !== "reply"
      ? []
      : [notice.answer.err === "OK" ? (notice.answer.result.path ?? "OK") : notice.answer.err],
  );
}

function noticeTimes(notices: readonly ReceivedNotice[], what: string): readonly number[] {
  return notices
    .filter(
      ({ notice }) =>
        (notice.type === "event" ? notice.event.type : notice.type === "state" ? notice.state : "") === what,
    )
    .map(({ at }) => at / SECOND);
}

/** A makes the node that B watches. */
function holderAndWaiter(
  waiter: Partial<ZkClientScript> = {},
  holder: Partial<ZkClientScript> = {},
): ZkEnsembleFixture {
  return new ZkEnsembleFixture(3, [
    { name: "A", servers: ALL, calls: [[4 * SECOND, create("/a", "EPHEMERAL")]], ...holder },
    { name: "B", servers: ALL, calls: [[5 * SECOND, watch("/a")]], ...waiter },
  ]);
}

describe("a session", () => {
  it("whose client was killed expires at the first tick after its timeout, whichever server it was connected to", () => {
    for (const member of ALL) {
      const stage = holderAndWaiter({}, { servers: [member] }).until(13 * SECOND);
      stage.command({ type: "crash", process: process("A") });
      stage.until(60 * SECOND);
      const [gone] = noticeTimes(stage.heard("B"), "NodeDeleted");
      // The last thing heard of A is a ping of at most 10 s before.
      expect(gone).toBeGreaterThan(13 + 20);
      expect(gone).toBeLessThan(13 + 30 + 2 + 0.1);
      expect(stage.of("session-expired")).toHaveLength(3);
    }
  });

  it("stays alive while its client pings, even when a tenth of the messages between members are lost", () => {
    const scripts = ALL.map(
      (server): ZkClientScript => ({ name: `c${server}`, servers: [server], timeout: 4 * SECOND, calls: [] }),
    );
    const stage = new ZkEnsembleFixture(3, scripts, 100_000).until(120 * SECOND);
    expect(stage.of("session-opened").length).toBeGreaterThan(0);
    expect(stage.of("session-ran-out")).toEqual([]);
  });

  it("is abandoned and replaced by a library that enforces the timeout itself while disconnected", () => {
    const early = { servers: ["n1"], timeout: 10 * SECOND, givesUp: true };
    const stage = holderAndWaiter({ servers: ["n3"] }, early).until(6 * SECOND);
    stage.command({ type: "crash", process: process("n1") });
    stage.until(20 * SECOND);
    stage.command({ type: "restart", process: process("n1") });
    stage.until(22 * SECOND);
    const [lost] = noticeTimes(stage.heard("A"), "Lost");
    expect(lost).toBeGreaterThanOrEqual(16);
    expect(lost).toBeLessThan(16.2);
    const sessions = stage.of("zk-connected").map(({ event }) => (event as { readonly session: string }).session);
    expect(new Set(sessions).size).toBe(3); // two of A's, and B's
    expect(noticeTimes(stage.heard("A"), "Expired")).toEqual([]);
  });

  it("survives a leader change: timeouts are reset, clients reconnect, and nodes remain", () => {
    const stage = holderAndWaiter().until(9 * SECOND);
    stage.command({ type: "crash", process: stage.leader() });
    stage.until(60 * SECOND);
    expect(noticeTimes(stage.heard("A"), "Disconnected").length).toBeGreaterThan(0);
    expect(noticeTimes(stage.heard("A"), "SyncConnected")).toHaveLength(2);
    expect(noticeTimes(stage.heard("B"), "NodeDeleted")).toEqual([]);
    expect(stage.of("session-expired")).toEqual([]);
  });

  it("survives a former leader that resumes from a pause and finds it overdue", () => {
    const old = holderAndWaiter()
      .until(9 * SECOND)
      .leader();
    const servers = ALL.filter((id) => id !== old);
    // B's pings wait for the paused leader, and make it look at its timers before it hears of its successor.
    const stage = holderAndWaiter({ servers: [old] }, { servers }).until(9 * SECOND);
    stage.command({ type: "pause", process: old });
    stage.until(60 * SECOND);
    stage.command({ type: "resume", process: old });
    stage.until(70 * SECOND);
    expect(stage.of("session-ran-out").map((event) => event.process)).toContain(old);
    expect(stage.of("znode-deleted")).toEqual([]);
  });

  it("whose client is partitioned with the old leader expires on the other side, and the client learns that after healing", () => {
    const stage = holderAndWaiter().until(8 * SECOND);
    const old = stage.leader();
    const others = ALL.filter((id) => id !== old).map(process);
    // A's place in the queue of servers is drawn, so it is A with the old leader that are cut off, whoever it talks to.
    stage.command({
      type: "partition",
      groups: [
        [process("A"), old],
        [...others, process("B")],
      ],
    });
    stage.until(60 * SECOND);
    expect(noticeTimes(stage.heard("B"), "NodeDeleted")).toHaveLength(1);
    expect(noticeTimes(stage.heard("A"), "Disconnected")).toHaveLength(1);
    expect(noticeTimes(stage.heard("A"), "Expired")).toEqual([]);
    stage.command({ type: "heal" });
    stage.until(120 * SECOND);
    expect(noticeTimes(stage.heard("A"), "Expired")).toHaveLength(1);
  });
});

describe("a watch", () => {
  const later = (script: Partial<ZkClientScript>): ZkEnsembleFixture => {
    const stage = new ZkEnsembleFixture(3, [
      {
        name: "A",
        servers: ALL,
        calls: [
          [4 * SECOND, create("/a")],
          [20 * SECOND, { call: "delete", path: "/a", version: -1 }],
        ],
      },
      { name: "B", servers: ALL, calls: [[5 * SECOND, watch("/a")]], ...script },
    ]).until(9 * SECOND);
    stage.command({ type: "crash", process: stage.leader() });
    return stage.until(60 * SECOND);
  };

  it("is re-registered on the new connection and fires", () => {
    expect(noticeTimes(later({}).heard("B"), "NodeDeleted")).toHaveLength(1);
  });

  it("that the library does not re-register never fires, so a waiter blocks forever", () => {
    expect(noticeTimes(later({ watchesAgain: false }).heard("B"), "NodeDeleted")).toEqual([]);
  });
});

describe("requests", () => {
  const many = Array.from({ length: 60 }, (): readonly [number, ZkCall] => [
    6 * SECOND,
    create("/q/n", "PERSISTENT_SEQUENTIAL"),
  ]);
  const script: ZkClientScript = { name: "A", servers: ALL, calls: [[5 * SECOND, create("/q")], ...many] };
  const names = Array.from({ length: 60 }, (_, n) => `/q/n${String(n).padStart(10, "0")}`);

  it("from one client execute once and in order, despite lost, duplicated and reordered messages between members", () => {
    const stage = new ZkEnsembleFixture(3, [script], 100_000).until(60 * SECOND);
    const done = replies(stage.heard("A")).filter((reply) => reply !== "ConnectionLoss");
    expect(done).toEqual(["/q", ...names].slice(0, done.length));
    expect(done.length).toBeGreaterThan(30);
    const zxids = stage.of("znode-created").map(({ event }) => (event as { zxid: number }).zxid);
    for (const zxid of zxids) expect(zxids.filter((other) => other === zxid).length).toBeLessThanOrEqual(3);
  });

  it("resume from a checkpoint as in an uninterrupted run", () => {
    const straight = new ZkEnsembleFixture(
      3,
      [script, { ...script, name: "B", calls: [[7 * SECOND, watch("/q")]] }],
      20_000,
    );
    const broken = new ZkEnsembleFixture(
      3,
      [script, { ...script, name: "B", calls: [[7 * SECOND, watch("/q")]] }],
      20_000,
    );
    straight.until(30 * SECOND);
    for (const at of [1, 4, 6.003, 6.02, 7.001, 9]) {
      broken.until(at * SECOND);
      broken.goOnFromCheckpoint();
    }
    broken.until(30 * SECOND);
    expect(broken.events.length).toBe(straight.events.length);
    expect(JSON.stringify(broken.events)).toBe(JSON.stringify(straight.events));
  });

  it("a read after sync sees another client's earlier write, on any member", () => {
    const stage = new ZkEnsembleFixture(3, [
      { name: "A", servers: ["n1"], calls: [[5 * SECOND, create("/s")]] },
      {
        name: "B",
        servers: ["n2"],
        calls: [
          [5.1 * SECOND, { call: "sync", path: "/s" }],
          [5.1 * SECOND, watch("/s")],
        ],
      },
    ]).until(8 * SECOND);
    expect(replies(stage.heard("B"))).toEqual(["/s", "OK"]);
  });
});
