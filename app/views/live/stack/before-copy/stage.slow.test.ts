import { beforeAll, expect, it } from "vitest";
import { lockNamed, MS, pictureOfLock, SECOND } from "../../../../../engine/index.ts";
import { LAB_SYSTEMS, usualProgramOf } from "../../../../../engine/api/lock-labs.ts";
import { loadLang } from "../../../../i18n/language.ts";
import { describeStack, ScriptedRun } from "../../../picture/testing.ts";
import { hasSurvivedByLuck } from "../choices.ts";
import { lastSoundGrant, stageCrash } from "./stage.ts";

beforeAll(() => loadLang("en"));

async function staged(script: string) {
  const scripted = await ScriptedRun.of(script);
  expect(await stageCrash(scripted.player, lastSoundGrant(scripted.view) as number)).toBe(true);
  const start = scripted.view.at;
  const lines = new Set<string>();
  while (scripted.view.at < start + 3 * SECOND) {
    await scripted.advance(scripted.view.at + (scripted.view.at < start + 100 * MS ? 5 : 100) * MS);
    lines.add(describeStack(scripted.view, "en")[0]!);
  }
  return { scripted, said: [...lines].join("\n") };
}

const SEEDS = Array.from({ length: Number(process.env["STACK_SEEDS"] ?? 3) }, (_, i) => i + 1);
const runsOf = (...programs: string[]) =>
  programs.flatMap((program) =>
    SEEDS.flatMap((seed) => [1, 8, 14, 21].map((time) => `run program=${program} seed=${seed}; at ${time}`)),
  );

it.each([
  ...runsOf("redis-token-published", "redis-timestamp-mended", "redis-token-counted servers=3 clients=12"),
  "run program=redis-token-published; at 8; crash n1; at 30",
])("Redis says OK to two clients: %s", async (script) => {
  const { said } = await staged(script);
  expect(said).toContain("holds the lock, but only n1 knows.");
  expect(said).toMatch(/(\w) and (\w) both think.* said OK to \1 before (n\d) had the key\. So \3 said OK to \2\./);
});

it.each([
  ...runsOf("etcd-fair-mended"),
  ...LAB_SYSTEMS.filter(
    (id) => lockNamed(id).excludes !== false && ![undefined, "redis"].includes(pictureOfLock(id)),
  ).flatMap((id) => [1, 9].map((time) => `run program=${usualProgramOf(id).id}; at ${time}`)),
  "run servers=5; at 8",
  "run; at 2; crash A; at 13",
])("a quorum says OK to nobody: %s", async (script) => {
  const { scripted, said } = await staged(script);
  expect(said).toMatch(/Only n\d has this write, so nobody is told OK\./);
  const { at } = scripted.view;
  await scripted.advance(at + 40 * SECOND);
  expect(scripted.view.lab!.overlaps).toEqual([]);
  expect(scripted.view.lab!.held.at(-1)!.from).toBeGreaterThan(at - 3 * SECOND);
});

it.each([
  ["run program=redis-token-published servers=1; at 2", "oneServer"],
  ["run servers=1; at 2", "oneServer"],
  ["run program=redis-token-published; at 0", "noHolder"],
  ["run program=redis-token-published; at 0; crash s1; at 8", "faults"],
  ["run; at 0; crash n3; at 8", "faults"],
])("%s cannot be staged", async (script, obstacle) => {
  expect(lastSoundGrant((await ScriptedRun.of(script)).view)).toBe(obstacle);
});

it.each([
  ["crash n1; at 3", true],
  ["crash n1; at 2.1", false],
  ["crash n2; at 3", false],
  ["crash n1; at 3; restart n1; at 4", false],
  ["cut n1 n2; at 7; crash n1; at 8", false],
])("after “%s” on Redis, the bar offers it: %s", async (faults, isOffered) => {
  const { view } = await ScriptedRun.of(`run program=redis-token-published; at 2; ${faults}`);
  expect(hasSurvivedByLuck(view)).toBe(isOffered);
});
