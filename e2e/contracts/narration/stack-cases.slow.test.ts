/** Runs in which a picture could easily say something false. Each must keep its contract, and give the right words. */
import { beforeAll, expect, it } from "vitest";
import { loadLang } from "../../../app/i18n/language.ts";
import { lastSoundGrant, stageCrash } from "../../../app/views/live/stack/before-copy/stage.ts";
import { ScriptedRun } from "../../../app/views/picture/testing.ts";
import { MS } from "../../../engine/index.ts";
import type { Contract } from "./stack/contract.ts";
import { ETCD } from "./stack/etcd/contract.ts";
import { REDIS } from "./stack/redis/contract.ts";
import { REGISTER } from "./stack/register/contract.ts";
import { Watched } from "./stack/testing.ts";
import { ZOOKEEPER } from "./stack/zookeeper/contract.ts";

beforeAll(() => loadLang("en"));

const CONTRACTS: Record<string, unknown> = {
  redis: REDIS,
  zookeeper: ZOOKEEPER,
  raft: REGISTER,
  etcd: ETCD,
};

/** Watches a script from its first fault on. The line `before-copy` stands for that button. */
async function watchedThrough(script: string) {
  const [settings = "", ...lines] = script.split("; ");
  const scripted = new ScriptedRun(settings);
  for (const line of lines)
    await (line === "before-copy"
      ? stageCrash(scripted.player, Number(lastSoundGrant(scripted.view)))
      : scripted.do(line));
  const watched = new Watched(CONTRACTS[/redis|zookeeper|raft|etcd/.exec(settings)![0]] as Contract, scripted.spec);
  await watched.skip(scripted.run.commands[0]!.at);
  for (const { at, command } of [...scripted.run.commands, { at: scripted.view.at, command: null }]) {
    await watched.watch(at - watched.view.at - 4 * MS);
    await watched.skip(at - watched.view.at);
    if (command) watched.command(command);
    await watched.skip(0);
    await watched.check();
  }
  return watched;
}

const SET_NX = "run program=redis-token-published servers=2";
const WAIT = `${SET_NX} replicas=1`;
const WAIT_ON_THREE = "run program=redis-token-published servers=3 replicas=1";
const ZNODES = "run program=zookeeper-mended";

