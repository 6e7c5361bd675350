/** Benchmarks etcd's store without Raft or the simulator: puts, reads, watches, checkpoints and memory. */
import { assert, present } from "../../base/assert.ts";
import { rngFor } from "../../base/rng.ts";
import type { LeaseId } from "../../systems/etcd/core/api/ids.ts";
import {
  InternalRaftRequest,
  PutRequest,
  RangeRequest,
  WatchCreateRequest,
} from "../../systems/etcd/core/api/messages.ts";
import { create, decode, encode } from "../../systems/etcd/core/api/proto.ts";
import { EtcdState } from "../../systems/etcd/core/state.ts";
import { Watchable } from "../../systems/etcd/core/watch/watchable.ts";
import { type Measurement, median, spread, stopwatch } from "./benchmark.ts";
import { NEWEST } from "../../systems/etcd/core/releases.ts";

const KEYS = 100_000;
const VALUE = "x".repeat(64);
const ROUNDS = 7;

const keyOf = (n: number): string => `key-${String(n).padStart(6, "0")}`;

function freshState(): EtcdState {
  return new EtcdState({ release: NEWEST, minLeaseTtl: 2, quotaBytes: -1, members: [] });
}

/** Puts each key once, by applying a log entry. */
function filledStore(keys: number): EtcdState {
  const state = freshState();
  for (let n = 0; n < keys; n += 1) putOne(state, n);
  return state;
}

function putOne(state: EtcdState, n: number, lease?: LeaseId): ReturnType<EtcdState["apply"]> {
  const put = create(PutRequest, { key: keyOf(n), value: VALUE, ...(lease === undefined ? {} : { lease }) });
  return state.apply(create(InternalRaftRequest, { put }), n, 0);
}

/** A random sequence of keys, generated before timing starts. */
function randomKeys(count: number, keys: number): readonly number[] {
  const rng = rngFor(1, "store");
  return Array.from({ length: count }, () => rng.below(keys));
}

/** Operations per second. */
function rate(count: number, work: () => void): number {
  const spent = stopwatch();
  work();
  return count / (spent() / 1_000);
}

/** Each put includes its own request, its response, and the updates of the history and the index. */
export function measureStorePuts(): Measurement {
  const COUNT = 100_000;
  const state = filledStore(KEYS);
  const keys = randomKeys(COUNT, KEYS);
  const round = (): number =>
    rate(COUNT, () => {
      for (const key of keys) putOne(state, key);
    });
  round();
  // Each round starts with a new store, because uncompacted history slows the garbage collector.
  const rates = Array.from({ length: ROUNDS }, () => {
    state.mvcc.compact(state.mvcc.revision);
    return round();
  });
  return { value: median(rates), note: `into ${KEYS} keys, values of ${VALUE.length} bytes; ${spread(rates)}` };
}

export function measureStoreReads(): Measurement {
  const COUNT = 500_000;
  const state = filledStore(KEYS);
  const keys = randomKeys(COUNT, KEYS).map(keyOf);
  let found = 0;
  const round = (): number =>
    rate(COUNT, () => {
      for (const key of keys) {
        const answer = state.range(create(RangeRequest, { key }));
        if ("kvs" in answer) found += answer.kvs.length;
      }
    });
  round();
  const rates = Array.from({ length: ROUNDS }, round);
  assert(found === COUNT * (ROUNDS + 1), "every key was found");
  return { value: median(rates), note: `from ${KEYS} keys; ${spread(rates)}` };
}

export function measureStoreRange(): Measurement {
  const COUNT = 200;
  const LENGTH = 1_000;
  const state = filledStore(KEYS);
  const starts = randomKeys(COUNT, KEYS - LENGTH);
  let found = 0;
  const round = (): number => {
    const spent = stopwatch();
    for (const start of starts) {
      const answer = state.range(create(RangeRequest, { key: keyOf(start), rangeEnd: keyOf(start + LENGTH) }));
      if ("kvs" in answer) found += answer.kvs.length;
    }
    return spent() / COUNT;
  };
  round();
  const times = Array.from({ length: ROUNDS }, round);
  assert(found === COUNT * LENGTH * (ROUNDS + 1), "every key was found");
  return { value: median(times), note: `${LENGTH} of ${KEYS} keys; ${spread(times, 3)}` };
}

