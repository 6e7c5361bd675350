import { describe, expect, it } from "vitest";
import { WatchCreateRequest, type WatchResponse } from "../api/messages.ts";
import { create } from "../api/proto.ts";
import { type EtcdRelease, NEWEST, rulesOf } from "../releases.ts";
import { EtcdStateFixture, op, RULES, txnOf } from "../testing.ts";
import { Watchable, type WatchDelivery } from "./watchable.ts";

/** A store with one stream of watches on it. */
class Watching {
  readonly bench: EtcdStateFixture;
  readonly watchable: Watchable;
  readonly deliveries: WatchDelivery[] = [];

  constructor(release: EtcdRelease = NEWEST) {
    this.bench = new EtcdStateFixture({ release });
    this.watchable = new Watchable(this.bench.state.mvcc, rulesOf(release));
    this.watchable.openStream("s");
  }

  watch(key: string, given: Partial<WatchCreateRequest> = {}, stream = "s"): WatchResponse {
    return this.watchable.create(stream, create(WatchCreateRequest, { key, ...given }));
  }

  apply(request: Parameters<EtcdStateFixture["apply"]>[0]): void {
    this.deliveries.push(...this.watchable.notify(this.bench.apply(request).changes));
  }

  put(key: string, value = ""): void {
    this.apply({ put: { key, value, lease: "0" as never, prevKv: false, ignoreValue: false, ignoreLease: false } });
  }

  del(key: string, rangeEnd = ""): void {
    this.apply({ deleteRange: { key, rangeEnd, prevKv: false } });
  }

  sync(): void {
    this.deliveries.push(...this.watchable.sync());
  }

  /** What was told since the last time: watch, revision of the answer, events as `+key@revision` and `-key@revision`. */
  heard(): readonly string[] {
    return this.deliveries.splice(0).map(({ response: { watchId, header, events, canceled, compactRevision } }) => {
      if (canceled) return `${watchId} canceled, compacted at ${compactRevision}, @${header?.revision}`;
      const shown = events.map(({ type, kv }) => `${type === "PUT" ? "+" : "-"}${kv?.key}@${kv?.modRevision}`);
      return `${watchId} @${header?.revision}: ${shown.join(" ")}`;
    });
  }
}

describe("watch events", () => {
  it("a watch from the current revision receives every transaction after its creation revision", () => {
    const w = new Watching();
    w.put("a", "1");
    expect(w.watch("a")).toMatchObject({ created: true, watchId: 0, header: { revision: 2 } });
    w.put("a", "2");
    w.put("b", "1");
    w.del("a");
    expect(w.heard()).toEqual(["0 @3: +a@3", "0 @5: -a@5"]);
  });

  it("a delete has the key and the revision, nothing else", () => {
    const w = new Watching();
    w.put("a", "1");
    w.watch("a");
    w.del("a");
    expect(w.deliveries[0]?.response.events[0]?.kv).toEqual({
      key: "a",
      createRevision: 0,
      modRevision: 3,
      version: 0,
      value: "",
      lease: "0",
    });
  });

  it("all matching changes of one transaction arrive together, in order", () => {
    const w = new Watching();
    w.watch("a", { rangeEnd: "c" });
    w.apply({ txn: txnOf({ success: [op.put("b"), op.put("x"), op.put("a")] }) });
    expect(w.heard()).toEqual(["0 @2: +b@2 +a@2"]);
  });

  it("a watch can cover a key, a range, a prefix or all keys from one onwards; an empty key is the smallest key", () => {
    const w = new Watching();
    w.watch("b");
    w.watch("a", { rangeEnd: "b" });
    w.watch("b", { rangeEnd: "\0" });
    w.watch("", { rangeEnd: "\0" });
    for (const key of ["a", "b", "ba"]) w.put(key);
    expect(w.heard()).toEqual([
      "1 @2: +a@2",
      "3 @2: +a@2",
      "0 @3: +b@3",
      "2 @3: +b@3",
      "3 @3: +b@3",
      "2 @4: +ba@4",
      "3 @4: +ba@4",
    ]);
  });

  it("filters omit puts or deletes, empty responses are not sent, and unknown filters are ignored", () => {
    const w = new Watching();
    w.watch("a", { filters: ["NOPUT"] });
    w.watch("a", { filters: ["NODELETE"] });
    w.watch("a", { filters: ["UNRECOGNIZED"] });
    w.put("a");
    w.del("a");
    expect(w.heard()).toEqual(["1 @2: +a@2", "2 @2: +a@2", "0 @3: -a@3", "2 @3: -a@3"]);
  });

  it("prev_kv is the previous value, and is absent for a new key or a compacted value", () => {
    const w = new Watching();
    w.put("a", "1");
    w.put("a", "2");
    w.put("a", "3");
    w.watch("a", { startRevision: 2, prevKv: true });
    w.bench.compact(3);
    w.sync();
    w.heard();
    w.watch("a", { startRevision: 3, prevKv: true });
    w.sync();
    const events = w.deliveries.flatMap(({ response }) => response.events);
    expect(events.map(({ kv, prevKv }) => [kv?.value, prevKv?.value])).toEqual([
      ["2", undefined],
      ["3", "2"],
    ]);
  });
});

