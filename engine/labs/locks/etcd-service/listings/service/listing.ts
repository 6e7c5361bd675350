/** etcd's Lock service: the mutex runs inside a server. */
import { setTimeout as sleep } from "node:timers/promises";
import { type Etcd3 } from "etcd3";

// What the application brings.
declare const etcd: Etcd3;
declare const server: string; // a member's client URL
declare const name: string;
declare const ttl: number; // seconds
declare const period: number; // ms
declare const limit: AbortSignal; // ends the wait for the lock
declare const job: AsyncIterable<string>;
declare const resource: { write(item: string, token?: string | number): Promise<void> };

export async function run() {
  //@ [show]
  // callOptions: a deadline of 10 s, for a renewal of 1 s
  const lease = etcd.lease(ttl, { autoKeepAlive: false }); //@ grant
  void heartbeat();
  try {
    const { key } = await post("lock", //@ lock
      { name: btoa(name), lease: await lease.grant() }, limit);
    const [own] = (await etcd.get(atob(key)).exec()).kvs; //@ read-token
    for await (const item of job) { // the lock is mine //@ work
      // nothing is checked: it keeps no deadline //@ check
      await resource.write(item, own?.create_revision); //@ write
    }
    await post("unlock", { key }); //@ unlock
  } finally { // the limit is over in lock: only this
    await lease.revoke(); //@ close
  }
  async function heartbeat() {
    while (!lease.revoked()) {
      await lease.keepaliveOnce().catch(() => {}); //@ beat
      await sleep(period); //@ beat-sleep
    }
  }
  // etcd3 does not know this service
  async function post(call: string, request: object, signal?: AbortSignal) {
    const body = JSON.stringify(request);
    const r = await fetch(server + "/v3/lock/" + call, { method: "POST", body, signal });
    if (!r.ok) throw new Error(await r.text());
    return (await r.json()) as { key: string };
  }
  //@ [hide]
}
