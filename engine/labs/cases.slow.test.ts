/** Every lock story meets its expectations, and some do so over a range of parameters. */
import { describe, expect, it } from "vitest";
import { SECOND } from "../base/units.ts";
import type { ProcessId } from "../bus/command.ts";
import type { LabView } from "../trace/lab-view.ts";
import { runLabCase } from "../verify/lab-case.ts";
import { LAB_CASES } from "./all-cases.ts";
import { DECLARED } from "./catalog.ts";
import { longLease } from "./locks/etcd-fair/cases/leaders.ts";
import { cancelled } from "./locks/etcd-service/cases/cancelled.ts";
import { inLockstep } from "./locks/optimistic/cases/basics.ts";
import type { LabCase } from "./case.ts";

const storyOf = (id: string): LabCase => LAB_CASES.find((story) => story.id === id) as LabCase;
const variableOf = (view: LabView, id: string, name: string): string | undefined =>
  view.clients.find((one) => one.id === id)?.variables.find((fact) => fact.name === name)?.value;

/** The story with a different number of clients than its fifty. */
function crowdOf(id: string, count: number): LabCase {
  const story = storyOf(id);
  const known = new Set(Array.from({ length: count }, (_, i) => `c${i + 1}`));
  const steps = story.steps.filter(
    ({ action }) => action.do !== "command" || !("client" in action.command) || known.has(action.command.client),
  );
  return { ...story, steps, lab: { ...story.lab, clients: story.lab.clients.slice(0, count) }, expect: [] };
}

describe("lock stories", () => {
  it("that are named in savedBy belong to that lock, and lose no update", () => {
    for (const { id, fixedBy = {} } of new Set(DECLARED.map(({ lock }) => lock)))
      for (const story of Object.values(fixedBy))
        expect(runLabCase(storyOf(story)).view).toMatchObject({ lab: id, resource: { lostUpdates: 0 } });
  });
  it("have unique ids", () => {
    expect(LAB_CASES.filter((story) => storyOf(story.id) !== story).map(({ id }) => id)).toEqual([]);
  });
  it.each(LAB_CASES.map((story) => [story.id, story] as const))("%s", (_id, story) => {
    expect(runLabCase(story).problems).toEqual([]);
  });
});

describe("an invalid story", () => {
  const story = storyOf("holder-ends-fair");
  const pause = (at: number) =>
    ({ when: { at }, action: { do: "command", command: { type: "pause", process: "c1" as ProcessId } } }) as const;
  it("reports which lab parameter is out of range", () => {
    const lab = { ...story.lab, clients: Array.from({ length: 51 }, () => ({ startAt: 0 })) };
    expect(() => runLabCase({ ...story, lab })).toThrow("clients is 51, and may be from 1 to 50");
  });
  it("reports a step that is out of order", () => {
    expect(() => runLabCase({ ...story, steps: [pause(9), pause(3)] })).toThrow("3 s comes after a later step");
  });
});

describe("the queue", () => {
  it.each([2, 5, 12])(
    "of %i at ZooKeeper causes n - 1, n(n - 1)/2 or (n - 1)² events depending on the recipe, in the same order",
    (n) => {
      const ids = Array.from({ length: n }, (_, i) => `c${i + 1}` as ProcessId);
      const counts = ["fifty-mended", "fifty-herd-at-once", "fifty-herd"].map((id) => {
        const { view } = runLabCase(crowdOf(id, n));
        expect(view.overlaps).toEqual([]);
        const holders = view.held.map(({ client }) => client);
        // Clients that arrive one by one are served in order. Simultaneous clients are numbered in any order.
        expect(id === "fifty-herd-at-once" ? new Set(holders) : holders).toEqual(
          id === "fifty-herd-at-once" ? new Set(ids) : ids,
        );
        return view.notifications;
      });
      expect(counts).toEqual([n - 1, (n * (n - 1)) / 2, (n - 1) ** 2]);
    },
  );
  it("at ZooKeeper wakes no waiter while others arrive, if each watches its predecessor", () => {
    const story = storyOf("fifty-mended");
    const storyResult = runLabCase({
      ...story,
      expect: [{ type: "watch-events", what: "NodeDeleted", count: 0, until: 9.9 }],
    });
    expect(storyResult.problems).toEqual([]);
  });
  it("of the Lock service has keys that are named by the lock and the lease in hex", () => {
    const { view } = runLabCase({ ...storyOf("service-queue"), endsAt: 7 });
    // The fifth request has no response yet.
    for (const { id } of view.clients.slice(0, 4)) {
      const lease = variableOf(view, id, "lease");
      expect(lease).toMatch(/^[0-9a-f]+$/u);
      expect(variableOf(view, id, "key")).toBe(`q/${lease}`);
    }
  });
});