describe("starting in the past or in the future", () => {
  it("a watch from a past revision receives its history in one response at the current revision, then new events", () => {
    const w = new Watching();
    for (const value of ["1", "2", "3"]) w.put("a", value);
    w.watch("a", { startRevision: 3 });
    w.put("a", "4");
    expect(w.heard()).toEqual([]);
    expect(w.watchable.lags).toBe(true);
    w.sync();
    w.put("a", "5");
    expect(w.heard()).toEqual(["0 @5: +a@3 +a@4 +a@5", "0 @6: +a@6"]);
  });

  it("a watch from a future revision receives no earlier events", () => {
    const w = new Watching();
    w.watch("a", { startRevision: 4 });
    for (let i = 0; i < 4; i += 1) w.put("a");
    expect(w.heard()).toEqual(["0 @4: +a@4", "0 @5: +a@5"]);
  });

  it("a watch from a compacted revision gets a compaction response with no revision, and keeps its id until cancelled", () => {
    const w = new Watching();
    for (let i = 0; i < 3; i += 1) w.put("a");
    w.bench.compact(3);
    w.watch("a", { startRevision: 2, watchId: 7 });
    w.sync();
    expect(w.heard()).toEqual(["7 canceled, compacted at 3, @0"]);
    w.put("a");
    expect(w.heard()).toEqual([]);
    expect(w.watch("a", { watchId: 7 })).toMatchObject({ watchId: -1, canceled: true });
    expect(w.watchable.cancel("s", 7)).toMatchObject({ watchId: 7, canceled: true });
    expect(w.watch("a", { watchId: 7 })).toMatchObject({ watchId: 7, canceled: false });
  });

  it("3.5.18: a watch from the compaction revision receives a delete at that revision; earlier releases lost it", () => {
    for (const [release, heard] of [
      ["3.7.4", ["0 @3: -a@3"]],
      ["3.4.23", []],
    ] as const) {
      const w = new Watching(release);
      w.put("a");
      w.del("a");
      w.bench.compact(3);
      w.watch("a", { startRevision: 3 });
      w.sync();
      expect(w.heard()).toEqual(heard);
    }
  });

  it("3.5.24: a negative revision is rejected as compacted; earlier releases accept it", () => {
    const w = new Watching();
    expect(w.watch("a", { startRevision: -1 })).toMatchObject({
      watchId: -1,
      created: true,
      canceled: true,
      cancelReason: "etcdserver: mvcc: required revision has been compacted",
    });
    expect(new Watching("3.4.23").watch("a", { startRevision: -1 })).toMatchObject({ watchId: 0, canceled: false });
  });
});

