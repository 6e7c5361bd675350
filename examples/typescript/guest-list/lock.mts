/** A lock with one key, on a lease of 2 s. The work takes milliseconds, so the lease is not renewed. */
import { setTimeout as sleep } from "node:timers/promises";
import { base64, call } from "./etcd.mts";

export const LOCK = base64("/guests/lock");

export async function withLock(name: string, work: (lease: string) => Promise<void>): Promise<void> {
  const { ID: lease = "" } = await call("lease/grant", { TTL: 2 });
  const putIfAbsent = {
    compare: [{ key: LOCK, target: "CREATE", createRevision: 0 }],
    success: [{ requestPut: { key: LOCK, value: base64(name), lease } }],
  };
  try {
    while (!(await call("kv/txn", putIfAbsent)).succeeded) await sleep(100);
    console.log(`${name} has the lock`);
    await work(lease);
  } finally {
    // Revoking the lease deletes the key. If the request fails, the lease expires by itself.
    await call("lease/revoke", { ID: lease }).catch(() => undefined);
  }
}
