import { describe, expect, it } from "vitest";
import { type ConfView, type ProcessId, placeIn } from "../../../../engine/index.ts";
import { membershipCommand, nextMemberId, stepsTo, type TargetRole } from "./membership.ts";

const ids = (text: string): readonly ProcessId[] => text.split(" ").filter(Boolean) as readonly string[] as ProcessId[];
const conf = (voters: string, outgoing = "", learners = "", next = ""): ConfView => ({
  voters: ids(voters),
  votersOutgoing: ids(outgoing),
  learners: ids(learners),
  learnersNext: ids(next),
});
const roles = (...pairs: readonly (readonly [string, TargetRole])[]): ReadonlyMap<ProcessId, TargetRole> =>
  new Map(pairs.map(([id, role]) => [id as ProcessId, role]));

describe("a member's role in a configuration", () => {
  it("can be in only the old or the new half of a joint configuration", () => {
    const joint = conf("n1 n2 n4", "n1 n2 n3", "", "n3");
    expect(ids("n1 n3 n4 n5").map((id) => placeIn(joint, id))).toEqual(["voter", "old", "new", "outside"]);
  });
  it("can be learner or non-member", () => {
    expect(ids("n2 n3").map((id) => placeIn(conf("n1", "", "n2"), id))).toEqual(["learner", "outside"]);
  });
});

describe("a change of membership", () => {
  it("uses the first free member id", () => {
    expect(nextMemberId(ids("n1 n2 n4"))).toBe("n3");
    expect(nextMemberId(ids("n1 n2 n3 n4 n5 n6 n7 n8 n9"))).toBeNull();
  });
  it("lists only the members whose role changes", () => {
    const steps = stepsTo(conf("n1 n2 n3", "", "n4"), roles(["n1", "voter"], ["n3", "outside"], ["n4", "voter"]));
    expect(steps).toEqual([
      { operation: "remove", id: "n3" },
      { operation: "add-voter", id: "n4" },
    ]);
  });
  it("goes through the leader; without steps it leaves a joint configuration", () => {
    expect(membershipCommand("n2" as ProcessId, [])).toEqual({
      type: "membership",
      member: "n2",
      transition: "auto",
      steps: [],
    });
  });
});
