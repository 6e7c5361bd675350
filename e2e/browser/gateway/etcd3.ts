/** A client program for gateway tests. It runs npm's etcd3 against the endpoints in the environment. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { Etcd3 } from "etcd3";

const hosts = process.env["ETCD_URLS"]?.split(",") ?? [];
const GZIP: object = { "grpc.default_compression_algorithm": 2 };
const client = new Etcd3({ hosts, grpcOptions: GZIP });

const watcher = await client.watch().key("count").create();
const [[putEvent]] = await Promise.all([once(watcher, "put"), client.put("count").value(1)]);
assert.equal(String(putEvent.value), "1");
await watcher.cancel();

await client.stm().transact(async (tx) => await tx.put("count").value(Number(await tx.get("count")) + 1));
assert.equal(await client.lock("job").do(() => client.get("count").number()), 2);

const election = client.election("chief");
const campaign = await election.campaign("me").wait();
assert.equal(await election.leader(), "me");
await campaign.resign();

client.close();
// If a renewal is answered after its lease was revoked, etcd3 keeps a timer running for the lease's TTL.
process.stdout.write("all answered\n", () => process.exit(0));
