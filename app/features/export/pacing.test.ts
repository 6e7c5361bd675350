import { describe, expect, it } from "vitest";
import { SECOND } from "../../../engine/index.ts";
import { type Chapter, lengthOf, type ShownScene, type StoryScript, timeScaleOf } from "../../../engine/api/replay.ts";
import { secondsOf, shotsOf, timedChapter } from "./pacing.ts";

const TEXT = ["word ".repeat(30), ""] as const;
const sceneOf = (from: number, still: number, to: number, fields: object) =>
  ({
    from: from * SECOND,
    stillTime: still * SECOND,
    to: to * SECOND,
    title: ["Title", ""],
    text: TEXT,
    rests: true,
    ...fields,
  }) as unknown as ShownScene;
const chapterOf = (fields = {}) =>
  ({ scenes: [sceneOf(0, 2, 4, fields), sceneOf(4, 6, 6, fields)], slowed: [] }) as unknown as Chapter;
const SCRIPT = { speed: 1, poster: 3 } as StoryScript;
const STORY = timedChapter(SCRIPT, chapterOf());
const PLAIN = {
  timeScale: [{ from: 0, to: 6 * SECOND, scene: 0, starts: 0, lasts: 6, speedChange: null }],
  scenes: [],
};
const spanOf = (from: number, to = 6) => ({ from: from * SECOND, to: to * SECOND });

describe("an animation", () => {
  it.each([
    ["a story", STORY, spanOf(0), 3],
    ["a story's part without its poster", STORY, spanOf(0, 2), 2],
    ["a run without scenes", PLAIN, spanOf(0), 6],
    ["a story's later part", STORY, spanOf(4), 4],
    ["a run's later part", PLAIN, spanOf(5), 5],
  ])("of %s opens on a telling moment", (_, clip, span, second) => {
    expect(shotsOf(clip, span, { seconds: 10, perSecond: 10 })[0]?.at).toBe(second * SECOND);
  });

  it.each([
    [0.2, 10],
    [3, 10],
    [19, 25],
    [120, 10],
  ])("of %d s at %d frames a second only moves forwards, and ends on its end", (seconds, perSecond) => {
    const shots = shotsOf(STORY, spanOf(0), { seconds, perSecond });
    expect(shots).toHaveLength(seconds * perSecond);
    const played = shots.filter(({ isStill }) => !isStill).map(({ at }) => at);
    expect(played).toEqual(played.toSorted((a, b) => a - b));
    expect(shots.at(-1)?.at).toBe(6 * SECOND);
  });

  it("rests on each still, also on the one that it ends with", () => {
    const seconds = secondsOf(STORY, spanOf(0));
    const stills = shotsOf(STORY, spanOf(0), { seconds, perSecond: 10 }).filter(({ isStill }) => isStill);
    const framesAt = (second: number) => stills.filter(({ at }) => at === second * SECOND).length;
    expect(seconds).toBeCloseTo(0.8 + 6 + 2 * 3);
    for (const second of [2, 6]) expect(Math.abs(framesAt(second) - 30)).toBeLessThanOrEqual(1);
  });

  it("rests only for the words that it shows", () => {
    const authored = chapterOf({ moment: { isAuthored: true } });
    expect(lengthOf(STORY.timeScale)).toBeLessThan(lengthOf(timeScaleOf(chapterOf(), 1)) - 10);
    expect(timedChapter(SCRIPT, authored).timeScale).toEqual(timeScaleOf(authored, 1));
  });
});
