import { describe, expect, it } from "vitest";
import { SECOND } from "../../../engine/index.ts";
import type { ShownScene } from "../../../engine/replay.ts";
import { secondsOf, shotsOf } from "./pacing.ts";

const timeScale = [{ from: 0, to: 20 * SECOND, scene: 0, starts: 0, lasts: 20, speedChange: null }];
const sceneWith = (fields: object) => ({ from: 0, to: 20 * SECOND, stillTime: 8 * SECOND, ...fields }) as ShownScene;
/** Its only caption is due at 8 s. */
const OWN = { timeScale, scenes: [sceneWith({ moment: { isAuthored: true } })], poster: 12 * SECOND };
const BUILT_IN = { timeScale, scenes: [sceneWith({})], poster: 12 * SECOND };
const PLAIN = { timeScale, scenes: [] };
const spanOf = (from: number, to = 20) => ({ from: from * SECOND, to: to * SECOND });

describe("an animation", () => {
  it.each([
    ["a user's story", OWN, spanOf(0), 12],
    ["a user's story that starts before its first caption", OWN, spanOf(3), 12],
    ["a story whose poster precedes its first caption", { ...OWN, poster: 0 }, spanOf(0), 20],
    ["a built-in story", BUILT_IN, spanOf(0), 12],
    ["a story's part without its poster", BUILT_IN, spanOf(0, 10), 10],
    ["a run without scenes", PLAIN, spanOf(0), 20],
    ["a story's later part", OWN, spanOf(9), 9],
    ["a run's later part", PLAIN, spanOf(5), 5],
  ])("of %s opens on a telling moment", (_, clip, span, second) => {
    expect(shotsOf(clip, span, { seconds: 10, perSecond: 10 })[0]?.at).toBe(second * SECOND);
  });

  it.each([
    [0.2, 10],
    [3, 10],
    [19, 25],
    [120, 10],
  ])("of %d s at %d frames a second plays its first caption within 2 s, and ends on its end", (seconds, perSecond) => {
    const shots = shotsOf(OWN, spanOf(0), { seconds, perSecond });
    expect(shots).toHaveLength(seconds * perSecond);
    expect(shots.slice(Math.min(2 * perSecond, shots.length - 1))[0]?.at).toBeGreaterThanOrEqual(8 * SECOND);
    const played = shots.filter(({ isStill }) => !isStill).map(({ at }) => at);
    expect(played).toEqual(played.toSorted((a, b) => a - b));
    expect(shots.at(-1)?.at).toBe(20 * SECOND);
  });

  it("keeps the story's pace after its first caption, and still starts at the span's start", () => {
    const seconds = secondsOf(OWN, spanOf(0));
    const played = shotsOf(OWN, spanOf(0), { seconds, perSecond: 10 }).filter(({ isStill }) => !isStill);
    expect(seconds).toBeCloseTo(13.8);
    expect([played[0]?.at, played[10]?.at]).toEqual([0, 8 * SECOND]);
    expect(played.slice(10)).toHaveLength(119);
  });
});
