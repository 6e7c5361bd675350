/** A lock by one transaction of etcd: whoever creates the key holds it. */
import { setTimeout as sleep } from "node:timers/promises";
import { type Etcd3, type ITxnResponse } from "etcd3";

// What the application brings.
declare const etcd: Etcd3;
declare const lock: string;
declare const me: string;
declare const ttl: number; // seconds
declare const period: number; // ms
declare const retry: number; // ms
declare const limit: AbortSignal; // ends the wait for the lock
declare const keepsDeadline: boolean;
declare const job: AsyncIterable<string>;
declare const resource: { write(item: string, token?: string | number): Promise<void> };
declare const lost: () => void; // stops the work, and clears up

let deadline = 0;

export async function run() {
  //@ [show]
  // callOptions: a deadline of 10 s, for a renewal of 1 s
  setDeadline(performance.now(), ttl); //@ begin
  const lease = etcd.lease(ttl, { autoKeepAlive: false }); //@ grant
  let beating = true;
  void heartbeat();
  let token: string | null;
  for (;;) {
    const answer = await etcd.if(lock, "Create", "==", 0) //@ txn
      .then(lease.put(lock).value(me))
      .else(etcd.get(lock)).commit();
    if ((token = createdWith(await lease.grant(), answer))) break;
    await sleep(retry); //@ pause !polls
    if (limit.aborted) return lost();
  }
  for await (const item of job) { // the lock is mine //@ work
    if (keepsDeadline && performance.now() >= deadline) return lost(); //@ check
    await resource.write(item, token); //@ write
  }
  beating = false; //@ stop-heartbeat
  await lease.revoke(); // takes the key along //@ revoke
  // lost(): stop waiting or working, revoke //@ lost
  async function heartbeat() {
    if (keepsDeadline) lease.on("lost", lost); //@ !answer-read
    while (beating && !lease.revoked()) {
      const sent = performance.now();
      const r = await lease.keepaliveOnce().catch(() => null); //@ beat
      if (r) setDeadline(sent, +r.TTL);
      await sleep(period); //@ beat-sleep
    }
  }
  //@ [hide]
}

/** The lease lasts at least so long from when it was asked for. */
function setDeadline(sent: number, seconds: number) {
  deadline = sent + seconds * 1000;
}

/** The key's create revision, also when an earlier try made it; null when it is another lease's. */
function createdWith(lease: string, r: ITxnResponse) {
  if (r.succeeded) return r.header.revision;
  const [found] = r.responses[0].response_range.kvs;
  return found.lease === lease ? found.create_revision : null;
}
