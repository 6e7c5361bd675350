/** Builds calls and plans for tests. */
import type { Call } from "../../../bin/etcd.mjs";
import { CallList, selectorOf, type TracedCall } from "./evidence/calls.ts";
import { type PlannedRun, type CleanRun, faultLine } from "./planned-runs.ts";

const WRITES = ["Txn", "Put", "DeleteRange", "LeaseGrant", "LeaseRevoke"];

export function call(
  client: string,
  method: string,
  key: string | null = null,
  more: Partial<TracedCall> = {},
): TracedCall {
  const times = { time: 0, seconds: 1 };
  const caller = { client, worker: client, connection: 1 };
  return {
    ...caller,
    method,
    key,
    isWrite: WRITES.includes(method),
    ttl: null,
    lock: null,
    lease: null,
    ...times,
    ...more,
  };
}

export function listOf(calls: Iterable<Call>): CallList {
  const list = new CallList();
  for (const one of calls) list.add(one);
  return list;
}

export function take(
  client: string,
  time: number,
  releasedAt: number,
  ttl = 5,
  lock = "/lock",
): CleanRun["takes"][number] {
  return { client, worker: client, time, releasedAt, ttl, lock };
}

/** Two processes take the lock in turn, and the second watches it meanwhile. */
export function twoWorkers(first = "alice", second = "bob", ttl = 5): CleanRun {
  const work = (client: string): Call[] => [
    call(client, "LeaseKeepAlive", null, { lock: "holds" }),
    call(client, "Range", "/data", { lock: "holds" }),
    call(client, "Put", "/data", { lock: "holds" }),
    call(client, "LeaseRevoke", null, { lock: "holds" }),
  ];
  const ask = (client: string): Call[] => [call(client, "LeaseGrant", null, { ttl }), call(client, "Txn", "/lock")];
  const wait = [call(second, "Watch", "/lock"), call(second, "Txn", "/lock", { lock: "waits" })];
  return {
    calls: listOf([...ask(first), ...ask(second), ...work(first), ...wait, ...work(second)]),
    takes: [take(first, 0, 1, ttl), take(second, 1, 2, ttl)],
    locks: ["/lock"],
    workers: new Map(),
    seconds: 2,
  };
}

export function lineOf(planned: PlannedRun): string {
  return faultLine(planned, selectorOf(planned.site, { client: false, key: false }));
}
