/** Records npm's etcd3 client against the gateway. Real time orders its requests, so only the replay is deterministic. */
import { once } from "node:events";
import type { Etcd3 } from "etcd3";
import type { Etcd } from "../../bin/etcd.mjs";
import { startEtcd } from "../../engine/node/cluster.ts";
import { type EtcdRelease, RELEASES } from "../../engine/systems/etcd/core/releases.ts";
import type { NamedRun } from "./golden.ts";

type Workload = (client: Etcd3, etcd: Etcd) => Promise<void>;

const WORKLOADS: Readonly<Record<string, Workload>> = {
  async compaction(client) {
    for (const value of [1, 2, 3]) await client.put("a").value(value);
    await client.kv.compact({ revision: 3 });
    await Promise.allSettled([2, 3].map((revision) => client.get("a").revision(revision).string()));
  },
  async transaction(client) {
    for (const value of ["won", "lost"])
      await client.if("a", "Create", "==", 0).then(client.put("a").value(value)).else(client.get("a")).commit();
  },
  async "lease expiry"(client) {
    const watcher = await client.watch().key("a").create();
    const { ID } = await client.leaseClient.leaseGrant({ TTL: 2 });
    await Promise.all([once(watcher, "delete"), client.put("a").value(1).lease(ID)]);
    await watcher.cancel();
  },
  async election(client) {
    const campaign = await client.election("job").campaign("me").wait();
    await campaign.resign();
  },
  async "lock and leader crash"(client, etcd) {
    const lock = await client.lock("job").ttl(30).acquire();
    await etcd.inject("crash the leader");
    await etcd.until("there is a leader");
    await Promise.allSettled([client.lock("job").acquire()]);
    await lock.release();
  },
  async "partitioned holder"(client, etcd) {
    const { ID } = await client.leaseClient.leaseGrant({ TTL: 2 });
    await client.if("job", "Create", "==", 0).then(client.put("job").value("").lease(ID)).commit();
    await etcd.inject("cut off the holder");
    await etcd.until("key job is missing");
    await etcd.inject("heal");
    await client.get("job");
  },
};

export function gatewayRuns(): Promise<NamedRun>[] {
  return RELEASES.flatMap((release) =>
    Object.entries(WORKLOADS).map(([name, workload]) => record(`${name} ${release}`, release, workload)),
  );
}

async function record(name: string, release: EtcdRelease, workload: Workload): Promise<NamedRun> {
  const { Etcd3 } = await import("etcd3");
  const etcd = await startEtcd({ seed: 7, release });
  const followers = etcd.endpoints.filter((_, i) => `n${i + 1}` !== etcd.leader);
  const client = new Etcd3({ hosts: followers });
  await workload(client, etcd);
  client.close();
  const { seed, config, commands, at } = JSON.parse((await etcd.stop()).runFile());
  return { name, endsAt: at, spec: { seed, config }, commands };
}
