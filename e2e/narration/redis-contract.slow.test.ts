/** Under seeded random faults, all that Redis's picture shows must be true of its servers. */
import { beforeAll, expect, it } from "vitest";
import { loadLang } from "../../app/i18n/language.ts";
import { applyDelta, EMPTY_MIRROR, type Mirror } from "../../app/shared/view/mirror.ts";
import { linksOf } from "../../app/views/stage/faults.ts";
import { rngFor } from "../../engine/base/rng.ts";
import { MS, type ProcessId, SECOND } from "../../engine/index.ts";
import { declarationOf } from "../../engine/labs/catalog.ts";
import { labRunConfig, withProgram } from "../../engine/lock-labs.ts";
import { WatchedRedis } from "./stack/redis/testing.ts";
import type { Shown } from "./stack/shown.ts";
import { QUEUE } from "./stack/testing.ts";

const USUAL_SEEDS = process.env["NARRATION"] === "all" ? 5 : 1;
const SEEDS = Array.from({ length: Number(process.env["STACK_SEEDS"] ?? USUAL_SEEDS) }, (_, i) => i + 1);
const N1 = "n1" as ProcessId;

const LABS = [
  ["redis-token-published", 2, false],
  ["redis-token-published", 1, true],
  ["redis-token-counted", 3, false],
  ["redis-timestamp-mended", 2, true],
  ["redis-timestamp-published", 1, false],
  ["redis-timestamp-if-live", 2, false],
] as const;

beforeAll(() => loadLang("en"));

async function started(program: string, seed = 1, servers = 2, durable = false) {
  const lab = { ...withProgram(QUEUE.config.lab!, declarationOf(program)!), servers, setup: { durable } };
  const watched = new WatchedRedis({ seed, config: labRunConfig(lab) });
  await watched.skip(lab.warmUp);
  return watched;
}

it.each(LABS.flatMap((lab) => SEEDS.map((seed) => [...lab, seed] as const)))(
  "%s on %d servers, durable: %s, seed %d",
  async (program, servers, durable, seed) => {
    const watched = await started(program, seed, servers, durable);
    const played: Mirror[] = [];
    await watched.watch(SECOND);
    await watched.suffer(rngFor(seed, program), async (span) => {
      await watched.watch(span);
      played.push(watched.view);
      await watched.skip(MS);
    });
    await watched.watch(3 * SECOND);
    expect([...watched.lies]).toEqual([]);
    expect(watched.said.size).toBeGreaterThan(20);

    for (const view of played.reverse()) {
      watched.run.seek(view.at);
      expect(applyDelta(EMPTY_MIRROR, watched.run.keyframe()).redis).toEqual(view.redis);
    }
  },
);

async function lostLock(distort = (shown: Shown) => shown) {
  const watched = await started("redis-token-published");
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
      "n2 never got A’s key",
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
