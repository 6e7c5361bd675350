/** The cluster inside a test, with npm's etcd3 as its client. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { Etcd3, EtcdLockFailedError } from "etcd3";
import { startEtcd } from "lockstep/etcd";

await test("a lock survives a leader crash", async (t) => {
  const etcd = await startEtcd({ seed: 7 });
  const followers = etcd.endpoints.filter((_, i) => `n${i + 1}` !== etcd.leader);
  const client = new Etcd3({ hosts: followers });
  t.after(async () => {
    client.close();
    assert.equal((await etcd.stop()).violation, null);
  });

  const lock = await client.lock("/jobs/invoice").ttl(15).acquire();
  await etcd.inject("crash the leader");
  await etcd.until("there is a leader");

  await assert.rejects(client.lock("/jobs/invoice").acquire(), EtcdLockFailedError);
  await lock.release();
  await etcd.until("nobody holds the lock");
});
