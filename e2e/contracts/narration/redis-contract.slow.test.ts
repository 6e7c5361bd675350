/** Under seeded random faults, all that Redis's picture shows must be true of its servers. */
import { beforeAll, expect, it } from "vitest";
import { loadLang } from "../../../app/i18n/language.ts";
import { accountFor } from "../../../app/shared/view/facts.ts";
import { linksOf } from "../../../app/views/stage/faults.ts";
import { rngFor } from "../../../engine/base/rng.ts";
import { MS, type ProcessId, SECOND } from "../../../engine/index.ts";
import { declarationOf } from "../../../engine/labs/catalog.ts";
import { labRunConfig, withProgram } from "../../../engine/api/lock-labs.ts";
import { sampleOf } from "../../../scripts/test/sample.ts";
import { REDIS } from "./stack/redis/contract.ts";
import type { Shown } from "./stack/shown.ts";
import { missedWrongNames, QUEUE, seedsOf, Watched } from "./stack/testing.ts";

const SEEDS = seedsOf(5);
const N1 = "n1" as ProcessId;

const LABS: { program: string; servers: number; durable?: true; replicas?: number; limit?: number; after?: number }[] =
  [
    { program: "redis-token-published", servers: 2 },
    { program: "redis-token-published", servers: 1, durable: true, limit: 6 * SECOND },
    { program: "redis-token-published", servers: 2, replicas: 1 },
    { program: "redis-token-published", servers: 3, replicas: 1, durable: true },
    { program: "redis-token-counted", servers: 4, replicas: 2, limit: 8 * SECOND },
    { program: "redis-token-counted", servers: 3, after: 120 * SECOND },
    { program: "redis-timestamp-mended", servers: 2, durable: true },
    { program: "redis-timestamp-published", servers: 1 },
    { program: "redis-timestamp-if-live", servers: 2 },
  ];

beforeAll(() => loadLang("en"));

async function started({ program, servers, durable, replicas = 0, limit, after = 0 }: (typeof LABS)[number], seed = 1) {
  const usual = withProgram(QUEUE.config.lab!, declarationOf(program)!);
  const params = { ...usual.params, replicas, limit: limit ?? null };
  const lab = { ...usual, params, servers, fenced: servers % 2 === 0, setup: { durable: durable ?? false } };
  const watched = new Watched(REDIS, { seed, config: labRunConfig(lab) });
  await watched.skip(lab.warmUp + after);
  return watched;
}

it.each(sampleOf(LABS, 2).flatMap((lab) => SEEDS.map((seed) => [lab, seed] as const)))(
  "%j, seed %d",
  async (lab, seed) => {
    const watched = await started(lab, seed);
    await watched.watch(SECOND);
    await watched.suffer(rngFor(seed, JSON.stringify(lab)));
    await watched.watch(3 * SECOND);
    expect(watched.failures(20)).toBe("");
    for (const { played, rebuilt } of watched.afterSeeking()) expect(rebuilt).toEqual(played);
  },
);

it("the contract catches every wrong name in the steps of a handover with WAIT, an expiry and a failover", async () => {
  const watched = await started({ program: "redis-token-published", servers: 3, replicas: 1, after: 40 * SECOND });
  const { missed, planted } = await missedWrongNames(watched, async () => {
    await watched.watch(6 * SECOND);
    watched.command({ type: "pause", process: watched.view.lab!.queue[0]!.client! }, { type: "crash", process: N1 });
    await watched.watch(11 * SECOND);
  });
  expect(missed, missed.join()).toEqual([]);
  expect(planted).toBeGreaterThan(12);
});

it("a key that has expired is called so until Redis deletes it", async () => {
  const watched = await started(LABS[0]!);
  await watched.watch(SECOND);
  watched.command({ type: "pause", process: watched.view.lab!.queue[0]!.client! });
  await watched.watch(9 * SECOND);
  expect([...watched.lies]).toEqual([]);
  expect([...watched.said]).toEqual(expect.arrayContaining(["n1: A expired key", "n2: A expired key"]));
});

it("a former primary has no crown, and the last note on it is that it has become a replica", async () => {
  const watched = await started(LABS[0]!);
  watched.command({ type: "crash", process: N1 });
  await watched.watch(2 * SECOND);
  watched.command({ type: "restart", process: N1 });
  await watched.watch(3 * SECOND);
  expect([...watched.lies]).toEqual([]);
  const notes = accountFor(watched.view).events.filter(({ process }) => process === N1);
  expect(notes.map(({ what }) => what).slice(-2)).toEqual(["became-primary", "became-replica"]);
});

async function lostLock(distort = (shown: Shown) => shown) {
  const watched = await started(LABS[0]!);
  watched.distort = distort;
  watched.run.command({ type: "cut", links: linksOf(N1, watched.view.memberIds) });
  await watched.watch(200 * MS);
  watched.run.command({ type: "crash", process: N1 });
  await watched.watch(SECOND);
  return watched;
}

it("a lost lock is explained", async () => {
  const { lies, said } = await lostLock();
  expect([...lies]).toEqual([]);
  expect([...said]).toEqual(
    expect.arrayContaining([
      "A holds the lock, but only n1 knows",
      "failed: n2 never got A’s key",
      "The old primary said OK to A before n2 had the key",
    ]),
  );
});

it.each<[string, (shown: Shown) => Partial<Shown>]>([
  [
    "a copy that never came",
    ({ detail }) => ({ detail: detail.replace(/The old primary had.*/, "The copy had arrived in time.") }),
  ],
  ["the wrong client", ({ detail }) => ({ detail: detail.replace("said OK to A", "said OK to C") })],
  ["the wrong server", ({ title }) => ({ title: title.replace("only n1", "only n2") })],
  [
    "a step to come that no rule knows",
    ({ steps }) => ({
      steps: steps.map((one) => (one.state === "to-come" ? { ...one, text: "n9 loses every key" } : one)),
    }),
  ],
  ["an unknown sentence", () => ({ beside: "They are queued." })],
  [
    "a replica with the primary's key",
    ({ members }) => ({ members: members.map((one) => ({ ...one, count: members[0]!.count })) }),
  ],
  [
    "a solid cell on one server",
    ({ logs }) => ({
      logs: logs.map((log) => ({ ...log, cells: log.cells.map((cell) => ({ ...cell, isSolid: true })) })),
    }),
  ],
])("the contract catches %s", async (_, mistake) => {
  const { lies } = await lostLock((shown) => ({ ...shown, ...mistake(shown) }));
  expect(lies.size).toBeGreaterThan(0);
});
