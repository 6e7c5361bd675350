/** Under seeded random faults, all that ZooKeeper's picture shows must be true of its servers. */
import { beforeAll, expect, it } from "vitest";
import { loadLang } from "../../../app/i18n/language.ts";
import { rngFor } from "../../../engine/base/rng.ts";
import { SECOND } from "../../../engine/index.ts";
import { declarationOf } from "../../../engine/labs/catalog.ts";
import { labRunConfig, withProgram } from "../../../engine/api/lock-labs.ts";
import { sampleOf } from "../../../scripts/test/sample.ts";
import type { Shown } from "./stack/shown.ts";
import { missedWrongNames, QUEUE, seedsOf, Watched } from "./stack/testing.ts";
import { ZOOKEEPER } from "./stack/zookeeper/contract.ts";

const SEEDS = seedsOf(12);
const VARIANTS = ["mended", "published", "herd", "expired-only", "asks-owner"];

beforeAll(() => loadLang("en"));

async function started(variant: string, seed = 1) {
  const lab = withProgram(QUEUE.config.lab!, declarationOf(`zookeeper-${variant}`)!);
  const watched = new Watched(ZOOKEEPER, { seed, config: labRunConfig(lab) });
  await watched.skip(lab.warmUp);
  return watched;
}

it.each(sampleOf(VARIANTS, 2).flatMap((variant) => SEEDS.map((seed) => [variant, seed] as const)))(
  "%s, seed %d",
  async (variant, seed) => {
    const watched = await started(variant, seed);
    // The views keep only the latest entries, holds and sessions.
    if (variant === "asks-owner") await watched.skip(120 * SECOND);
    await watched.watch(SECOND);
    await watched.suffer(rngFor(seed, variant));
    const healedAt = watched.view.at;
    await watched.watch(5 * SECOND);
    expect(watched.failures(20)).toBe("");

    await watched.skip(60 * SECOND);
    const holders = watched.view.lab!.believed.filter(({ from }) => from > healedAt).map(({ client }) => client);
    expect(new Set(holders).size).toBe(3);
    for (const { played, rebuilt } of watched.afterSeeking()) expect(rebuilt).toEqual(played);
  },
);

async function crashedLeader(distort = (shown: Shown) => shown) {
  const watched = await started("mended");
  watched.distort = distort;
  await watched.skip(SECOND);
  watched.run.command({ type: "crash", process: watched.view.status.leader! });
  await watched.watch(5 * SECOND);
  return watched;
}

it("the holder stops after the leader's crash, although its znode stays", async () => {
  const { lies, said } = await crashedLeader();
  expect([...lies]).toEqual([]);
  expect([...said]).toEqual(
    expect.arrayContaining(["A is disconnected, and stops", "Its znode stays", "the cell reconnect A, dimmed"]),
  );
});

it.each<[string, (shown: Shown) => Partial<Shown>]>([
  ["the wrong client", ({ title }) => ({ title: title.replace("A is disconnected", "B is disconnected") })],
  ["a term", ({ members }) => ({ members: members.map((one) => ({ ...one, label: `${one.label}, term 2` })) })],
  [
    "the words of a vote",
    ({ tokens }) => ({ tokens: tokens.map((one) => ({ ...one, text: one.text || "Vote for me" })) }),
  ],
  ["a queue in the wrong order", ({ keys }) => ({ keys: keys.toReversed() })],
  [
    "a reconnect that is not dimmed",
    ({ logs }) => ({
      logs: logs.map((log) => ({ ...log, cells: log.cells.map((cell) => ({ ...cell, isDimmed: false })) })),
    }),
  ],
])("the contract catches %s", async (_, mistake) => {
  const { lies } = await crashedLeader((shown) => ({ ...shown, ...mistake(shown) }));
  expect(lies.size).toBeGreaterThan(0);
});

it("the contract catches every wrong name in the steps of a handover, an expiry and an election", async () => {
  const watched = await started("mended");
  await watched.skip(40 * SECOND);
  const { missed, planted } = await missedWrongNames(watched, async () => {
    await watched.watch(6 * SECOND);
    watched.command(
      { type: "pause", process: watched.view.lab!.queue[0]!.client! },
      { type: "crash", process: watched.view.status.leader! },
    );
    await watched.watch(14 * SECOND);
  });
  expect(missed, missed.join()).toEqual([]);
  expect(planted).toBeGreaterThan(10);
});
