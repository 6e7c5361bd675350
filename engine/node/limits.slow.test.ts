import { expect, it } from "vitest";
import { TestGrpcClient } from "../../e2e/fixtures/gateway/client.ts";
import * as m from "../systems/etcd/core/api/messages.ts";
import { create } from "../systems/etcd/core/api/proto.ts";
import { startEtcd } from "./cluster.ts";
import { readExploreLine, settingsOf } from "./explore/settings.ts";
import { optionsOf, readCommandLine } from "./flags.ts";

const put = (bytes: number) => (client: TestGrpcClient) =>
  client.call("KV/Put", { key: "k", value: "v".repeat(bytes) });
const txn = (count: number) => (client: TestGrpcClient) =>
  client.call("KV/Txn", {
    success: Array.from({ length: count }, (_, i) =>
      create(m.RequestOp, { requestPut: create(m.PutRequest, { key: `k${i}` }) }),
    ),
  });

it.each([
  ["--quota-backend-bytes=100000", put(1_000), put(200_000), /database space exceeded/],
  ["--max-request-bytes=1000", put(500), put(2_000), /request is too large/],
  ["--max-request-bytes=4000000", put(3_000_000), put(5_000_000), /larger than max \(\d+ vs\. 4524288\)/],
  ["--max-txn-ops=200", txn(200), txn(201), /too many operations/],
])("%s sets the limit", async (flag, within, beyond, error) => {
  const etcd = await startEtcd(optionsOf(readCommandLine([flag]).flags));
  const client = new TestGrpcClient(etcd.endpoints[0] as string);
  try {
    await within(client);
    await expect(beyond(client)).rejects.toThrow(error);
  } finally {
    client.session.destroy();
    await etcd.stop();
  }
});

it.each(["0", "-1"])("--quota-backend-bytes=%s accepts writes, as in etcd", async (quota) => {
  const etcd = await startEtcd(optionsOf(readCommandLine([`--quota-backend-bytes=${quota}`]).flags));
  const client = new TestGrpcClient(etcd.endpoints[0] as string);
  try {
    await expect(put(200_000)(client)).resolves.toBeDefined();
  } finally {
    client.session.destroy();
    await etcd.stop();
  }
});

it("explore passes the limits on to its reruns, and names the flag of a wrong one", () => {
  const settings = (flag: string) => settingsOf(readExploreLine([flag, "--", "true"]));
  expect(settings("--max-txn-ops=5")).toMatchObject({ cluster: { maxTxnOps: 5 }, clusterArgs: ["--max-txn-ops", "5"] });
  expect(() => settings("--quota-backend-bytes=2GB")).toThrow("--quota-backend-bytes 2GB: The quota must be");
});

it("refuses timers outside etcd's limits, and gives the others to the run", async () => {
  const start = (...flags: string[]) => startEtcd(optionsOf(readCommandLine(flags).flags));
  await expect(start("--heartbeat-interval=500")).rejects.toThrow(
    /The default election timeout is 1000, .* from 2500 .* to 50000/,
  );
  const etcd = await start("--heartbeat-interval=50", "--election-timeout=250");
  expect((await etcd.stop()).runFile()).toMatch(/"timers": ?\{\s*"heartbeatMs": ?50,\s*"electionMs": ?250\s*\}/);
});
