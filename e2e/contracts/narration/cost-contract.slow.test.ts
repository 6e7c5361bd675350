/** The steady writer makes every outage cost something. The headline's faults, causes and figures must match the trace. */
import { beforeAll, expect, it } from "vitest";
import { loadLang } from "../../../app/i18n/language.ts";
import { ScriptedRun } from "../../../app/views/picture/testing.ts";
import { rngFor } from "../../../engine/base/rng.ts";
import { MS, SECOND } from "../../../engine/index.ts";
import { sentences } from "./stack/agreement.ts";
import { ETCD } from "./stack/etcd/contract.ts";
import { ETCD_SENTENCES } from "./stack/sentences.ts";
import { seedsOf, Watched } from "./stack/testing.ts";

const HEADLINE = { ...ETCD, checks: [sentences(ETCD_SENTENCES)] };
const STORE = "run etcd services=off writer=on";
const LOCK = "run writer=on";

beforeAll(() => loadLang("en"));

/** `watch` would stop at each of the writer's legs. */
async function sample(watched: Watched, span: number) {
  for (let left = span; left > 0; left -= 330 * MS) {
    await watched.skip(Math.min(left, 330 * MS));
    await watched.check();
  }
}

it.each([STORE, `${STORE} members=5`, LOCK].flatMap((settings) => seedsOf(6).map((seed) => [settings, seed] as const)))(
  "%s, seed %d",
  async (settings, seed) => {
    const watched = new Watched(HEADLINE, { ...new ScriptedRun(settings).spec, seed });
    await watched.skip(6 * SECOND);
    await watched.suffer(rngFor(seed, settings), (span) => sample(watched, span));
    await sample(watched, 3 * SECOND);
    expect(watched.failures()).toBe("");
  },
);

it.each([
  [`${STORE}; at 5; crash n2; at 17`, [/^n2 crashed$/, /^the leader changed once$/, /^One more failure stops all/]],
  [`${STORE}; at 5; slow-disk n2 4; at 13`, [/^n2 waits for its disk, and sends no heartbeats$/, /^n2 waited for/]],
  [
    `${STORE}; at 5; pause n1 n3; at 13; resume n1 n3; at 17`,
    [/^Writes have stalled for/, /^\d+ failed.* took effect(?: anyway)?$/],
  ],
  [`${STORE}; at 5; lossy n2 n1 50; at 6; cut-one-way n3 n1; at 7`, [/^Up to 50% of/, /^n1 cannot hear n3$/]],
  [`${STORE}; at 5; slow-network 3000; at 12`, [/^Messages between members take up to 3\ss$/]],
  [`${LOCK}; at 0.5; crash n1; at 3.5`, [/^A kept the lock through the stall$/]],
  [`${LOCK}; at 0.5; crash n1 n2; at 10; restart n1; at 13`, [/^the lock stayed with A meanwhile$/]],
  [`${LOCK}; at 0.5; slow-disk n1 4; at 3`, [/^A keeps the lock$/, /^none has failed so far$/]],
  [`${LOCK}; at 0.5; crash A n1; at 7; restart n1; at 14`, [/^A lost the lock while down$/]],
  [
    `${LOCK}; at 1.2; crash n2; cut n1 n3; at 3.3; heal; at 8.5; pause n3; at 10.6; resume n3; restart n2; at 14`,
    [/^Writes stalled twice/],
  ],
  [`${LOCK}; at 2; pause A; at 4; crash n1; at 16; restart n1; resume A; at 18`, [/^A lost the lock while paused$/]],
  [`${LOCK}; at 1; slow-network 400; at 3; slow-network 5; at 5`, [/^Writes took as long as 1\.6\ss$/]],
])("%s", async (script, expected) => {
  const { spec, run, view } = await ScriptedRun.of(script);
  const watched = new Watched(HEADLINE, spec);
  await watched.skip(run.commands[0]!.at);
  for (const { at, command } of run.commands) {
    await sample(watched, at - watched.view.at);
    watched.command(command);
  }
  await sample(watched, view.at - watched.view.at);
  expect(watched.failures()).toBe("");
  expect(expected.filter((words) => ![...watched.said].some((text) => words.test(text))).join("\n")).toBe("");
});
