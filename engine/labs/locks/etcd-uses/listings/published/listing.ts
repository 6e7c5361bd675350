/** A service that registers its address under a lease. */
import { type Etcd3 } from "etcd3";

// What the application brings.
declare const etcd: Etcd3;
declare const prefix: string;
declare const me: string;
declare const address: string;
declare const ttl: number; // seconds
declare const period: number; // ms
declare const serve: () => Promise<void>;

export async function run() {
  //@ [show]
  // callOptions: a deadline of 10 s, for a renewal of 1 s
  let lease = await register();
  const timer = setInterval(heartbeat, period); //@ beat-sleep
  await serve(); //@ serve
  clearInterval(timer);
  await lease.revoke(); //@ leave
  async function register() {
    const granted = etcd.lease(ttl, { autoKeepAlive: false }); //@ grant
    await granted.put(prefix + me).value(address); //@ put
    return granted;
  }
  async function heartbeat() {
    await lease.keepaliveOnce().catch(() => {}); //@ beat !answer-not-read
  }
  //@ [hide]
}