describe("catching up", () => {
  it("sends a thousand revisions at a time, without splitting, repeating or skipping any", () => {
    const w = new Watching();
    for (let i = 0; i < 2_500; i += 1) w.apply({ txn: txnOf({ success: [op.put("a"), op.put("b")] }) });
    w.watch("a", { rangeEnd: "c", startRevision: 1 });
    const sizes: number[] = [];
    const seen: string[] = [];
    while (w.watchable.lags) {
      w.sync();
      w.put("b");
      const events = w.deliveries.splice(0).flatMap(({ response }) => response.events);
      sizes.push(events.length);
      seen.push(...events.map(({ kv }) => `${kv?.modRevision} ${kv?.key}`));
    }
    // The put that came after it had caught up is told at once.
    expect(sizes).toEqual([2_000, 2_000, 1_003]);
    expect(new Set(seen).size).toBe(seen.length);
    expect(seen).toHaveLength(5_003);
  });

  it("does not count revisions of unwatched keys towards the batch", () => {
    const w = new Watching();
    for (let i = 0; i < 3_000; i += 1) w.put("other");
    w.put("a");
    w.watch("a", { startRevision: 1 });
    w.sync();
    expect(w.heard()).toEqual(["0 @3002: +a@3002"]);
    expect(w.watchable.lags).toBe(false);
  });

  it("syncs 512 watches at a time, and moves those that still lag to the back", () => {
    const w = new Watching();
    for (let i = 0; i < 1_500; i += 1) w.put("a");
    w.watch("a", { startRevision: 1 });
    for (let i = 0; i < 600; i += 1) w.watch("a", { startRevision: 1_500 });
    w.sync();
    expect(new Set(w.deliveries.splice(0).map(({ response }) => response.watchId)).size).toBe(512);
    w.sync();
    expect(w.deliveries.map(({ response }) => response.watchId)).toEqual([
      ...Array.from({ length: 89 }, (_, i) => 512 + i),
      0,
    ]);
    expect(w.watchable.lags).toBe(false);
  });
});

describe("ids", () => {
  it("automatic ids increase, are not reused even after a cancel, and skip ids that the client chose", () => {
    const w = new Watching();
    w.watch("a", { watchId: 1 });
    expect([w.watch("a").watchId, w.watch("a").watchId]).toEqual([0, 2]);
    w.watchable.cancel("s", 2);
    expect(w.watch("a").watchId).toBe(3);
  });

  it("a duplicate id gets a response that is both created and canceled, and the first watch remains", () => {
    const w = new Watching();
    w.watch("a", { watchId: 5 });
    expect(w.watch("b", { watchId: 5 })).toMatchObject({
      watchId: -1,
      created: true,
      canceled: true,
      cancelReason: "mvcc: duplicate watch ID provided on the WatchStream",
    });
    w.put("a");
    expect(w.heard()).toEqual(["5 @2: +a@2"]);
  });

  it("are per stream, and a closed stream's watches receive nothing", () => {
    const w = new Watching();
    w.watchable.openStream("t");
    expect([w.watch("a").watchId, w.watch("a", {}, "t").watchId]).toEqual([0, 0]);
    w.watchable.closeStream("s");
    w.put("a");
    expect(w.deliveries.map(({ stream }) => stream)).toEqual(["t"]);
    expect(w.watchable.count).toBe(1);
  });

  it("canceling an unknown id fails without a response", () => {
    expect(new Watching().watchable.cancel("s", 3)).toBeNull();
  });

  it("an empty range is rejected, but a from-key range is not", () => {
    const w = new Watching();
    for (const rangeEnd of ["b", "a"])
      expect(w.watch("b", { rangeEnd })).toMatchObject({ watchId: -1, cancelReason: "mvcc: watcher range is empty" });
    expect(w.watch("b", { rangeEnd: "\0" }).canceled).toBe(false);
  });
});

