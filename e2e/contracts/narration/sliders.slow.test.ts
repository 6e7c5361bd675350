/** Every slider's sentence is true at every value, by the independent oracle and in the player that shows it. */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { SliderPlayer } from "../../../app/playback/replay/slider-player.ts";
import type { Compute } from "../../../app/playback/playback.ts";
import { type Coordinator, isEqual, present, type ProcessId, TIMER_RULES } from "../../../engine/index.ts";
import { A, B } from "../../../engine/labs/cases/parts.ts";
import { NO_DOWNTIMES, type Plot, plotOf } from "../../../engine/api/replay.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { cardOf } from "../../../engine/story/sliders/card.ts";
import { SLIDERS } from "../../../engine/story/sliders/index.ts";
import { storyOfSlider } from "../../../engine/story/sliders/stories.ts";
import { createExtendedApi } from "../../../engine/worker/extended-api.ts";
import { replayOf } from "../../../scripts/test/replays.ts";
import { problemsOf } from "./check.ts";
import { type Snapshot, snapshotsOf } from "./oracle.ts";

const engine = createExtendedApi(ALL_SYSTEMS);

function playerOf(name: string) {
  const story = storyOfSlider(
    present(
      SLIDERS.find((slider) => slider.name === name),
      name,
    ),
    replayOf,
  );
  const runs: Plot[] = [];
  const recordReplay: Required<Coordinator>["recordReplay"] = async (plot, actions) => (
    runs.push(plot), replayOf(plot, actions)
  );
  const compute: Compute = (task) => task({ ...engine, recordReplay } as never);
  const player = new SliderPlayer({ story, replay: replayOf(story) }, compute, { autoplay: false });
  return { story, player, runs };
}

it.each(SLIDERS)("$name: each value shows its own sentence, and that is true", async ({ name, values }) => {
  const { player } = playerOf(name);
  for (const index of values.keys()) {
    await player.choose(index);
    expect(
      player.state.chapter.scenes.map((scene) => scene.index),
      `at ${values[index]}`,
    ).toEqual([index]);
    expect(problemsOf(player), `at ${values[index]}`).toEqual([]);
  }
  expect(new Set(player.control.values.map(({ tone }) => tone)).size).toBeGreaterThan(1);
});

it.each([
  ["pause", 14, 16],
  ["renewal", 6, 7],
  ["ttl", 5, 6],
  ["work", 10, 11],
  ["work", 9, 10],
  ["shortest-lease", 2, 5],
  ["members", 3, 4],
  ["waiters", 1, 2],
  ["crashes", 2, 3],
])("%s: the sentences at %d and %d are false of each other's run", async (name, ...pair) => {
  const { story, player } = playerOf(name);
  const [a = 0, b = 0] = pair.map((value) => player.control.values.findIndex((one) => one.value === value));
  for (const [said, run] of [
    [a, b],
    [b, a],
  ] as const) {
    player.enterScene(replayOf(plotOf(story, present(story.script.scenes[run], "a scene").branch)), said);
    expect(player.state.chapter.missed).toEqual([said]);
  }
});

it("a slider prepares each value once, nearest first, and then needs no engine", async () => {
  const { story, player, runs } = playerOf("pause");
  const { scenes } = story.script;
  const indexOf = (plot: Plot) => scenes.findIndex(({ branch }) => isEqual(plotOf(story, branch), plot));
  player.warmUp();
  await new Promise((resolve) => player.slider.subscribe(({ isPrepared }) => isPrepared && resolve(null)));
  const distances = runs.map((plot) => Math.abs(indexOf(plot) - player.control.initial));
  expect(distances).toEqual(distances.toSorted((a, b) => a - b));
  const prepared = runs.length;
  expect(prepared).toBeGreaterThanOrEqual(scenes.length - 1);
  for (const index of scenes.keys()) await player.choose(index);
  expect(runs).toHaveLength(prepared);
});

it("the label of the pause states how long A is paused", async () => {
  const { player } = playerOf("pause");
  for (const [index, { value }] of player.control.values.entries()) {
    await player.choose(index);
    const { from, to } = present(
      player.state.replay.account.spans.find(({ kind }) => kind === "paused"),
      "a pause",
    );
    expect(((to ?? NaN) - from) / 1e6).toBeCloseTo(value, 2);
  }
});

/** The sentences that state a computed duration, with the state that lasts for that long. */
const GAPS = [
  {
    name: "pause",
    patterns: [/resumes ([\d.]+) s after/, /过期 ([\d.]+) 秒后/],
    digits: 1,
    during: ({ processes, holder }: Snapshot) => processes.get(A)?.status === "paused" && holder !== A,
  },
  {
    name: "work",
    patterns: [/overlap for ([\d.]+) s/, /重叠了 ([\d.]+) 秒/],
    digits: 1,
    during: ({ believers }: Snapshot) => believers.length === 2,
  },
  {
    name: "ttl",
    patterns: [/nobody works for ([\d.]+) s/, /有 ([\d.]+) 秒没有客户端/],
    digits: 0,
    during: ({ processes, believers }: Snapshot) => processes.get(A)?.status === "down" && !believers.includes(B),
  },
] as const;