/** Compares few watchers with many. Each watches its own key, and puts go to keys that are watched in both cases. */
export function measureStoreWatchers(): Measurement {
  const COUNT = 50_000;
  const costWith = (watchers: number): (() => number) => {
    const state = filledStore(10_000);
    const watchable = new Watchable(state.mvcc, state.rules);
    watchable.openStream("s");
    for (let n = 0; n < watchers; n += 1) watchable.create("s", create(WatchCreateRequest, { key: keyOf(n) }));
    const keys = randomKeys(COUNT, 10);
    return () => {
      let delivered = 0;
      const spent = stopwatch();
      for (const key of keys) delivered += watchable.notify(putOne(state, key).changes).length;
      const cost = spent() / COUNT;
      assert(delivered === COUNT, "each put reached one watch");
      state.mvcc.compact(state.mvcc.revision);
      return cost * 1_000;
    };
  };
  const [few, many] = [costWith(10), costWith(10_000)];
  few();
  many();
  const pairs = Array.from({ length: ROUNDS }, () => [few(), many()] as const);
  const [a, b] = [median(pairs.map(([each]) => each)), median(pairs.map(([, each]) => each))];
  return { value: b / a, note: `${a.toFixed(2)} µs per put with 10, ${b.toFixed(2)} with 10,000` };
}

/** 10,000 keys, each with its own lease, and 100,000 changes in the history. */
export function measureStoreCheckpoint(): Measurement {
  const state = freshState();
  for (let n = 0; n < 10_000; n += 1) {
    const id = String(n + 1) as LeaseId;
    state.apply(create(InternalRaftRequest, { leaseGrant: { id, ttl: 60 } }), n, 0);
    for (let i = 0; i < 10; i += 1) putOne(state, n, id);
  }
  let kept = 0;
  const round = (): number => {
    const spent = stopwatch();
    for (let i = 0; i < 10; i += 1) kept += state.checkpoint().lessor.leases.length;
    return spent() / 10;
  };
  round();
  const times = Array.from({ length: ROUNDS }, round);
  assert(kept === 100_000 * (ROUNDS + 1), "every lease is in it");
  return { value: median(times), note: `10,000 keys and leases, 100,000 changes; ${spread(times, 2)}` };
}

/** Encodes a put as a Raft entry and decodes it. The leader encodes each put once, and every member decodes it. */
export function measureProposalCoding(): Measurement {
  const COUNT = 100_000;
  let bytes = 0;
  const round = (): number =>
    rate(COUNT, () => {
      for (let n = 0; n < COUNT; n += 1) {
        const put = create(PutRequest, { key: keyOf(n), value: VALUE });
        const coded = encode(InternalRaftRequest, create(InternalRaftRequest, { put }));
        bytes += coded.length;
        assert(decode(InternalRaftRequest, coded).put?.key.length === put.key.length, "it comes back");
      }
    });
  round();
  const rates = Array.from({ length: ROUNDS }, round);
  return { value: median(rates), note: `${Math.round(bytes / (COUNT * (ROUNDS + 1)))} bytes each; ${spread(rates)}` };
}

declare const gc: (() => void) | undefined;

export function measureStoreMemory(): Measurement {
  const collect = present(gc, "node --expose-gc");
  const heap = (): number => process.memoryUsage().heapUsed + process.memoryUsage().arrayBuffers;
  const COUNT = 200_000;
  const state = filledStore(10_000);
  collect();
  const before = heap();
  // The values must differ, because a shared string would be counted only once.
  for (let n = 0; n < COUNT; n += 1) {
    const value = `${String(n).padStart(8, "0")}${VALUE.slice(8)}`;
    state.apply(create(InternalRaftRequest, { put: create(PutRequest, { key: keyOf(n % 10_000), value }) }), n, 0);
  }
  collect();
  const each = (heap() - before) / COUNT;
  assert(state.mvcc.changeCount === COUNT + 10_000, "all are kept");
  return { value: each, note: `${COUNT} changes of 10,000 keys, values of ${VALUE.length} bytes` };
}
