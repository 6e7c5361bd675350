/** Every lesson keeps time with its captions. See "Pace" in docs/internals/writing-stories.md. */
import { beforeAll, describe, expect, it } from "vitest";
import { replayOf } from "../../scripts/test/replays.ts";
import { inMicros } from "../base/units.ts";
import { NARRATED_STORIES } from "./catalog.ts";
import { type Chapter, withTail } from "./chapter.ts";
import { violatedAt, witnessedAt } from "./claims.ts";
import { firstAt } from "./facts.ts";
import { readingSeconds, timeScaleOf } from "./pace.ts";
import type { Replay } from "./replay.ts";
import { TWO_OWNERS } from "./scripts/locks/two-owners.ts";
import { solveChapter } from "./solved.ts";
import type { ScriptedStory, StoryScene } from "./story.ts";
import { endOf, exactlyAt, instantAt, isRest, lengthOf, type TimeScale } from "./time-scale.ts";

const TRAVEL_SECONDS_MAX = 6;

interface Played {
  readonly story: ScriptedStory;
  readonly replay: Replay;
  readonly chapter: Chapter;
  readonly timeScale: TimeScale;
}

function played(story: ScriptedStory, first = 0): Played {
  const { replay, chapter } = solveChapter(replayOf, story, first);
  return { story, replay, chapter, timeScale: timeScaleOf(chapter, story.script.speed) };
}

/** The numbers of the scenes that do not rest where their script says, or whose text is not true there. */
function untimelyScenes({ story, replay, chapter }: Played): number[] {
  return chapter.scenes.flatMap(({ index, from, stillTime, claims, rests }) => {
    if (index === null) return [];
    const { still } = story.script.scenes[index]!;
    const chosen = typeof still === "number" ? inMicros(still) : still && firstAt(still, replay, from);
    const span = { from, to: stillTime };
    const isTrue =
      witnessedAt(claims, replay, span) !== null && violatedAt(claims, replay, { from, to: stillTime + 1 }) === null;
    return rests && isTrue && stillTime === (chosen ?? stillTime) ? [] : index + 1;
  });
}

function slowTravels({ chapter, timeScale }: Played): number[] {
  return chapter.scenes.flatMap(({ index }, i) => {
    const seconds = lengthOf(timeScale.filter(({ scene, phase }) => scene === i && phase === "travel"));
    return seconds > TRAVEL_SECONDS_MAX ? (index ?? 0) + 1 : [];
  });
}

const CHAPTERS = NARRATED_STORIES.flatMap((story) =>
  story.script.scenes.flatMap(({ chapter }, i) => (i === 0 || chapter ? [[story.id, i + 1, story] as const] : [])),
);

describe.each(CHAPTERS)("%s, from scene %i", (_, number, story) => {
  let run: Played;
  beforeAll(() => {
    run = played(story, number - 1);
  }, 60_000);

  it("rests in each scene where its claims have come true", () => expect(untimelyScenes(run)).toEqual([]));

  it("reaches each next caption within six seconds", () => expect(slowTravels(run)).toEqual([]));

  it("does not end before its poster, nor before the outcome that its heading states", () => {
    const { chapter, replay } = run;
    const { poster, titleClaims, scenes } = story.script;
    const claims = scenes[number - 1]?.chapter?.headingClaims ?? titleClaims;
    expect(witnessedAt(claims, replay, { from: 0, to: chapter.to })).not.toBeNull();
    if (number > 1) return;
    expect(inMicros(poster)).toBeGreaterThanOrEqual(chapter.from);
    expect(inMicros(poster)).toBeLessThanOrEqual(chapter.to);
  });

  it("shows each caption in black for its reading time, and its still for three seconds or more", () => {
    const { chapter, timeScale } = run;
    for (const [i, shown] of chapter.scenes.entries()) {
      const own = timeScale.filter(({ scene, phase }) => scene === i && phase !== "travel");
      expect(lengthOf(own) + 1e-6).toBeGreaterThanOrEqual(readingSeconds(shown));
      expect(own.filter(isRest).map(({ from, lasts }) => [from, lasts >= 3])).toEqual(
        shown.index === null ? [] : [[shown.stillTime, true]],
      );
    }
  });
});

describe("a planted mistake is found", () => {
  const withScene = (index: number, fields: Partial<StoryScene>) => {
    const scenes = TWO_OWNERS.script.scenes.map((scene, i) => (i === index ? { ...scene, ...fields } : scene));
    return played({ ...TWO_OWNERS, script: { ...TWO_OWNERS.script, scenes } });
  };

  it("a still before the text is true", () => expect(untimelyScenes(withScene(2, { still: 0 }))).toEqual([3]));
  it("a still after the scene", () => expect(untimelyScenes(withScene(0, { still: 19 }))).toEqual([1]));
  it("slow motion after the still", () =>
    expect(slowTravels(withScene(1, { pace: [{ from: 15.5, to: 16, seconds: 9 }] }))).toEqual([2]));
});

describe("a time scale", () => {
  it("stands at the still for the whole rest, and finds every instant again", () => {
    const { chapter, timeScale } = played(TWO_OWNERS);
    for (const rest of timeScale.filter(isRest))
      for (const time of [rest.starts, endOf(rest) - 1e-6]) expect(instantAt(timeScale, time)).toBe(rest.from);
    for (const { from, stillTime } of chapter.scenes)
      for (const at of [from, stillTime - 1, stillTime].filter((one) => one >= from))
        expect(instantAt(timeScale, exactlyAt(timeScale, at))).toBe(at);
  });

  it("ends on the last still, and keeps its playback times when the tail is added", () => {
    const { chapter, timeScale } = played(TWO_OWNERS);
    const longer = timeScaleOf(withTail(chapter), TWO_OWNERS.script.speed);
    expect(timeScale.at(-1)).toMatchObject({ phase: "rest", to: chapter.to });
    expect(longer.at(-1)).toMatchObject({ phase: "travel", to: chapter.tailTo });
    expect(longer.slice(0, timeScale.length).map(endOf)).toEqual(timeScale.map(endOf));
  });
});
