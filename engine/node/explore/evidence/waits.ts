/** The state at the end of a run: which leased keys remain, and who still waits for which key. */
import type { Bytes } from "../../../systems/etcd/core/api/bytes.ts";
import { type LeaseId, NO_LEASE } from "../../../systems/etcd/core/api/ids.ts";
import { contains, spanText } from "../../../systems/etcd/core/mvcc/span.ts";
import { keyText } from "../../../systems/etcd/key-text.ts";
import type { OwnedKey as StoredKey } from "../../../systems/etcd/ownership.ts";
import type { TracedCall } from "./calls.ts";
import type { Requests } from "./requests.ts";
import type { OwnedKey, Wait } from "./types.ts";
import type { OpenWatch } from "./watches.ts";

/** A worker whose last attempt is older than this many seconds has stopped polling. */
const POLLING = 5;
const READS_MIN = 3;

export interface LeaseState {
  readonly ttl: number;
  renewedAt: number | null;
}

interface EndState {
  readonly time: number;
  readonly keys: ReadonlyMap<Bytes, StoredKey<string>>;
  readonly leases: ReadonlyMap<LeaseId, LeaseState>;
  readonly requests: Requests;
  readonly watches: readonly OpenWatch[];
}

/** Oldest first. A key without a lease is included if a worker was refused it, or waits for it. */
export function keysAtEnd(state: EndState, takenAt: (key: string) => number): OwnedKey[] {
  const { time, keys, leases, requests } = state;
  const awaited = new Set(waitsAtEnd(state).map(({ key }) => key));
  const wanted = new Set(requests.log.flatMap(({ key, worker }) => (key === null ? [] : `${key}\n${worker}`)));
  return [...keys]
    .filter(([key, { lease }]) => lease !== NO_LEASE || awaited.has(keyText(key)))
    .map(([bytes, { owner, created, lease }]) => {
      const [key, { ttl = 0, renewedAt = null } = {}] = [keyText(bytes), leases.get(lease)];
      return {
        key,
        owner: owner ?? "an unknown client",
        created,
        ttl,
        age: time - takenAt(key),
        isRenewed: renewedAt !== null && time - renewedAt < ttl,
        isWanted: [...requests.workers.keys()].some((one) => one !== owner && wanted.has(`${key}\n${one}`)),
        lastCallAt: requests.workers.get(owner ?? "")?.last.time ?? 0,
      };
    })
    .sort((a, b) => a.created - b.created);
}

export function waitsAtEnd(state: EndState): Wait[] {
  const all = [...blockedCalls(state), ...watchers(state), ...pollers(state)];
  return all.filter((one, i) => all.findIndex(({ worker, key }) => worker === one.worker && key === one.key) === i);
}

/** The Lock and Election services wait for the key just before the caller's. */
function blockedCalls({ requests, keys }: EndState): Wait[] {
  return [...requests.pending.values()].flatMap(({ call, intents }) => {
    const prefix = intents.find((one) => one.is === "queue")?.prefix;
    if (prefix === undefined || !intents.some(({ is }) => is === "join")) return [];
    const queue = [...keys].filter(([key]) => key.startsWith(prefix)).sort(([, a], [, b]) => a.created - b.created);
    const own = queue.findLastIndex(([, { lease }]) => lease === call.lease);
    const [key] = queue[own < 0 ? 0 : own - 1] ?? [];
    return key === undefined ? [] : { worker: call.worker, key: keyText(key), how: "call" };
  });
}

const isLeasedPut = ({ method, lease }: TracedCall): boolean => method === "Txn" && lease !== null;

/**
 * A holder may watch its own key in order to notice its loss. That is a wait only after a refused attempt to put it,
 * whether as the lock or as a place in a queue.
 */
function watchers({ watches, keys, requests }: EndState): Wait[] {
  return watches.flatMap((watch) => {
    const { worker } = watch;
    const state = requests.workers.get(worker);
    const inRange = [...keys].filter(
      ([key, { lease }]) => contains(watch, key) && (lease !== NO_LEASE || key === watch.key),
    );
    const wasRefused = (key: Bytes): boolean =>
      state?.refused.has(key) === true ||
      requests.log.some(
        (call) => call.worker === worker && call.key === keyText(key) && isLeasedPut(call) && call.effect === undefined,
      );
    const [key] = inRange.find(([one, { owner }]) => owner !== worker || wasRefused(one)) ?? [];
    if (key === undefined && inRange.length > 0) return [];
    return { worker, key: key === undefined ? spanText(watch, keyText) : keyText(key), how: "watch" };
  });
}

function pollers({ time, requests, keys }: EndState): Wait[] {
  const stored = new Set([...keys.keys()].map(keyText));
  return [...requests.workers].flatMap(([worker, { refused }]): Wait[] => {
    const reads = requests.log.filter((one) => one.worker === worker && one.method === "Range").slice(-READS_MIN);
    const [{ key: read = null, time: from = 0 } = {}, to = 0] = [reads[0], reads.at(-1)?.time];
    // A poller reads the same key at intervals, and has not stopped.
    const isPolling = reads.length === READS_MIN && reads.every(({ key }) => key === read) && time - to < to - from + 1;
    const polled = [
      ...[...refused].flatMap(([key, at]) => (at > time - POLLING ? keyText(key) : [])),
      ...(isPolling && read !== null ? [read] : []),
    ];
    return polled.filter((key) => stored.has(key)).map((key) => ({ worker, key, how: "poll" }));
  });
}
