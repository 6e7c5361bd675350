/** Faults on real client processes. `engine/gateway/client-faults.slow.test.ts` checks their exact effects on a manual clock. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { describe, expect, it, onTestFinished } from "vitest";
import type { Call, Etcd, EtcdOptions, Report } from "../../bin/etcd.mjs";
import { TestGrpcClient } from "../../e2e/fixtures/gateway/client.ts";
import { readFaults } from "../gateway/faults/file.ts";
import { unreachableFaults } from "../gateway/faults/unreachable.ts";
import { replayed, SPEC } from "../../e2e/fixtures/gateway/test-session.ts";
import { processState } from "../../e2e/fixtures/process-state.ts";
import { UNKNOWN } from "./client-identity.ts";
import { ClientSignals, stopObstacles } from "./client-signals.ts";
import { HeadlessCluster, startEtcd } from "./cluster.ts";
import { checkOptions } from "./options.ts";
import { ProcessTree } from "./process-tree.ts";
import { SLOTS } from "../systems/etcd/external/view.ts";

const PATIENT = { timeout: 30_000 };
const base64 = (text: string): string => Buffer.from(text).toString("base64");
const KEY = { key: base64("/lock") };

/** Sends each request that it is given to etcd's JSON API, over connections that stay open. */
const CLIENT = `const http = require("node:http"), agent = new http.Agent({ keepAlive: true });
process.on("message", ([id, url, body]) => {
  const answer = async (response) => process.send([id, { status: response.statusCode, ...(await require("node:stream/consumers").json(response)) }]);
  http.request(url, { method: "POST", agent }, answer).on("error", () => {}).end(JSON.stringify(body));
});`;

function client(name: string, etcd: Etcd) {
  const child = spawn(process.execPath, ["-e", CLIENT], { argv0: name, stdio: ["ignore", "ignore", "inherit", "ipc"] });
  const waiting: ((response: object) => void)[] = [];
  child.on("message", ([id, response]: [number, object]) => waiting[id]?.(response));
  onTestFinished(() => void child.kill("SIGKILL"));
  const post = (path: string, body: object): Promise<object> =>
    new Promise((resolve) => child.send([waiting.push(resolve) - 1, `http://${etcd.endpoints[0]}/v3/${path}`, body]));
  const lock = async (ID: number): Promise<object> => {
    await post("lease/grant", { ID, TTL: 600 });
    return await post("lock/lock", { name: base64("/job"), lease: ID });
  };
  return { child, post, lock, state: () => processState(child.pid) };
}

async function cluster(options: EtcdOptions = {}): Promise<Etcd> {
  const etcd = await startEtcd(options);
  onTestFinished(async () => {
    await etcd.stop();
  });
  return etcd;
}

const warningsOf = ({ events }: Report): string[] =>
  events.flatMap((event) => (event.type === "warning" && event.message.startsWith("cannot") ? [event.message] : []));

function expectToReplay(report: Report): void {
  const { seed, config, ...record } = JSON.parse(report.runFile());
  expect(replayed({ ...record, spec: { seed, config } }).hash).toBe(report.hash);
}