describe("a new leader extends each lease to its TTL plus one second", () => {
  const seeds = [1, 2, 3, 4, 5, 6];
  it.each(seeds)("so that a dead holder's key goes 16 to 16.8 s later, checkpoints or not: seed %i", (seed) => {
    const story = storyOf("leader-and-holder-die");
    const believed = [false, true].map((checkpoints) => {
      const lab = { ...story.lab, setup: { checkpoints } };
      const leads: number[] = [];
      const { view } = runLabCase({ ...story, lab, seed, expect: [] }, ({ at, event }) => {
        if ("role" in event && event.role === "leader") leads.push(at);
      });
      return ((view.believed.at(-1)?.from ?? 0) - (leads.at(-1) ?? 0)) / SECOND;
    });
    for (const after of believed) {
      expect(after).toBeGreaterThanOrEqual(16);
      expect(after).toBeLessThanOrEqual(16.8);
    }
    expect(believed[0]).toBe(believed[1]);
  });
});

describe("writers in lockstep, without a lock", () => {
  it.each([2, 5, 20])("%i of them need n(n + 1)/2 attempts, and lose no update", (n) => {
    expect(runLabCase(inLockstep(n)).problems).toEqual([]);
  });
});

describe("a TTL that is not a whole number of seconds", () => {
  it("is rounded up for etcd, which supports only whole seconds", () => {
    const story = storyOf("holder-ends-fair");
    const lab = { ...story.lab, params: { ...story.lab.params, ttl: 1.5 * SECOND, beatFirst: 0.5 * SECOND } };
    expect(
      runLabCase({ ...story, lab: { ...lab, params: { ...lab.params, beatEvery: SECOND / 2 } } }).problems,
    ).toEqual([]);
  });
});

describe("a Lock call that is cancelled just as it is granted", () => {
  const limits = Array.from({ length: 25 }, (_, i) => 1.9 * SECOND + i * 10_000);
  it.each(limits)("after %i µs leaves the lock with the caller or the next waiter, and no orphaned key", (limit) => {
    const { view, problems } = runLabCase(cancelled(limit));
    expect(problems).toEqual([]);
    const [b] = view.believed.filter(({ client }) => client === "c2");
    const [c] = view.believed.filter(({ client }) => client === "c3");
    // B works for one second if its response arrives in time.
    const since = b === undefined ? view.believed[0]?.to : b.to;
    expect((c?.from ?? Number.POSITIVE_INFINITY) - (since ?? 0)).toBeLessThan(0.3 * SECOND);
    expect(view.queue).toEqual([]);
  });
});

describe("a long lease whose leader changes", () => {
  it("every 200 s never expires, because a checkpoint needs five minutes under one leader", () => {
    for (const checkpoints of [false, true]) {
      const story = longLease("each-200", checkpoints, 200, [
        { type: "never-believes", client: "c2" as ProcessId },
        { type: "final-holder", client: "c1" as ProcessId },
      ]);
      expect(runLabCase({ ...story, endsAt: 1_000 }).problems).toEqual([]);
    }
  });
});
