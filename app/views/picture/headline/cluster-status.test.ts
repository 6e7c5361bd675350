import { type Mirror } from "../../../shared/view/mirror.ts";
import { clusterOf } from "../../../shared/view/facts.ts";
import { describe, expect, it } from "vitest";
import {
  majority,
  type MemberView,
  type ProcessId,
  sidesOf,
  leaderOf,
  newestConf,
  NO_STATUS,
  type LabView,
} from "../../../../engine/index.ts";
import { memberView } from "../../../playback/store/testing.ts";
import { headline as headlineOf, headlineSelector } from "./cluster-status.ts";

const id = (name: string): ProcessId => name as ProcessId;

const cluster = (...members: readonly MemberView[]) => new Map(members.map((one) => [one.id, one]));
const apart = (...pairs: readonly (readonly [string, string])[]): ReadonlySet<string> =>
  new Set(pairs.flatMap(([a, b]) => [`${a}>${b}`, `${b}>${a}`]));

function headline({
  members,
  cuts,
  servers = [],
  independent = false,
}: Pick<Mirror, "members" | "cuts"> & Partial<Pick<LabView, "servers" | "independent">>) {
  const conf = newestConf(members.values());
  const all = [...members.values()].map((one) => ({ ...one, conf: one.conf ?? conf }));
  const leader = leaderOf({ members: all, cuts })?.id ?? null;
  return headlineOf(
    clusterOf({ members, cuts, status: { ...NO_STATUS, leader }, lab: { servers, independent } as LabView }),
  );
}

