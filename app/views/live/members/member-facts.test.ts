import { expect, it } from "vitest";
import type { EtcdView, ProcessId } from "../../../../engine/index.ts";
import { byId, etcdMirror, keyView, memberView } from "../../../playback/store/testing.ts";
import { liveFacts } from "./member-facts.ts";

const N2 = "n2" as ProcessId;
const RECEIVED = { stage: "received", process: N2, at: 1 };
const PENDING = { id: "1", member: N2, outcome: "pending", steps: [RECEIVED] };
const statusOf = (status: object) => new Map([[N2, status as never]]);

function factsOf(etcd: Partial<EtcdView>, logs = new Map()) {
  const view = etcdMirror(etcd, { at: 7, logs });
  return liveFacts(memberView(N2, { commit: 2, durable: 3 }), view, view.etcd!);
}

it("reads the member's own log and status", () => {
  const log = { firstIndex: 4, cells: [] };
  const facts = factsOf({ members: statusOf({ revision: 1, isStarting: true }) }, new Map([[N2, log]]));
  expect(facts).toMatchObject({ id: N2, at: 7, commit: 2, durable: 3, log, isStarting: true });
  expect(factsOf({})).toMatchObject({ log: { firstIndex: 1, cells: [] }, isStarting: false, revision: 1 });
});

it.each<[string, object, number]>([
  ["has arrived", {}, 1],
  ["is still on its way", { steps: [] }, 0],
  ["went to another member", { member: "n1" }, 0],
  ["was answered", { outcome: "done" }, 0],
  ["was given up by its client", { isCancelled: true }, 0],
])("counts a request that %s as waiting or not", (_, given, count) => {
  expect(factsOf({ requests: byId({ ...PENDING, ...given } as never) }).waiting).toBe(count);
});

it("has only the stages that a request passed on this member", () => {
  const steps = [RECEIVED, { stage: "proposed", process: "n1", at: 2 }];
  expect(factsOf({ requests: byId({ ...PENDING, steps } as never) }).steps).toEqual([RECEIVED]);
});

it.each([
  [2, -1, ["a@2"]],
  [4, -1, ["a@3", "b@4"]],
  [5, -1, ["a@3"]],
  [2, 4, undefined],
])("at revision %i, after a compaction at %i, has the keys %j", (revision, compactRevision, expected) => {
  const keys = byId(
    keyView("a", { revision: 2 }, { revision: 3 }),
    keyView("b", { revision: 4 }, { type: "delete", revision: 5 }),
  );
  const facts = factsOf({ revision: 5, compactRevision, keys, members: statusOf({ revision }) });
  expect(facts.revision).toBe(revision);
  expect(facts.keys?.map((key) => `${key.id}@${key.revision}`)).toEqual(expected);
});
