/** etcd's fair lock, corrected. */
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { type Etcd3, EtcdLeaseInvalidError, type IRangeResponse, type Watcher } from "etcd3";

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
declare const giveUp: () => void; // clears up as the end of run does
declare const lost: () => void; // stops the work, and clears up

let deadline = 0;

export async function run() {
  //@ [show]
  // callOptions: a deadline of 10 s, for a renewal of 1 s
  const key = lock + "/" + randomUUID(); //@ begin
  setDeadline(performance.now(), ttl);
  const lease = etcd.lease(ttl, { autoKeepAlive: false }); //@ grant
  let beating = true;
  void heartbeat();
  const mine = (await lease.put(key).value(me)).header.revision; //@ put
  for (;;) {
    const all = await etcd.getAll() //@ read
      .prefix(lock + "/") //@ !prefix-with-slash
      .sort("Create", "Ascend").exec(); //@ !order-by-create
    const place = placeOf(key, all);
    if (place < 0) return lost();
    if (place === 0) break;
    const watch = etcd.watch().key(all.kvs[place - 1].key).only("delete") //@ watch
      .startRevision(String(+all.header.revision + 1)).watcher(); //@ !watch-from-read
    await next(watch, "delete", limit); //@ await !only-delete
    if (limit.aborted) { await watch.cancel(); return giveUp(); } //@ unwatch-lost
    await watch.cancel(); // and look again //@ unwatch !read-again
  }
  for await (const item of job) { // the lock is mine //@ work
    if (performance.now() >= deadline) return lost(); //@ check !own-deadline
    await resource.write(item, mine); //@ write
  }
  beating = false; //@ stop-heartbeat
  await lease.revoke(); //@ give-back !lease-revoked
  // lost(): stop the work, revoke; if I only waited: from the start //@ lost
  async function heartbeat() {
    await sleep(firstBeat); //@ beat-first
    while (beating) {
      const sent = performance.now();
      try { setDeadline(sent, +(await lease.keepaliveOnce()).TTL); } //@ beat !answer-read
      catch (error) { if (error instanceof EtcdLeaseInvalidError) return lost(); }
      await sleep(period); //@ beat-sleep
    }
  }
  //@ [hide]
}

/** The lease lasts at least so long from when it was asked for. */
function setDeadline(sent: number, seconds: number) {
  deadline = sent + seconds * 1000;
}

/** -1 when the key is not there. */
function placeOf(key: string, all: IRangeResponse) {
  return all.kvs.findIndex((kv) => kv.key.toString() === key);
}

/** Waits for an event, for the watch to fail, or for the signal. */
async function next(watch: Watcher, event: "data" | "put" | "delete", signal?: AbortSignal) {
  await once(watch, event, { signal }).catch(() => {});
}