describe("the headline", () => {
  it("names the leader of the highest term", () => {
    const conf = {
      voters: ["n1", "n2", "n3"].map(id),
      votersOutgoing: [],
      learners: [],
      learnersNext: [],
      autoLeave: false,
    };
    const members = cluster(
      memberView("n1", { role: "leader", term: 2, conf }),
      memberView("n2", { role: "leader", term: 3, conf }),
      memberView("n3", { term: 3 }),
    );
    expect(headline({ members, cuts: new Set() }).status).toEqual({ is: "leads", leader: "n2", term: 3 });
  });
  it("reports a leader that cannot reach a quorum", () => {
    const members = cluster(memberView("n1", { role: "leader" }), memberView("n2"), memberView("n3"));
    const cuts = apart(["n1", "n2"], ["n1", "n3"]);
    const { status, groups } = headline({ members, cuts });
    expect(status).toEqual({ is: "alone", leader: "n1", term: 1 });
    expect(groups).toEqual([["n2", "n3"], ["n1"]]);
  });
  it("calls a paused member the leader only until a majority is in a later term", () => {
    const statusWith = (...terms: readonly number[]) => {
      const others = terms.map((term, i) => memberView(`n${i + 2}`, { term }));
      const members = cluster(memberView("n1", { role: "leader", liveness: "paused" }), ...others);
      return headline({ members, cuts: new Set() }).status.is;
    };
    expect([statusWith(1, 1), statusWith(2, 1), statusWith(2, 2)]).toEqual(["leaderPaused", "leaderPaused", "waiting"]);
  });
  it("explains why no leader can be elected", () => {
    const down = cluster(
      memberView("n1"),
      memberView("n2", { liveness: "crashed" }),
      memberView("n3", { liveness: "crashed" }),
    );
    expect(headline({ members: down, cuts: new Set() }).status).toEqual({
      is: "majority-down",
      running: 1,
      members: 3,
      needed: 2,
    });
    const alone = cluster(memberView("n1"), memberView("n2"), memberView("n3"));
    const cuts = apart(["n1", "n2"], ["n1", "n3"], ["n2", "n3"]);
    expect(headline({ members: alone, cuts }).status).toEqual({ is: "majority-apart", members: 3, needed: 2 });
  });
  it("counts only voters in the leader's configuration, not learners or non-members", () => {
    const conf = { voters: [id("n1"), id("n2")], votersOutgoing: [], learners: [id("n3")], learnersNext: [] };
    const members = cluster(
      memberView("n1", { role: "leader", conf }),
      memberView("n2", { liveness: "crashed" }),
      memberView("n3", { conf }),
      memberView("n4"),
    );
    expect(headline({ members, cuts: new Set() })).toMatchObject({
      status: { is: "alone", leader: "n1" },
      up: 1,
      members: 2,
      learners: 1,
      joint: null,
    });
  });
  it("requires a majority of both halves of a joint configuration", () => {
    const conf = {
      voters: [id("n1"), id("n4"), id("n5")],
      votersOutgoing: [id("n1"), id("n2"), id("n3")],
      learners: [],
      learnersNext: [],
    };
    const up = [memberView("n1", { role: "leader", conf }), memberView("n4", { conf }), memberView("n5", { conf })];
    const old = [memberView("n2", { liveness: "crashed" }), memberView("n3", { liveness: "crashed" })];
    const all = headline({ members: cluster(...up, ...old), cuts: new Set() });
    expect(all.status.is).toBe("alone");
    expect(all.joint).toEqual({ voters: "n1 n4 n5", outgoing: "n1 n2 n3" });
    const down = [memberView("n1", { conf, liveness: "crashed" }), ...up.slice(1), ...old];
    expect(headline({ members: cluster(...down), cuts: new Set() }).status.is).toBe("majority-joint");
    const some = headline({ members: cluster(...up, memberView("n2"), ...old.slice(1)), cuts: new Set() });
    expect(some.status.is).toBe("leads");
  });
  it("distinguishes one candidate from several", () => {
    const one = cluster(memberView("n1", { role: "candidate", term: 4 }), memberView("n2"), memberView("n3"));
    expect(headline({ members: one, cuts: new Set() }).status).toEqual({ is: "campaign", candidate: "n1", term: 4 });
    const two = cluster(
      memberView("n1", { role: "candidate" }),
      memberView("n2", { role: "candidate" }),
      memberView("n3"),
    );
    expect(headline({ members: two, cuts: new Set() }).status).toEqual({ is: "campaigns", count: 2 });
  });
  it("an entry stays committed when the only member that knew of the commit crashes", () => {
    const members = cluster(
      memberView("n1", { commit: 9, liveness: "crashed" }),
      memberView("n2", { commit: 7 }),
      memberView("n3"),
    );
    expect(headline({ members, cuts: new Set() }).commit).toBe(9);
  });
  it("treats members as one group when they are connected through a third", () => {
    expect(sidesOf([id("n1"), id("n2"), id("n3")], apart(["n1", "n3"]))).toEqual([]);
  });
  it("requires more than half for a majority", () => {
    expect([1, 2, 3, 4, 5, 9].map(majority)).toEqual([1, 2, 2, 3, 3, 5]);
  });

  it("describes servers without elections by their primary, not by a leader", () => {
    const members = cluster(memberView("n1", { liveness: "crashed" }), memberView("n2"), memberView("n3"));
    const servers = [
      { id: id("n1"), role: "primary" },
      { id: id("n2"), role: "primary" },
      { id: id("n3"), role: "replica" },
    ] as const;
    const { status } = headline({ members, cuts: new Set(), servers });
    expect(status).toEqual({ is: "primaries", primaries: ["n2"], replicas: 1 });
  });

  it("counts a crashed server among the independent ones", () => {
    const members = cluster(memberView("n1", { liveness: "crashed" }), memberView("n2"), memberView("n3"));
    const servers = [...members.keys()].map((id) => ({ id, role: "primary" }) as const);
    const { status } = headline({ members, cuts: new Set(), servers, independent: true });
    expect(status).toEqual({ is: "independent", count: 3 });
  });
});

it("an entry stays committed when the only member that knew of the commit restarts and forgets it", () => {
  const select = headlineSelector();
  const commitAt = (at: number, commit: number): number =>
    select({
      at,
      members: cluster(memberView("n1", { commit }), memberView("n2", { commit: 5 })),
      cuts: new Set(),
      lab: null,
      status: NO_STATUS,
      recovery: { lost: [], restoreCount: 0 },
    }).commit;
  expect([commitAt(10, 6), commitAt(20, 4), commitAt(30, 7)]).toEqual([6, 6, 7]);
  // In the past it was not committed yet.
  expect(commitAt(5, 5)).toBe(5);
});
