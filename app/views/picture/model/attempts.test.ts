/** What must outlast a long run, and what must not outlast an attempt. The pictures' contracts check the rest. */
import { beforeAll, expect, it } from "vitest";
import { SECOND } from "../../../../engine/index.ts";
import { sampleOf } from "../../../../engine/api/lock-labs.ts";
import { outlookOf } from "../../../../engine/run/outlook.ts";
import { paceLegs } from "../../../../engine/trace/leg-pace.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { accountFor } from "../../../shared/view/facts.ts";
import { lockHeadline } from "../headline/lock-headline.ts";
import { cardOf } from "../../stage/lock/card-text.ts";
import { drawnSystemOf } from "../by-system.ts";
import { STORY_MESSAGES } from "../../stage/words/messages.ts";
import { stringsFor } from "../../stage/words/prizes.ts";
import { allWrites, serversWith } from "../systems/redis/facts.ts";
import { ScriptedRun } from "../testing.ts";

const SET_NX = "run program=redis-token-published servers=2";

beforeAll(() => loadLang("en"));

it("a write that was copied stays so, after the new primary's list has dropped it", async () => {
  const { view } = await ScriptedRun.of(`${SET_NX}; at 1; crash n1; at 60`);
  const [first] = allWrites(view);
  expect(allWrites(view).filter(({ id }) => id === first!.id)).toHaveLength(1);
  expect(serversWith(view, first!)).toEqual(["n1", "n2"]);
});

it("a write that was not copied stays lost", async () => {
  const { view } = await ScriptedRun.of(`${SET_NX}; at 1; cut n1 n2; at 7; crash n1; at 70`);
  const own = view.redis!.histories.get(view.memberIds[0]!)!.writes;
  expect([own[0]!, own.at(-1)!].map((write) => serversWith(view, write))).toEqual([["n1", "n2"], ["n1"]]);
});

it("the lock's own view knows of WAIT too", async () => {
  const { view } = await ScriptedRun.of(`${SET_NX} replicas=1; at 1; cut n1 n2; at 6.5`);
  expect(lockHeadline(view, languageOf("en")).title).toBe("C has the key, and waits for a replica to confirm it");
});

it("a story's card does not answer a new key with the expiry of an old one", async () => {
  const { view } = await ScriptedRun.of(`${SET_NX}; at 1; cut n1 n2 s1; at 13`);
  const client = view.lab!.clients[0]!;
  const account = accountFor(view);
  const sample = { ...sampleOf(client, view.lab!, 0), id: client.id, isObserver: false };
  const { text } = cardOf(stringsFor(STORY_MESSAGES.en, { account }), sample, account, view.at);
  expect([client.standing, text[1]]).toEqual(["stale-holder", "No."]);
});

it("Auto gives the first of several setbacks the time to be read", async () => {
  const { run, view } = await ScriptedRun.of(`${SET_NX} replicas=1; at 1; cut n1 n2; at 7`);
  const until = view.at + 3 * SECOND;
  const outlook = outlookOf(await run.lookahead(), run.commands, until);
  const secondsOf = (halts: readonly number[]) =>
    paceLegs({ ...outlook, legs: [], halts }, view.at, until, { voters: 2 }).reduce(
      (sum, { to, speed }, i, all) => sum + (to - (all[i - 1]?.to ?? view.at)) / speed / SECOND,
      0,
    );
  expect(outlook.halts).toHaveLength(1);
  expect(secondsOf(outlook.halts!) - secondsOf([])).toBeGreaterThan(3);
});

it("a leader that has its quorum back is not stuck", async () => {
  const scripted = await ScriptedRun.of("run raft checkQuorum=false; at 1; cut n5 n1 n2 n3; write x=1 n5; at 1.06");
  const countOf = () => {
    const { lanes, chain } = drawnSystemOf(scripted.view).stack(scripted.view, languageOf("en"));
    return lanes.members(chain).find(({ id }) => id === "n5")?.count?.what[0];
  };
  expect(countOf()).toBe("stuck");
  await scripted.do("heal");
  expect([scripted.view.status.leader, countOf()]).toEqual(["n5", "confirmed"]);
});
