/** A terminal client reports the response to each request. */
import { describe, expect, it } from "vitest";
import { SECOND } from "../../../base/units.ts";
import type { LabSystem } from "../../config.ts";
import { A, labOf, who } from "../../cases/parts.ts";
import { runLabCase } from "../../../verify/lab-case.ts";

/** Sends the requests 0.1 s apart, and returns their results. */
function typed(system: LabSystem, requests: readonly object[]): readonly string[] {
  const [variant, program] = system === "zookeeper" ? ["mended", "zookeeper-by-hand"] : ["published", "redis-by-hand"];
  const orders = requests.map((request, i) => ({ at: (i * SECOND) / 10, request }));
  const lab = labOf(system, variant, [who(0, { orders }, { program })]);
  const { view } = runLabCase({ id: "typed", lab, seed: 5, steps: [], endsAt: 5, expect: [] });
  const known = view.clients.find(({ id }) => id === A)?.variables ?? [];
  return known.map(({ value }) => value);
}

describe("terminal clients", () => {
  it("a Redis reply is formatted by type: nil, integer, string, array, error", () => {
    const lines = [
      ["SET lock a NX", "OK"],
      ["SET lock b NX", "(nil)"],
      ["GET lock", "a"],
      ["GET nothing", "(nil)"],
      ["TTL lock", "-1"],
      ["MGET lock nothing", "[a, (nil)]"],
      ["LRANGE nothing 0 -1", "[]"],
      ["INCR lock", "ERR value is not an integer or out of range"],
      ["WATCH lock", "OK"],
      ["SET lock c", "OK"],
      ["MULTI", "OK"],
      ["GET lock", "QUEUED"],
      ["EXEC", "(nil)"],
    ] as const;
    const came = typed(
      "redis-token",
      lines.map(([line]) => ({ args: line.split(" ") })),
    );
    expect(came).toEqual(lines.map(([, reply]) => reply));
    expect(typed("redis-token", [{ args: ["SET", "lock", ""] }, { args: ["GET", "lock"] }])).toEqual(["OK", '""']);
  });
  it("a ZooKeeper response is formatted by its content", () => {
    const calls = [
      [{ call: "create", path: "/a", data: "x", mode: "PERSISTENT" }, "/a"],
      [{ call: "create", path: "/a", data: "x", mode: "PERSISTENT" }, "NodeExists"],
      [{ call: "getData", path: "/a", watch: false }, "x"],
      [{ call: "setData", path: "/a", data: "y", version: -1 }, "version 1"],
      [{ call: "exists", path: "/b", watch: false }, "NoNode"],
      [{ call: "getChildren", path: "/a", watch: false }, "[]"],
      [{ call: "delete", path: "/a", version: -1 }, "OK"],
    ] as const;
    expect(
      typed(
        "zookeeper",
        calls.map(([call]) => ({ type: "call", call })),
      ),
    ).toEqual(calls.map(([, came]) => came));
  });
});
