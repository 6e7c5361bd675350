import { expect, it } from "vitest";
import type { MemberView, ProcessId } from "../../../../../engine/index.ts";
import { EMPTY_MIRROR, type Mirror } from "../../../../shared/view/mirror.ts";
import { memberView } from "../../../../playback/store/testing.ts";
import { problemsOf, unstarted } from "./problems.ts";

const ids = (names: string): ProcessId[] => names.split(" ").filter(Boolean) as ProcessId[];

function viewOf({ voters = "n1 n2 n3", up = "n1", down = "", lost = "" }): Mirror {
  const conf = { voters: ids(voters), votersOutgoing: [], learners: [], learnersNext: [] };
  const some = (names: string, liveness: MemberView["liveness"]) =>
    ids(names).map((id) => [id, memberView(id, { conf, liveness })] as const);
  const members = new Map([...some(up, "running"), ...some(down, "crashed")]);
  return { ...EMPTY_MIRROR, members, recovery: { lost: ids(lost), restoreCount: 0 } };
}

it.each([
  ["one that is down mends itself", { up: "n1 n2", down: "n3" }, []],
  ["two that are down may come back", { down: "n2 n3" }, [{ is: "majority-lost", survivor: "n1", forGood: false }]],
  ["two that were taken away cannot", { lost: "n2 n3" }, [{ is: "majority-lost", forGood: true }]],
  ["nor can one whose address leads nowhere", { voters: "n1 m77" }, [{ is: "majority-lost", forGood: true }]],
  ["a wiped member is removed first", { up: "n1 n2", down: "n3", lost: "n3" }, [{ is: "disk-lost", id: "n3" }]],
  ["and then added", { voters: "n1 n2", up: "n1 n2", down: "n3", lost: "n3" }, [{ is: "removed", id: "n3" }]],
])("%s", (_, cluster, problems) => {
  expect(problemsOf(viewOf(cluster), 3)).toMatchObject(problems);
  expect(unstarted(viewOf(cluster))).toEqual([]);
});

it("a member that was never started is listed as unstarted, not as a problem", () => {
  const view = viewOf({ voters: "n1 n2" });
  expect([unstarted(view), problemsOf(view, 1)]).toEqual([["n2"], []]);
});

it("offers no snapshot of a member that has restarted without a quorum", () => {
  const etcd = { members: new Map([["n1", { id: "n1", alarms: [], isStarting: true }]]) } as unknown as Mirror["etcd"];
  expect(problemsOf({ ...viewOf({ down: "n2 n3" }), etcd }, 3)).toMatchObject([
    { is: "majority-lost", survivor: null },
  ]);
});
