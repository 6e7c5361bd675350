/** Adds a name to the guest list, under the lock. */
import { base64, call, get, retry } from "./etcd.mjs";
import { withLock } from "./lock.mjs";

const name = process.argv[2] ?? "";

async function addGuest() {
  const guests = await get("/guests/list");
  if (guests.includes(`${name};`)) return;
  const put = { key: base64("/guests/list"), value: base64(`${guests}${name};`) };
  // The bug: the lease may have expired since the read, and another client may have changed the list.
  await call("kv/put", put);
}

await retry(() => withLock(name, addGuest));
