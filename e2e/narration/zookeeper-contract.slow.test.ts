/** Under seeded random faults, all that ZooKeeper's picture shows must be true of its servers. */
import { beforeAll, expect, it } from "vitest";
import { loadLang } from "../../app/i18n/language.ts";
import { applyDelta, EMPTY_MIRROR, type Mirror } from "../../app/shared/view/mirror.ts";
import { lastSoundGrant, stageCrash } from "../../app/views/live/stack/before-copy/stage.ts";
import { ScriptedRun } from "../../app/views/stage/stack/testing.ts";
import { rngFor } from "../../engine/base/rng.ts";
import { MS, SECOND } from "../../engine/index.ts";
import { declarationOf } from "../../engine/labs/catalog.ts";
import { labRunConfig, withProgram } from "../../engine/lock-labs.ts";
import type { Shown } from "./stack/shown.ts";
import { QUEUE, Watched } from "./stack/testing.ts";
import { WatchedZooKeeper } from "./stack/zookeeper/testing.ts";

const USUAL_SEEDS = process.env["NARRATION"] === "all" ? 5 : 1;
const SEEDS = Array.from({ length: Number(process.env["STACK_SEEDS"] ?? USUAL_SEEDS) }, (_, i) => i + 1);
const VARIANTS = ["mended", "published", "herd", "expired-only", "asks-owner"];

beforeAll(() => loadLang("en"));

async function started(variant: string, seed = 1) {
  const lab = withProgram(QUEUE.config.lab!, declarationOf(`zookeeper-${variant}`)!);
  const watched = new WatchedZooKeeper({ seed, config: labRunConfig(lab) });
  await watched.skip(lab.warmUp);
  return watched;
}

it.each(VARIANTS.flatMap((variant) => SEEDS.map((seed) => [variant, seed] as const)))(
  "%s, seed %d",
  async (variant, seed) => {
    const watched = await started(variant, seed);
    const played: Mirror[] = [];
    await watched.watch(SECOND);
    await watched.suffer(rngFor(seed, variant), async (span) => {
      await watched.watch(span);
      played.push(watched.view);
      await watched.skip(MS);
    });
    const healedAt = watched.view.at;
    await watched.watch(5 * SECOND);
    expect([...watched.lies]).toEqual([]);
    expect(watched.said.size).toBeGreaterThan(20);

    await watched.skip(60 * SECOND);
    const holders = watched.view.lab!.believed.filter(({ from }) => from > healedAt).map(({ client }) => client);
    expect(new Set(holders).size).toBe(3);

    for (const view of played.reverse()) {
      watched.run.seek(view.at);
      expect(applyDelta(EMPTY_MIRROR, watched.run.keyframe()).zookeeper).toEqual(view.zookeeper);
    }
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

it.each([
  ["zookeeper-mended", WatchedZooKeeper],
  ["etcd-fair-mended", Watched],
])("%s is true of a crash before the copy", async (program, Checked) => {
  const scripted = await ScriptedRun.of(`run program=${program}; at 8`);
  await stageCrash(scripted.player, lastSoundGrant(scripted.view) as number);
  const watched = new Checked(scripted.spec);
  for (const { at, command } of scripted.run.commands) {
    await watched.skip(at - watched.view.at);
    watched.run.command(command);
    await watched.watch(8 * MS);
  }
  await watched.watch(12 * SECOND);
  expect([...watched.lies]).toEqual([]);
  expect([...watched.said].join()).toMatch(/nobody is told OK.*no client relies on it/);
});
