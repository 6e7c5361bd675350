/** Adds a name to the guest list, under the lock. */
import { base64, call, get, retry } from "./etcd.mjs";
import { LOCK, withLock } from "./lock.mjs";

const name = process.argv[2] ?? "";

async function addGuest(lease) {
  const guests = await get("/guests/list");
  if (guests.includes(`${name};`)) return;
  const put = { key: base64("/guests/list"), value: base64(`${guests}${name};`) };
  // The fix: etcd applies the write only if the lock is still on this client's lease.
  const fenced = { compare: [{ key: LOCK, target: "LEASE", lease }], success: [{ requestPut: put }] };
  if (!(await call("kv/txn", fenced)).succeeded) throw new Error("the lock was lost");
}

await retry(() => withLock(name, addGuest));