describe.skipIf(process.platform === "win32")("a real client", () => {
  it("is stopped at its call, whose reply it reads when it is resumed", async () => {
    const etcd = await cluster({ faults: "when alice calls Put on /lock, pause the caller" });
    const alice = client("alice", etcd);
    const reply = alice.post("kv/put", KEY);
    await etcd.until("key /lock exists");
    await expect.poll(alice.state, PATIENT).toBe("stopped");
    expect(await etcd.inject("resume client alice")).toMatchObject({ targets: ["alice"] });
    expect(await reply).toMatchObject({ status: 200 });
    expectToReplay(await etcd.stop());
  });

  it("is resumed when the fault ends, and by stop", async () => {
    const etcd = await cluster({ faults: "when alice calls Put, pause the caller for 100ms" });
    const alice = client("alice", etcd);
    expect(await alice.post("kv/put", KEY)).toMatchObject({ status: 200 });
    expect(await etcd.inject("pause every client")).toMatchObject({ targets: ["alice"] });
    await expect.poll(alice.state, PATIENT).toBe("stopped");
    expect((await etcd.stop()).injected).toHaveLength(2);
    expect(alice.state()).toBe("running");
  });

  it("is killed as a waiter, and loses its lease as the holder", async () => {
    const etcd = await cluster();
    const [alice, bob] = [client("alice", etcd), client("bob", etcd)];
    await alice.lock(1);
    void bob.lock(2);
    const exit = once(bob.child, "exit");
    expect(await etcd.inject("kill a waiter")).toMatchObject({ targets: ["bob"] });
    expect(await exit).toEqual([null, "SIGKILL"]);
    expect(await client("bob", etcd).post("kv/put", KEY)).toMatchObject({ status: 200 });
    await etcd.inject("expire the lease of the holder");
    await etcd.until("a client has lost the lock");
    const report = await etcd.stop();
    expect(report.lost).toMatchObject([{ client: "alice", cause: "expired", held: true }]);
    expectToReplay(report);
  });

  it("loses one reply and has one request delayed, through inject", async () => {
    const etcd = await cluster();
    const alice = client("alice", etcd);
    const dropped = etcd.inject("when alice calls Put, drop the reply");
    expect(await alice.post("kv/put", KEY)).toMatchObject({ status: 503, code: 14 });
    expect(await dropped).toMatchObject({ targets: ["alice"] });
    const delayed = etcd.inject("when alice calls DeleteRange, delay the request by 1h");
    void alice.post("kv/deleterange", KEY);
    await delayed;
    expect(await alice.post("kv/range", KEY)).toMatchObject({ count: "1" });
    expectToReplay(await etcd.stop());
  });

  it("sees a compaction, a one-way partition and a graceful stop", async () => {
    const etcd = await cluster();
    const alice = client("alice", etcd);
    for (const _ of [1, 2]) await alice.post("kv/put", KEY);
    await etcd.inject("compact");
    await expect.poll(() => alice.post("kv/range", { ...KEY, revision: 2 }), PATIENT).toMatchObject({ code: 11 });
    await etcd.inject("partition n1 from client alice one way");
    const reply = alice.post("kv/deleterange", KEY);
    await etcd.until("key /lock is missing");
    await etcd.inject("heal");
    expect(await reply).toMatchObject({ deleted: "1" });
    const { targets } = await etcd.inject("stop the leader gracefully");
    await etcd.until(`${targets.join()} is down`);
    expect(etcd.leader).not.toBeNull();
    expectToReplay(await etcd.stop());
  });

  it("is told by GOAWAY that its member stops", async () => {
    const etcd = await cluster();
    const { session } = new TestGrpcClient(etcd.endpoints[0] as string);
    await once(session, "remoteSettings");
    const [[code]] = await Promise.all([once(session, "goaway"), etcd.inject("stop n1 gracefully")]);
    await etcd.until("n1 is down");
    expect(code).toBe(0);
    expectToReplay(await etcd.stop());
  });

  it("has its calls reported to onCall", async () => {
    const calls: Call[] = [];
    const etcd = await cluster({ onCall: (call) => calls.push(call) });
    const alice = client("alice", etcd);
    await alice.lock(1);
    await alice.post("lease/keepalive", { ID: 1 });
    await alice.post("kv/txn", { success: [{ request_range: KEY }] });
    await alice.post("kv/txn", { compare: [{ key: base64("锁") }], failure: [{ request_put: KEY }] });
    await fetch(`http://${etcd.endpoints[0]}/health`);
    await etcd.stop();
    expect(
      calls.map(({ client: name, method, key, isWrite, ttl, lock }) => [name, method, key, isWrite, ttl, lock]),
    ).toEqual([
      ["alice", "LeaseGrant", null, true, 600, null],
      ["alice", "Lock", "/job", true, null, null],
      ["alice", "LeaseKeepAlive", null, false, null, "holds"],
      ["alice", "Txn", "/lock", false, null, "holds"],
      ["alice", "Txn", "锁", true, null, "holds"],
    ]);
  });

  it.each([
    ["is not a descendant of the command", ProcessTree.forCommand()],
    ["no command was given", null],
  ])("is not signalled, and the fault not reported as injected: %s", async (reason, tree) => {
    const line = "whenever alice calls Put, kill the caller";
    const etcd = await HeadlessCluster.start(checkOptions({}), readFaults(line, SPEC.config), tree);
    onTestFinished(async () => {
      await etcd.stop();
    });
    const alice = client("alice", etcd);
    for (const _ of [1, 2]) expect(await alice.post("kv/put", KEY)).toMatchObject({ status: 200 });
    await expect(etcd.inject("pause client alice")).rejects.toThrow(reason);
    const report = await etcd.stop();
    expect([report.injected, report.untriggered, alice.state()]).toEqual([[], [line], "running"]);
    expect(warningsOf(report)).toEqual([
      expect.stringMatching(`^cannot kill alice: .*${reason}`),
      expect.stringMatching("^cannot pause"),
    ]);
  });

  it("in the cluster's own process is not paused", async () => {
    const etcd = await cluster();
    const refused = etcd.inject("when a client calls Put, pause the caller").catch(String);
    const response = await fetch(`http://${etcd.endpoints[0]}/v3/kv/put`, {
      method: "POST",
      body: JSON.stringify(KEY),
    });
    expect(await refused).toContain("same process");
    expect(response.status).toBe(200);
  });
});

it("inject refuses a timed trigger, and disarms a line that has timed out", async () => {
  const etcd = await cluster();
  await expect(etcd.inject("every 1s, compact")).rejects.toThrow('belongs in the option "faults"');
  await expect(etcd.inject("drop the reply")).rejects.toThrow("does not say which reply");
  await expect(etcd.inject("when a client calls Put, drop the reply", 0)).rejects.toThrow("within 0 ms");
  const response = await fetch(`http://${etcd.endpoints[0]}/v3/kv/put`, { method: "POST", body: JSON.stringify(KEY) });
  expect(response.status).toBe(200);
});

it("a client that cannot be identified is not signalled", () => {
  const warnings: string[] = [];
  const signals = new ClientSignals(
    ProcessTree.forCommand(),
    () => [UNKNOWN],
    (warning) => warnings.push(warning),
  );
  expect(SLOTS.some((slot) => signals.canStop(slot, "crash"))).toBe(false);
  expect(warnings).toEqual([expect.stringContaining("cannot be identified")]);
});

it("faults that the platform or the command line rules out are reported before the run", () => {
  const faults = readFaults("pause the holder\nkill the holder\npause the leader", SPEC.config);
  expect(unreachableFaults(faults, 3, stopObstacles(true, "linux"))).toEqual([]);
  expect(unreachableFaults(faults, 3, stopObstacles(true, "win32"))).toEqual([
    expect.stringMatching(/^line 1: .*no SIGSTOP/),
  ]);
  expect(unreachableFaults(faults, 3, stopObstacles(false))).toHaveLength(2);
});
