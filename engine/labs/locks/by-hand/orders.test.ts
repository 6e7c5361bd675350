/** A terminal request must match its system's request format. Otherwise the error names the invalid field. */
import { describe, expect, it } from "vitest";
import type { ProcessId } from "../../../bus/command.ts";
import { LOCK_SYSTEMS } from "../../../systems/all/running.ts";
import { runLabCase } from "../../../verify/lab-case.ts";
import { fairLab, who } from "../../cases/parts.ts";
import { call, etcdctlClient } from "../../cases/terminal.ts";

describe("a terminal request", () => {
  it("to etcd gets default values, also in nested messages", () => {
    const body = {
      compare: [{ target: "CREATE", key: "a", createRevision: 0 }],
      success: [{ requestPut: { key: "a", value: "b" } }],
    };
    expect(LOCK_SYSTEMS.etcd.terminal.order({ type: "call", method: "KV/Txn", body })).toMatchObject({
      body: {
        compare: [{ target: "CREATE", result: "EQUAL", key: "a", createRevision: 0 }],
        success: [{ requestPut: { key: "a", value: "b", lease: "0" }, requestRange: null }],
        failure: [],
      },
    });
  });
  it.each([
    ["etcd", { type: "call", method: "KV/Nothing" }, "method"],
    ["etcd", { type: "call", method: "toString" }, "method"],
    ["etcd", { type: "call", method: "KV/Put", body: { key: null } }, "body.key"],
    ["etcd", { type: "call", method: "KV/Put", body: { kay: "a" } }, "body.kay"],
    ["etcd", { type: "call", method: "KV/Txn", body: { success: [{ requestPut: 7 }] } }, "body.success.0.requestPut"],
    ["etcd", { type: "call", method: "Lease/LeaseGrant", body: { ttl: 1.5 } }, "body.ttl"],
    ["etcd", { type: "call", method: "KV/Range", body: { sortTarget: "AGE" } }, "body.sortTarget"],
    ["zookeeper", { type: "call", call: { call: "dance" } }, "call"],
    ["zookeeper", { type: "call", call: { call: "create", path: 5, data: "", mode: "EPHEMERAL" } }, "call.path"],
    ["redis", { args: ["GET", null] }, "args"],
    ["redis", { args: [] }, "args"],
  ] as const)("to %s that no library could send, %j, is refused for %s", (family, request, field) => {
    expect(() => LOCK_SYSTEMS[family].terminal.order(request)).toThrow(`${field} must be`);
  });
  it("that is invalid fails only its own client", () => {
    const lab = fairLab("mended", [etcdctlClient([call(0, "KV/Put", { key: 5 })]), who(0)]);
    const { view } = runLabCase({ id: "order", lab, seed: 1, steps: [], endsAt: 8, expect: [] });
    const [one, other] = view.clients;
    expect(one).toMatchObject({
      id: "c1" as ProcessId,
      state: "failed",
      error: "Error: body.key must be a text of bytes",
    });
    expect(other?.state).toBe("done");
  });
});
