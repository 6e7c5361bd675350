import { expect, it } from "vitest";
import { SECOND } from "../../../../../engine/index.ts";
import { outlookOf } from "../../../../../engine/run/outlook.ts";
import { paceLegs } from "../../../../../engine/trace/leg-pace.ts";
import { ScriptedRun } from "../../testing.ts";

/** The seconds of playback at Auto until the last leg of a typed text has arrived, and the number of beats. */
async function paceOf(text: string, before = "run etcd services=off; at 4") {
  const { run, view } = await ScriptedRun.of(`${before}; type ${text}`);
  const outlook = outlookOf(await run.lookahead(), run.commands, view.at + 2 * SECOND);
  const end = Math.max(...outlook.legs.filter(({ to }) => to === view.etcd!.console!.id).map((leg) => leg.end!));
  const course = paceLegs(outlook, view.at, end, { voters: 3 });
  const seconds = course.reduce((sum, { to, speed }, i) => sum + (to - (course[i - 1]?.to ?? view.at)) / speed, 0);
  return { seconds: seconds / SECOND, beats: course.filter(({ isBeat }) => isBeat).length };
}

it.each([
  ["put a 1", 1, 3.5],
  ["lease grant 60", 1, 3.5],
  ["del nothing", 0, 2.5],
  ["get a", 0, 2.4],
  ["get a --consistency=s", 0, 1.5],
])("%s is slowed", async (text, beats, least) => {
  const pace = await paceOf(text);
  expect(pace.beats).toBe(beats);
  expect(pace.seconds).toBeGreaterThan(least);
});

it("of twenty pasted commands, only the last write is slowed, and all take under 4 s", async () => {
  const puts = Array.from({ length: 18 }, (_, i) => `put k${i} v`);
  const { seconds, beats } = await paceOf([...puts, "get k1", "get k2"].join(" ↵ "));
  expect(beats).toBe(1);
  expect(seconds).toBeLessThan(4);
});

it("a typed command does not wait for a service's write", async () => {
  expect((await paceOf("put a 1", "run etcd; at 3.61")).beats).toBe(1);
});
