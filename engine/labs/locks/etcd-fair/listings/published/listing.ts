/** etcd's fair lock as an article has it, with its mistakes. */
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { type Etcd3, type IRangeResponse, type Watcher } from "etcd3";

// What the application brings.
declare const etcd: Etcd3;
declare const lock: string;
declare const me: string;
declare const ttl: number; // seconds
declare const firstBeat: number; // ms
declare const period: number; // ms
declare const limit: AbortSignal; // ends the wait for the lock
declare const job: AsyncIterable<string>;
declare const resource: { write(item: string, token?: string | number): Promise<void> };

export async function run() {
  //@ [show]
  // callOptions: a deadline of 10 s, for a renewal of 1 s
  const key = lock + "/" + randomUUID(); //@ begin
  const lease = etcd.lease(ttl, { autoKeepAlive: false }); //@ grant
  let beating = true;
  void heartbeat();
  const put = await lease.put(key).value(me).exec().catch(console.error); //@ put
  const mine = put?.header.revision ?? "0"; // 0 after an error //@ !put-error-forgotten
  const all = await etcd.getAll() //@ read
    .prefix(lock) //@ !prefix-without-slash
    .sort("Mod", "Ascend").exec(); //@ !order-by-mod
  if (all.kvs.length > 0 && all.kvs[0].mod_revision !== mine) {
    const before = all.kvs[Math.max(0, placeOf(key, all) - 1)];
    const watch = etcd.watch().key(before.key).watcher(); //@ watch !watch-without-revision
    await next(watch, "data", limit); //@ await !any-delete-is-mine
    if (limit.aborted) return watch.cancel(); //@ unwatch-lost !key-left
    await watch.cancel(); //@ unwatch
  }
  for await (const item of job) { // the lock is mine //@ work
    // nothing is checked before a write //@ check !no-own-deadline
    await resource.write(item, mine); //@ write
  }
  beating = false; //@ stop-heartbeat
  await etcd.delete().key(key); //@ give-back !lease-left
  // lost: it has no way to know //@ lost
  async function heartbeat() {
    await sleep(firstBeat); //@ beat-first
    while (beating) {
      lease.keepaliveOnce().catch(() => {}); //@ beat !answer-not-read
      await sleep(period); //@ beat-sleep !one-loss-is-fatal
    }
  }
  //@ [hide]
}

/** -1 when the key is not there. */
function placeOf(key: string, all: IRangeResponse) {
  return all.kvs.findIndex((kv) => kv.key.toString() === key);
}

/** Waits for an event, for the watch to fail, or for the signal. */
async function next(watch: Watcher, event: "data" | "put" | "delete", signal?: AbortSignal) {
  await once(watch, event, { signal }).catch(() => {});
}