for (const { name, patterns, digits, during } of GAPS)
  it(`${name}: each stated gap is the one that the oracle measures`, () => {
    expect.hasAssertions();
    const slider = present(
      SLIDERS.find((one) => one.name === name),
      name,
    );
    for (const value of slider.values) {
      const plot = slider.plot(value);
      const { text } = slider.outcome(replayOf(plot), value);
      if (!patterns[0].test(text[0])) continue;
      const snapshots = snapshotsOf(plot, [], plot.endsAt * 1e6);
      const from = snapshots.find(during)?.at ?? NaN;
      const to = snapshots.find((one) => one.at > from && !during(one))?.at ?? NaN;
      for (const language of [0, 1] as const)
        expect(Number(patterns[language].exec(text[language])?.[1]), `at ${value}`).toBeCloseTo(
          (to - from) / 1e6,
          digits,
        );
    }
  });

it("a drag simulates only the values at which the engine is free, and ends on the last", async () => {
  const { player, runs } = playerOf("work");
  await Promise.all([0, 1, 2, 3, 4].map((index) => player.choose(index)));
  expect([runs.length, player.state.chapter.first, player.slider.getState().wanted]).toEqual([1, 4, null]);
});

it("a card on Learn shows what its slider does, and a wrongly declared tone is refused", () => {
  for (const slider of SLIDERS) {
    const { values, initial } = playerOf(slider.name).player.control;
    expect(values, slider.name).toMatchObject(cardOf(slider, replayOf).values);
    expect(cardOf(slider, replayOf).label, slider.name).toEqual(values[initial]!.label);
  }
  const wrong = { ...SLIDERS[0]!, tones: { 1: "good", 10: "warn", 17: "bad" } } as const;
  expect(() => storyOfSlider(wrong, replayOf)).toThrow('The slider pause is "bad" at 16');
});

it("a command withdraws the sentence", async () => {
  const { player } = playerOf("crashes");
  player.scrub(0);
  await player.dispatch({ type: "crash", process: "n5" as ProcessId });
  expect(player.state.chapter.missed).toEqual([player.control.initial]);
});

describe("the election experiment", () => {
  const { player } = playerOf("election-timeout");

  it.each(TIMER_RULES)("%s: is set up as in the paper, and a trial's downtime is that of its replay", async (rule) => {
    const trials = await engine.runFailovers(
      200,
      rule,
      Array.from({ length: 20 }, (_, i) => i * 10),
    );
    const delays = trials.map(({ plot, downtime }) => {
      const { account, servers, messages } = replayOf(plot);
      const crashed = account.spans.find(({ kind }) => kind === "down")?.from ?? NaN;
      const lengths = servers.map(({ log }) => log.findLast(([at]) => at <= crashed)?.[1].cells.length);
      expect(lengths).toEqual([4, 4, 3, 2, 1]);
      const beats = messages.filter(({ kind, from }) => kind === "heartbeat" && from === "n1").slice(-4);
      expect(beats.map(({ to, lost, at }) => [to, lost, at])).toEqual(
        ["n2", "n3", "n4", "n5"].map((id) => [id, undefined, beats[0]?.at]),
      );
      const elected = account.spans.find(({ kind, from }) => kind === "leader" && from > crashed)?.from ?? NaN;
      expect(Math.round((elected - crashed) / 1e3)).toBe(downtime);
      return (crashed - (beats[0]?.at ?? NaN)) / 1e3;
    });
    expect([Math.min(...delays) < 15, Math.max(...delays) > 60, Math.max(...delays) <= 75]).toEqual([true, true, true]);
  });

  it("is within 20% of the paper's median at 150 to 155 ms", async () => {
    const trials = await engine.runFailovers(155, "paper", [...Array(200).keys()]);
    const downtimes = trials.map(({ downtime }) => downtime ?? Infinity).sort((a, b) => a - b);
    expect(Math.abs((downtimes[99] ?? NaN) / 287 - 1)).toBeLessThan(0.2);
  });

  it("has the figures that its sentence and the manual state", async () => {
    const manual = readFileSync(new URL("../../../docs/reference/sliders.md", import.meta.url), "utf8").replaceAll(
      / +/g,
      " ",
    );
    for (const [index, { value }] of player.control.values.entries()) {
      await player.choose(index);
      const downtimes = () => player.slider.getState().downtimes[index] ?? NO_DOWNTIMES;
      await expect.poll(() => downtimes().paper.length, { timeout: 30_000 }).toBe(200);
      for (const rule of TIMER_RULES) {
        const results = downtimes()[rule];
        const elected = results.filter((ms) => ms !== null).sort((a, b) => a - b);
        const [stuck, median, slowest] = [200 - elected.length, elected[99], elected.at(-1)].map((n) =>
          n?.toLocaleString("en"),
        );
        const stated = `\\b${stuck === "0" ? slowest : stuck} [^,]*with (the )?${rule}`;
        expect(player.story.script.scenes[index]?.text[0]).toMatch(new RegExp(stated));
        const ms = (time: string | undefined) => (time === undefined ? "over 3 s" : `${time} ms`);
        expect(manual).toContain(
          `${value} ms | ${rule} | ${ms(median)} | ${ms(stuck === "0" ? slowest : undefined)} | ${stuck} |`,
        );
      }
    }
  });
});