it.each([
  [`${WAIT}; at 1; crash n1; at 3`, ["WAIT had made sure that a replica had A’s key"]],
  [
    `${WAIT}; at 1; cut n1 n2; at 9`,
    [
      "C has the key, and waits for a replica to confirm it",
      "stuck: C is blocked in WAIT",
      "C gave up: no replica confirmed its key",
      "n2: A old key",
    ],
  ],
  [`${WAIT}; at 1; cut n1 n2; at 6.5; crash n1; at 9`, ["C gave up: its WAIT got no result"]],
  [`${WAIT_ON_THREE}; at 1; cut n1 n2; at 7; cut n3 n1 n2 s1 A B C; crash n1; at 12`, ["n2 is the new primary"]],
  [
    `${SET_NX}; at 1; cut n1 n2 s1; at 18`,
    ["A’s stamp: No. Its key is on n1, a replaced primary", "B and C still ask n1, the replaced primary"],
  ],
  [`${SET_NX}; at 1.3; pause n1; pause A; at 12`, [/^A’s stamp: No\..*[Ee]xpired/]],
  [`${SET_NX}; at 1; crash n1; at 3; restart n1; at 4.5`, ["n1 and n2 each act as the primary"]],
  [`${WAIT_ON_THREE}; at 1; crash n1; at 3`, ["WAIT had made sure only that some replica had it"]],
  [`${WAIT}; at 1; crash n2; at 9`, ["A: I give up."]],
  [
    `${ZNODES}; at 1; crash A; at 2; restart A; at 10`,
    ["A’s old session has expired", "done: A’s old znode is deleted"],
  ],
  [
    "run program=etcd-fair-mended; at 1; crash A; restart A; at 10",
    [/^A’s old lease has expired/, "done: A’s old key is deleted"],
  ],
  [`${SET_NX}; at 1; crash A; restart A; at 9`, ["A’s old key has expired"]],
  [`${SET_NX}; at 1; before-copy; at 12`, ["The old primary said OK to A before n2 had the key"]],
  [`${SET_NX}; at 1; crash n1; at 3; crash s1; restart n1; restart s1; at 8`, ["n1 is replica"]],
  [
    `${SET_NX}; at 1; cut n1 n2 s1; at 3; cut n2 s1; mend n1 s1; at 6`,
    ["n1 is the new primary", /^n2 does not know that n1/],
  ],
  [
    `${SET_NX}; at 1; cut n1 n2 s1; at 3; crash n2; at 4`,
    ["n1 has been replaced, but still acts as a primary", "The primary, n2, is down", "the holders’ bar: A holds"],
  ],
  [
    `${SET_NX}; at 1; cut n1 n2 s1 C; cut A n2 s1; cut B n2 s1; at 10; crash n2; at 11`,
    [/^the holders’ bar: C holds, \w stale/, "The primary, n2, is down"],
  ],
  [
    `${SET_NX}; at 1; cut n1 n2 s1; at 3; crash n2; at 3.5; mend n1 s1; at 6`,
    ["n1 is the new primary", "n1 took over with A’s key"],
  ],
  [`${SET_NX}; at 1; cut n1 n2 s1; at 3; pause n2; at 4`, ["The primary, n2, is paused"]],
  [
    `${SET_NX}; at 1; cut n1 n2 s1; at 3; crash n2; at 3.5; restart n2; at 4.5; heal; at 6`,
    ["n2 kept A’s key only in memory, and lost it in the crash", "A’s stamp: No. Its key is on n1, a replaced primary"],
  ],
  [
    `${SET_NX}; at 1; crash n2; cut n1 n2; restart n2; at 2; crash n2; restart n2; at 3`,
    ["n2 kept A’s key only in memory, and lost it in the crash"],
  ],
  [
    `${SET_NX}; at 1; cut n1 n2 s1; at 3; crash n2; at 3.5; crash n1; at 4`,
    ["The primary, n2, is down", "The sentinel reaches no replica that it could promote"],
  ],
  [`${SET_NX}; at 1; crash s1; crash n1; at 3`, ["n1’s key: no holder, not timed"]],
  [`${ZNODES}; at 8; before-copy; at 20`, [/nobody is told OK/, /no client relies on it/]],
  ["run program=etcd-fair-mended; at 8; before-copy; at 20", [/nobody is told OK/, /no client relies on it/]],
  [`${ZNODES}; at 1; crash n1; crash n2; at 10; restart n1; at 14`, ["B: I’m waiting for A’s old znode."]],
  [`${ZNODES}; at 1; pause B; at 15`, ["B’s session has expired, so it is no longer queued"]],
  ["run raft members=3; at 1; crash n1; slow-disk n3; write x=1; at 4", [/n3 ignored the request: its timer/]],
  ["run raft members=5; at 1; transfer n1; at 1.3", ["note: n5 hands over to n1."]],
  [
    "run raft members=3 initialLogs=[[1,1,2,2],[1,1],[1,1]]; at 0.001; crash n1; at 1",
    ["Entry 3 of term 2 is on 1 of 3, and will never commit: another entry is committed at its index"],
  ],
  ["run raft members=3 initialLogs=[[1],[1,2],[1,2]]; at 0.01; time-out n1; at 0.1", ["n1 asks for votes for term 3"]],
  [
    "run raft members=3; at 1; crash n1; at 1.02; pause n3; crash n2; at 2; restart n2; at 2.5; resume n3; at 2.6",
    [/n3 ignored the request: .+ paused/],
  ],
  ["run raft members=5; at 1; read linearizable; at 1.2", ["Client A: read, x is not set"]],
])("%s", async (script, expected) => {
  const watched = await watchedThrough(script);
  expect(watched.failures()).toBe("");
  const isSaid = (words: string | RegExp) =>
    [...watched.said].some((text) => (typeof words === "string" ? text === words : words.test(text)));
  const unsaid = expected.filter((words) => !isSaid(words));
  expect(unsaid, unsaid.join("\n")).toEqual([]);
});
