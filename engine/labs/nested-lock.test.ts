/** Tests nested locking: a client that holds a lock acquires it again through a second mutex. */
import { describe, expect, it } from "vitest";
import { SECOND } from "../base/units.ts";
import { runLabCase } from "../verify/lab-case.ts";
import type { LabSystem } from "./catalog.ts";
import type { LockParams } from "./program.ts";
import { A, at, B, labOf, who } from "./cases/parts.ts";
import type { StoryStep } from "./case.ts";

function runVariant(system: LabSystem, variant: string, own: Partial<LockParams>, steps: readonly StoryStep[] = []) {
  const params = { ttl: 20 * SECOND, work: 2 * SECOND, beatFirst: SECOND, beatEvery: SECOND };
  const lab = labOf(system, variant, [who(0, { twice: true, ...own }), who(1)], params);
  return runLabCase({ id: "twice", lab, seed: 1, steps, endsAt: 12, expect: [] }).view;
}

describe("a second mutex of the same name", () => {
  it.each([
    ["etcd-mutex", "3.4"],
    ["etcd-mutex", "3.5"],
    ["etcd-mutex", "service"],
    ["etcd-election", "mended"],
  ] as const)("with %s %s is granted at once, and its unlock frees the first", (system, variant) => {
    const view = runVariant(system, variant, {});
    expect(view.overlaps).toMatchObject([{ first: A, second: B, why: "deleted" }]);
    expect(view.clients.map(({ state }) => state)).toEqual(["done", "done"]);
  });
  const queueing = [
    ["etcd-fair", "mended"],
    ["etcd-txn", "watch"],
    ["zookeeper", "mended"],
    ["redis-timestamp", "mended"],
    ["redis-token", "published"],
    ["redlock", "published"],
  ] as const;
  it.each(queueing)("with %s %s waits for the first, and no client makes progress", (system, variant) => {
    const view = runVariant(system, variant, {});
    expect(view.held).toMatchObject([{ client: A, to: null }]);
    expect(view.resource?.writes).toEqual([]);
  });
  it.each(queueing)("with %s %s gives up at its timeout, and the first stays held", (system, variant) => {
    const view = runVariant(system, variant, { limit: 3 * SECOND });
    expect(view.believed.map(({ client, from, to }) => [client, Math.round(((to ?? 0) - from) / SECOND)])).toEqual([
      [A, 5],
      [B, 2],
    ]);
    expect([view.overlaps, view.queue]).toEqual([[], []]);
  });
  it("is granted by Redis once the first has expired", () => {
    const view = runVariant("redis-token", "published", { ttl: SECOND / 2, retry: SECOND / 10, beatFirst: null });
    expect(view.held.map(({ client }) => client)).toEqual([A, A, B]);
  });
  it("ends with all its timers when the first is lost", () => {
    const pause = [at(1, { type: "pause", process: A }), at(7, { type: "resume", process: A })];
    const [a] = runVariant("etcd-fair", "mended", { ttl: 3 * SECOND }, pause).clients;
    expect(a).toMatchObject({ state: "gave-up", believes: false });
    expect(a?.threads.filter(({ step }) => step !== null)).toEqual([]);
  });
});
