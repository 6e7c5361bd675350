import { describe, expect, it } from "vitest";
import { RELEASES } from "../../../engine/systems/etcd/core/releases.ts";
import { requiredRecordings } from "../recordings.ts";
import { CONDITIONS } from "./conditions.ts";
import { knownDifferences } from "./differences.ts";
import { type MatrixRecording, parseRecording } from "./recording.ts";
import { compare, faultMatrixSuite, replay } from "./suite.ts";

const FILES = requiredRecordings("etcd-faults");
const RECORDED = new Map(
  FILES.map(([, text]) => parseRecording(text)).map((each) => [`${each.etcd}/${each.name}`, each]),
);

describe("the fault matrix", () => {
  it.each(FILES)("%s differs from etcd only where docs/reference/etcd.md says so", async (name, text) => {
    expect(await faultMatrixSuite.run(name, text)).toBeNull();
  });

  it("has a recording of every condition for every release", () => {
    const expected = RELEASES.flatMap((release) => CONDITIONS.map(({ name }) => `${release}/${name}`));
    expect([...RECORDED.keys()].sort()).toEqual(expected.sort());
  });

  it("has a recording for every documented difference", () => {
    expect(knownDifferences().filter(({ release, condition }) => !RECORDED.has(`${release}/${condition}`))).toEqual([]);
  });

  it.each([
    ["leader-paused", ["follower: LeaseKeepAlive", "follower: afterwards: Range, the key with TTL 5", "follower: Put"]],
    ["restart-without-quorum", ["follower: Range, serializable", "follower: Snapshot", "follower: GET /version"]],
  ])("fails engine 8's rules in %s", async (condition, cells) => {
    const recording = RECORDED.get(`3.7.4/${condition}`) as MatrixRecording;
    const problems = compare(recording, await replay(recording, { engine: 8 }));
    expect([...problems.keys()]).toEqual(expect.arrayContaining(cells));
  });
});

describe("the comparison", () => {
  const recording = { name: "some-fault", etcd: "3.7.4", cells: new Map([["leader: Put", ["a", "b"]]]) };
  const documented = knownDifferences("| 3.7.4 | `some-fault` | `leader: Put` | a reason |");
  const outcome = (result: string) => new Map([["leader: Put", result]]);

  it("accepts any outcome of a race, and no other", () => {
    expect(compare(recording, outcome("b"), []).size).toBe(0);
    expect(compare(recording, outcome("c"), []).get("leader: Put")).toContain("differs");
  });

  it("accepts a documented difference only while it is one", () => {
    expect(compare(recording, outcome("c"), documented).size).toBe(0);
    expect(compare(recording, outcome("a"), documented).get("leader: Put")).toContain("remove it");
  });

  it("reports cells that only one side has", () => {
    expect([...compare(recording, new Map([["leader: Txn", "a"]]), []).keys()]).toEqual(["leader: Put", "leader: Txn"]);
  });
});
