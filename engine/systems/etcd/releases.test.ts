/** What changed between etcd's releases and can be seen by a client. */
import { describe, expect, it } from "vitest";
import { MS, SECOND } from "../../base/units.ts";
import { id, N1, ProbedCluster } from "../../../e2e/conformance/etcd/probe.ts";
import type { ProcessId } from "../../bus/command.ts";
import * as m from "./core/api/messages.ts";
import { create } from "./core/api/proto.ts";
import type { EtcdRelease } from "./core/releases.ts";

const DENIED = { message: "etcdserver: permission denied" };
const put = (given: Partial<m.PutRequest>) => create(m.RequestOp, { requestPut: create(m.PutRequest, given) });

/** Carries out a transaction as somebody who may write `e` and nothing else. */
function asWriter(release: EtcdRelease, operation: m.RequestOp): object {
  const cluster = new ProbedCluster(1, { etcd: { release } });
  for (const name of ["root", "eve"]) {
    cluster.call(N1, "Auth/UserAdd", { name, password: name });
    cluster.call(N1, "Auth/RoleAdd", { name });
    cluster.call(N1, "Auth/UserGrantRole", { user: name, role: name });
  }
  cluster.call(N1, "Auth/RoleGrantPermission", {
    name: "eve",
    perm: create(m.Permission, { permType: "WRITE", key: "e" }),
  });
  cluster.call(N1, "Auth/AuthEnable");
  const { token } = cluster.call<{ readonly token: string }>(N1, "Auth/Authenticate", { name: "eve", password: "eve" });
  return cluster.call(N1, "KV/Txn", { success: [operation] }, { token, hasLeader: false });
}

describe("permissions in a transaction", () => {
  it("are checked for nested transactions too, except in 3.4.23", () => {
    const nested = (key: string) =>
      create(m.RequestOp, { requestTxn: create(m.TxnRequest, { success: [put({ key })] }) });
    expect(asWriter("3.7.4", nested("e"))).toMatchObject({ succeeded: true });
    expect(asWriter("3.7.4", nested("x"))).toMatchObject(DENIED);
    expect(asWriter("3.4.23", nested("x"))).toMatchObject({ succeeded: true });
  });

  it("a put with prev_kv needs read permission, except in 3.4.23", () => {
    expect(asWriter("3.7.4", put({ key: "e", prevKv: true }))).toMatchObject(DENIED);
    expect(asWriter("3.4.23", put({ key: "e", prevKv: true }))).toMatchObject({ succeeded: true });
  });
});

describe("a leader that is paused in the middle of a read", () => {
  it.each([10, 20, 30, 40])("answers no later read with the old value (after %i ms)", (after) => {
    const cluster = new ProbedCluster(3);
    const old = cluster.leader as ProcessId;
    cluster.call(old, "KV/Put", { key: "a", value: "old" });
    cluster.start(old, "KV/Range", { key: "a" });
    cluster.pass(after * MS);
    cluster.order({ type: "pause", process: old });
    cluster.until(() => cluster.leader !== old);
    cluster.call(cluster.leader as ProcessId, "KV/Put", { key: "a", value: "new" });
    const late = cluster.start(old, "KV/Range", { key: "a" });
    cluster.pass(100 * MS);
    cluster.order({ type: "resume", process: old });
    cluster.until(() => cluster.answer(late) !== null);
    expect(JSON.stringify(cluster.answer(late))).toMatch(/"value":"new"|leader changed/u);
  });
});

describe("a learner", () => {
  it.each([
    ["3.7.4", 9],
    ["3.4.23", 14],
  ] as const)("of %s refuses a write with code %i", (release, code) => {
    const cluster = new ProbedCluster(1, { etcd: { release } });
    cluster.call(N1, "Cluster/MemberAdd", { peerUrls: ["http://n2:2380"], isLearner: true });
    cluster.order({ type: "spawn", process: id("n2") });
    cluster.pass(2 * SECOND);
    cluster.dial(id("n2"));
    expect(cluster.call(id("n2"), "KV/Put", { key: "a" })).toMatchObject({ code });
  });
});

describe("a streamed range", () => {
  function streamed(release: EtcdRelease, given: Partial<m.RangeRequest>) {
    const cluster = new ProbedCluster(1, { etcd: { release } });
    cluster.call(N1, "KV/Txn", { success: Array.from({ length: 40 }, (_, i) => put({ key: `k${i}` })) });
    const { call, got } = cluster.open(N1, "KV/RangeStream");
    cluster.send(N1, { type: "send", call, body: create(m.RangeRequest, { key: "k", rangeEnd: "l", ...given }) });
    cluster.until(() => cluster.answer(call) !== null || got.length === 3);
    return cluster.answer(call) ?? (got as m.RangeStreamResponse[]).map(({ rangeResponse }) => rangeResponse);
  }

  it("arrives in chunks of doubling size, and only the last has the header and the count", () => {
    expect(streamed("3.7.4", { limit: 35 })).toMatchObject([
      { header: null, kvs: { length: 10 }, count: 0 },
      { header: null, kvs: { length: 20 }, count: 0 },
      { header: { revision: 2 }, kvs: { length: 5 }, count: 40, more: true },
    ]);
  });

  it("cannot be sorted or filtered, and is not supported by 3.4.23", () => {
    expect(streamed("3.7.4", { sortOrder: "DESCEND" })).toMatchObject({ code: 12 });
    expect(streamed("3.7.4", { minModRevision: 2 })).toMatchObject({ code: 12 });
    expect(streamed("3.4.23", {})).toMatchObject({ code: 12 });
  });
});
