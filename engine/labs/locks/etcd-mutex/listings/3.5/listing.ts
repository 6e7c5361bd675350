/** etcd's own mutex, step by step. */
import { once } from "node:events";
import { type Etcd3, type ITxnResponse, type Watcher } from "etcd3";

// What the application brings.
declare const etcd: Etcd3;
declare const name: string;
declare const ttl: number; // seconds
declare const limit: AbortSignal; // ends the wait for the lock
declare const keepsDeadline: boolean;
declare const job: AsyncIterable<string>;
declare const resource: { write(item: string, token?: string | number): Promise<void> };
declare const giveUp: () => void; // clears up as the end of run does
declare const expired: () => void; // stops the work

let deadline = 0;

export async function run() {
  //@ [show]
  // callOptions: a deadline of 10 s, for a renewal of 1 s
  let sent = performance.now();
  setDeadline(sent, ttl);
  const lease = etcd.lease(ttl); //@ session
  lease.on("keepaliveFired", () => { sent = performance.now(); }); // each TTL/3 //@ beat-sleep
  lease.on("keepaliveSucceeded", ({ TTL }) => setDeadline(sent, +TTL)); //@ beat
  if (keepsDeadline) lease.on("lost", expired);
  const id = await lease.grant();
  const key = name + "/" + BigInt(id).toString(16);
  const oldest = etcd.getAll().prefix(name + "/").sort("Create", "Ascend").limit(1);
  const r = await etcd.if(key, "Create", "==", 0) //@ txn
    .then(lease.put(key).value(""), oldest)
    .else(etcd.get(key), oldest).commit();
  const rev = Number(createdWith(id, r)); // of my key
  const waits = +r.responses[1].response_range.kvs[0].create_revision !== rev;
  while (waits) {
    const { kvs: [before], header } = await etcd.getAll() //@ read-before
      .prefix(name + "/").maxCreateRevision(rev - 1)
      .sort("Create", "Descend").limit(1).exec();
    if (!before) break;
    const watch = etcd.watch().key(before.key) //@ watch
      .startRevision(header.revision).watcher();
    await next(watch, "delete", limit); //@ await
    if (limit.aborted) { await watch.cancel(); return giveUp(); } // leaves as below //@ give-up
    await watch.cancel(); //@ unwatch
  }
  if (waits && !(await etcd.get(key).exists())) return expired(); //@ read-own !own-key-read
  for await (const item of job) { // the lock is mine //@ work
    if (keepsDeadline && performance.now() >= deadline) return expired(); //@ check
    await resource.write(item, rev); //@ write
  }
  await etcd.delete().key(key); //@ unlock
  await lease.revoke(); // and renews no more //@ close
  // expired(): give up; nothing is left to delete //@ expired
  //@ [hide]
}

/** The lease lasts at least so long from when it was asked for. */
function setDeadline(sent: number, seconds: number) {
  deadline = sent + seconds * 1000;
}

/** Waits for an event, for the watch to fail, or for the signal. */
async function next(watch: Watcher, event: "data" | "put" | "delete", signal?: AbortSignal) {
  await once(watch, event, { signal }).catch(() => {});
}

/** The key's create revision, also when an earlier try made it; null when it is another lease's. */
function createdWith(lease: string, r: ITxnResponse) {
  if (r.succeeded) return r.header.revision;
  const [found] = r.responses[0].response_range.kvs;
  return found.lease === lease ? found.create_revision : null;
}
