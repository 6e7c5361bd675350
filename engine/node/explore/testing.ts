/** Builds calls and plans for tests. */
import type { Call, RunEvent } from "../../../bin/etcd.mjs";
import { CallList, selectorOf } from "./calls.ts";
import { type Case, type CleanRun, faultLine } from "./cases.ts";

const WRITES = ["Txn", "Put", "DeleteRange", "LeaseGrant", "LeaseRevoke"];

export function call(client: string, method: string, key: string | null = null, more: Partial<Call> = {}): Call {
  return { client, method, key, isWrite: WRITES.includes(method), ttl: null, lock: null, time: 0, seconds: 1, ...more };
}

export function listOf(calls: Iterable<Call>): CallList {
  const list = new CallList();
  for (const one of calls) list.add(one);
  return list;
}

export function lockEvent(time: number, type: string, client: string, more: object = {}): RunEvent {
  return { time, seconds: time + 1, type, client, lock: "/lock", held: true, ...more } as RunEvent;
}

/** Two workers take the lock in turn, and the second watches it meanwhile. */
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
    events: [lockEvent(0, "acquired", first), lockEvent(1, "released", first)],
    seconds: 2,
  };
}

export function lineOf(planned: Case): string {
  return faultLine(planned, selectorOf(planned.site, { client: false, key: false }));
}