describe("progress", () => {
  it("3.5.8: a request is answered once all watches of the stream are synced, and only if there are any", () => {
    const w = new Watching();
    expect(w.watchable.progress("s")).toBeNull();
    w.put("a");
    w.watch("a");
    expect(w.watchable.progress("s")).toMatchObject({ watchId: -1, header: { revision: 2 }, events: [] });
    w.watch("a", { startRevision: 1 });
    expect(w.watchable.progress("s")).toBeNull();
    w.sync();
    expect(w.watchable.progress("s")).not.toBeNull();
  });

  it("3.5.22: no progress is sent while a watch waits for a future revision; 3.4 sends it", () => {
    const progressOf = (release: EtcdRelease): readonly (number | null)[] => {
      const it = new Watching(release);
      it.watch("a", { startRevision: 3, progressNotify: true });
      const early = [it.watchable.progress("s"), it.watchable.notifyProgress()[0]?.response ?? null];
      it.put("b");
      it.put("b");
      const later = [it.watchable.progress("s"), it.watchable.notifyProgress()[0]?.response ?? null];
      return [...early, ...later].map((response) => response?.header?.revision ?? null);
    };
    expect(progressOf("3.7.4")).toEqual([null, null, 3, 3]);
    expect(progressOf("3.4.23")).toEqual([1, 1, 3, 3]);
  });

  it("3.4 answers at once, ahead of events that are still to come", () => {
    const w = new Watching("3.4.23");
    w.put("a");
    w.watch("a", { startRevision: 1 });
    expect(w.watchable.progress("s")).toMatchObject({ watchId: -1, header: { revision: 2 } });
  });

  it("notifications go to synced watches that asked for them and were sent nothing in between", () => {
    const w = new Watching();
    w.watch("a", { progressNotify: true });
    w.watch("b", { progressNotify: true });
    w.watch("b");
    w.put("a");
    w.watch("a", { progressNotify: true, startRevision: 1 });
    w.deliveries.length = 0;
    const notified = () =>
      w.watchable.notifyProgress().map(({ response: { watchId, header } }) => [watchId, header?.revision]);
    expect(notified()).toEqual([[1, 2]]);
    expect(notified()).toEqual([
      [0, 2],
      [1, 2],
    ]);
  });
});

describe("a store replaced by a snapshot", () => {
  it("every watch catches up from its next revision, without repeated events", () => {
    const w = new Watching();
    w.put("a", "1");
    w.watch("a");
    w.put("a", "2");
    w.heard();
    const ahead = new EtcdStateFixture();
    for (let i = 0; i < 5; i += 1) ahead.put("a", String(i));
    w.bench.state.restore(ahead.state.snapshot());
    w.watchable.onRestore();
    expect(w.heard()).toEqual([]);
    w.sync();
    w.put("a");
    expect(w.heard()).toEqual(["0 @6: +a@4 +a@5 +a@6", "0 @7: +a@7"]);
  });

  it("3.5.22: a watch from a future revision still receives no earlier events", () => {
    const w = new Watching();
    w.watch("a", { startRevision: 9 });
    const ahead = new EtcdStateFixture();
    for (let i = 0; i < 5; i += 1) ahead.put("a", String(i));
    w.bench.state.restore(ahead.state.snapshot());
    w.watchable.onRestore();
    w.sync();
    for (let i = 0; i < 3; i += 1) w.put("a");
    expect(w.heard()).toEqual(["0 @9: +a@9"]);
  });

  it("a watch whose next revision is compacted gets a compaction response", () => {
    const w = new Watching();
    w.watch("a");
    const ahead = new EtcdStateFixture();
    for (let i = 0; i < 5; i += 1) ahead.put("a", String(i));
    ahead.compact(5);
    w.bench.state.restore(ahead.state.snapshot());
    w.watchable.onRestore();
    w.sync();
    expect(w.heard()).toEqual(["0 canceled, compacted at 5, @0"]);
  });
});

describe("state", () => {
  it("resumes from a checkpoint with the same deliveries in the same order", () => {
    const w = new Watching();
    for (let i = 0; i < 2_100; i += 1) w.put(`k${i % 3}`);
    // The first created is the last to be synced.
    w.watch("k", { rangeEnd: "l", startRevision: 1 });
    w.watch("k1");
    w.watch("k", { rangeEnd: "l" });
    w.watch("k0", { startRevision: 2_000 });
    w.sync();
    w.deliveries.length = 0;
    const other = new Watchable(w.bench.state.mvcc, RULES);
    other.resume(structuredClone(w.watchable.checkpoint()));
    for (let round = 0; round < 4; round += 1) {
      expect(other.sync()).toEqual(w.watchable.sync());
      const { changes } = w.bench.apply({ txn: txnOf({ success: [op.put("k1"), op.put("k0")] }) });
      expect(other.notify(changes)).toEqual(w.watchable.notify(changes));
      expect(other.checkpoint()).toEqual(w.watchable.checkpoint());
    }
  });
});
