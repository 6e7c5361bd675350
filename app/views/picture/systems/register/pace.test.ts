import { describe, expect, it } from "vitest";
import { idleSpeedOf, paceLegs, SECOND } from "../../../../../engine/index.ts";
import { outlookOf } from "../../../../../engine/run/outlook.ts";
import { duringBeat } from "../../../../shared/view/beat.ts";
import { currentStep } from "../../model/chain.ts";
import { ScriptedRun } from "../../testing.ts";
import { registerChain } from "./chains.ts";

/** Plays at Auto speed. @returns the seconds for which each step is the current one, in their order */
async function play(scripted: ScriptedRun, seconds: number): Promise<Record<string, number>> {
  const { run, view } = scripted;
  const until = view.at + seconds * SECOND;
  const setting = { voters: view.memberIds.length, idleSpeed: idleSpeedOf(view), isAboutRaft: true };
  const shown: Record<string, number> = {};
  const outlook = outlookOf(await run.lookahead(), run.commands, until + SECOND);
  let before = view;
  for (const { to, speed, isBeat } of paceLegs(outlook, view.at, until, setting)) {
    const chain = registerChain(isBeat ? duringBeat(before, scripted.view) : scripted.view);
    const name = (chain && currentStep(chain)?.name) ?? "rest";
    shown[name] = (shown[name] ?? 0) + (to - scripted.view.at) / SECOND / speed;
    before = scripted.view;
    await scripted.advance(to);
  }
  return shown;
}

/** The steps that were the current one for long enough to be read, and not for so long that the page seems stuck. */
const readable = (shown: Record<string, number>): string[] =>
  Object.entries(shown).flatMap(([name, seconds]) => {
    if (name === "rest") return [];
    return seconds >= 0.5 && seconds <= 4.5 ? name : `${name} for ${seconds} s`;
  });

describe.each(["paper", "wide", "etcd"])("with the timing %s", (timing) => {
  it.each([3, 5, 9])(
    "each step of the first election, a write and a read has its time on %d members",
    async (members) => {
      const scripted = await ScriptedRun.of(`run raft timing=${timing} members=${members}; at 0`);
      expect(readable(await play(scripted, 3))).toEqual(["silence", "campaigns", "votes", "leads"]);
      await scripted.do("write x=1");
      expect(readable(await play(scripted, 1))).toEqual(["asks", "copies", "commits", "answers"]);
      await scripted.do("read linearizable");
      expect(readable(await play(scripted, 1))).toEqual(["reads", "confirms", "answers"]);
    },
  );
});

it("the endless campaigns of a minority are not slowed", async () => {
  const scripted = await ScriptedRun.of("run raft; at 1; split n1 n2; at 2");
  const { term } = [...scripted.view.members.values()][0]!;
  expect(await play(scripted, 1)).toEqual({ rest: 10 });
  expect([...scripted.view.members.values()][0]!.term).toBeGreaterThan(term);
});
