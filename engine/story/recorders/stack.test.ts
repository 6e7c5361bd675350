import { expect, it } from "vitest";
import { SECOND } from "../../base/units.ts";
import type { LabConfig } from "../../labs/config.ts";
import { leaseLab } from "../../labs/locks/kube-lease/labs.ts";
import { labOf, who } from "../../labs/stories/parts.ts";
import { ALL_SYSTEMS } from "../../scenario/systems.ts";
import { recordReplay } from "../record-replay.ts";
import { ONE_PUT } from "../scripts/etcd/one-put.ts";
import { labPlot } from "../scripts/locks/parts.ts";
import { rowsAt } from "../stack-replay.ts";

const stackOf = (lab: LabConfig) => recordReplay(ALL_SYSTEMS, { ...labPlot(lab, 1), hasStack: true }).stack;

it("records each stage of an entry, however brief, in a run without a lock", () => {
  const { entries, keys, members, lab } = recordReplay(ALL_SYSTEMS, { ...ONE_PUT, endsAt: 60 }).stack!;
  expect(entries.at(-1)?.[1].map(([, entry]) => entry?.stage)).toEqual(["proposed", "stored", "applied"]);
  expect(new Set(members.map(([, track]) => track.at(-1)?.[0])).size).toBe(3);
  expect([[...rowsAt(keys, SECOND).keys()], lab]).toEqual([["shop/open"], null]);
});

it("records a lock's queue and each client's main thread", () => {
  const params = { work: 0.4 * SECOND, writes: [0], again: true };
  const lab = labOf("etcd-fair", "mended", [who(0), who(0.2)], params, { resource: "counter" });
  const stack = stackOf(lab)!;
  expect(stack.lab).toEqual({ lock: "lock", goal: "lock", isEndless: true });
  expect([...rowsAt(stack.places, 0.35 * SECOND).values()]).toEqual([
    { client: "c1", order: 2, watches: null, expiresAt: null, span: null },
    { client: "c2", order: 3, watches: stack.keys[0]?.[0], expiresAt: null, span: null },
  ]);
  expect([...rowsAt(stack.places, 0.7 * SECOND).values()][0]?.client).toBe("c2");
  expect(stack.places[0]?.[1]).toHaveLength(2);
  expect(rowsAt(stack.clients, 0.35 * SECOND).get("c2")).toMatchObject({
    usesCounter: true,
    threads: [{ name: "main" }],
  });
});

it("times a Kubernetes Lease on the story's clock, since etcd has no lease for it", () => {
  const stack = stackOf(leaseLab("published", [who(0)]))!;
  const [place] = rowsAt(stack.places, SECOND).values();
  expect([stack.lab, place?.span]).toEqual([{ lock: "leader", goal: "lead" }, 15 * SECOND]);
  expect(place!.expiresAt! / SECOND).toBeCloseTo(15, 0);
});

it("records nothing for a lock that is not on etcd", () => {
  expect(stackOf(labOf("redis-token", "published", [who(0)], {}, { servers: 1 }))).toBeUndefined();
});
