/** Checks every claim of every scene against its run, and how a story responds to the user's actions. */
import { beforeAll, describe, expect, it } from "vitest";
import { SECOND } from "../base/units.ts";
import { A, B, N1, N2 } from "../labs/cases/parts.ts";
import { Run } from "../run/run.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import type { Command, ProcessId } from "../bus/command.ts";
import { replayOf } from "../../scripts/test/replays.ts";
import { ALL_STORIES, NARRATED_STORIES } from "./catalog.ts";
import { type Chapter, chapterOf, layOut } from "./chapter.ts";
import { always, never, type SceneClaim, temporalOf } from "./claims.ts";
import { firstAt, holdsAt, programsAt } from "./facts.ts";
import { headingsOf } from "./headings.ts";
import { timeScaleOf } from "./pace.ts";
import { recordingAt } from "./record-replay.ts";
import { unrecordedIn } from "../../e2e/fixtures/unrecorded.ts";
import type { RecordedAction, Replay } from "./replay.ts";
import { TWO_OWNERS } from "./scripts/locks/two-owners.ts";
import { CRASH_THE_LEADER } from "./scripts/raft/crash-the-leader.ts";
import { FIGURE_8 } from "./scripts/raft/figure-8.ts";
import { solveChapter } from "./solved.ts";
import { plotOf, type ScriptedStory, type StoryScene } from "./story.ts";
import { instantAt, lengthOf, playbackTimeAt } from "./time-scale.ts";

function narrated(story: ScriptedStory, index: number, ...own: RecordedAction[]) {
  const replay = replayOf(plotOf(story, story.script.scenes[index]?.branch), own);
  const chapter = layOut(story.script, index, replay);
  return {
    replay,
    chapter,
    timeScale: timeScaleOf(chapter, story.script.speed),
    titles: chapter.scenes.map(({ title }) => title[0]),
  };
}

const does = (seconds: number, command: Command): RecordedAction => ({ at: Math.round(seconds * SECOND), command });
const crashes = (seconds: number, process: ProcessId): RecordedAction => does(seconds, { type: "crash", process });

const CHAPTERS = NARRATED_STORIES.flatMap((story) =>
  story.script.scenes.flatMap(({ chapter }, i) =>
    i === 0 || chapter !== undefined ? [[story.id, i + 1, story] as const] : [],
  ),
);

describe.each(CHAPTERS)("%s, from scene %i", (_, number, story) => {
  let replay: Replay;
  let chapter: Chapter;
  beforeAll(() => {
    ({ replay, chapter } = solveChapter(replayOf, story, number - 1));
  }, 60_000);

  it("reaches every scene, and every claim holds", () => {
    expect({ missed: chapter.missed, waits: chapter.waits, leftOut: replay.leftOut }).toEqual({
      missed: [],
      waits: false,
      leftOut: [],
    });
    for (const { claims, branch } of story.script.scenes) {
      expect(claims).not.toEqual([]);
      expect([undefined, ...Object.keys({ ...story.branches, ...story.reruns })]).toContain(branch);
    }
  });

  it("needs no aside, unless it ends with a turn", () => {
    const last = chapter.scenes.findLastIndex(({ index }) => index !== null);
    const narrated = chapter.scenes[last]?.turn === undefined ? chapter.scenes : chapter.scenes.slice(0, last);
    expect(narrated.filter(({ index }) => index === null)).toEqual([]);
  });

  it("makes only claims that can fail", () => {
    for (const index of chapterOf(story.script, number - 1)) {
      const { when, claims: declared, title } = story.script.scenes[index] as StoryScene;
      const claims = declared.map(temporalOf);
      const atSomeInstant = claims.flatMap(({ is, predicate }) => (is === "eventually" ? predicate : []));
      expect(
        claims.flatMap(({ predicate }) => unrecordedIn(predicate, replay)),
        title[0],
      ).toEqual([]);
      expect(atSomeInstant, `${title[0]} repeats its trigger`).not.toContainEqual(when);
      expect(
        atSomeInstant.filter(({ is }) => is === "not"),
        `${title[0]} needs never()`,
      ).toEqual([]);
    }
  });

  it("keeps its heading after an action that changes nothing, and the heading's claims are recorded", () => {
    const { chapter: chapterStart } = story.script.scenes[number - 1] as StoryScene;
    const withUserAction: typeof replay = {
      ...replay,
      userActions: [...replay.userActions, does(replay.endsAt / SECOND, { type: "heal" })],
    };
    expect(headingsOf(story.script, number - 1, withUserAction, chapter.to).heading).toEqual(
      chapterStart?.heading ?? story.script.title,
    );
    const claims = chapterStart?.headingClaims ?? story.script.titleClaims;
    expect(claims.flatMap((claim) => unrecordedIn(temporalOf(claim).predicate, replay))).toEqual([]);
  });

  it("has each scene in both languages, with every placeholder filled in", () => {
    for (const [english, chinese] of chapter.scenes.flatMap(({ title, text }) => [title, text])) {
      expect(english + chinese).not.toMatch(/[{…]/);
      expect(chinese).toMatch(/\p{Script=Han}/u);
    }
  });
});

describe("the first story", () => {
  const { replay, chapter, timeScale } = narrated(TWO_OWNERS, 0);

  it("opens on the overlap, and plays within a minute including the fencing chapter", () => {
    expect(holdsAt({ is: "overlap" }, replay, TWO_OWNERS.script.poster * SECOND)).toBe(true);
    expect(lengthOf(timeScale) + lengthOf(narrated(TWO_OWNERS, 4).timeScale)).toBeLessThan(60);
  });

  it.each<SceneClaim>([
    { is: "holds", who: B },
    { is: "lease", who: A, seconds: 10 },
    { is: "overlap" },
    { is: "lost-update" },
    { is: "leaderless" },
    always({ is: "next", who: B }),
    never({ is: "next", who: B }),
  ])("would not show its first scene if that claimed $is", (fact) => {
    const scenes = TWO_OWNERS.script.scenes.map((scene, i) => (i === 0 ? { ...scene, claims: [fact] } : scene));
    expect(layOut({ ...TWO_OWNERS.script, scenes }, 0, replay).missed).toContain(0);
  });

  it("treats an unqualified fact as holding at some instant of the scene", () => {
    const claims = [{ is: "next", who: B } as const];
    const scenes = TWO_OWNERS.script.scenes.map((scene, i) => (i === 0 ? { ...scene, claims } : scene));
    expect(layOut({ ...TWO_OWNERS.script, scenes }, 0, replay).missed).toEqual([]);
  });

  it("fast-forwards the wait and slows the expiry, and plays a reset segment at the base speed", () => {
    const changed = timeScale.filter(({ scene, speedChange }) => scene > 0 && speedChange !== null);
    expect(changed.slice(0, 2).map(({ speedChange }) => speedChange)).toEqual(["fast", "slow"]);
    const { from = 0, to = 0 } = changed[0] ?? {};
    const reset = timeScaleOf(chapter, 1, { atBaseSpeed: [from] }).find((segment) => segment.from === from);
    expect(reset).toMatchObject({ speedChange: null, lasts: (to - from) / SECOND });
    for (const scene of chapter.scenes)
      expect(instantAt(timeScale, playbackTimeAt(timeScale, scene.from))).toBe(scene.from);
  });
});

describe("a user who intervenes", () => {
  it("is told that a lease outlived its TTL for want of a quorum, not by luck", () => {
    const { chapter } = narrated(TWO_OWNERS, 0, crashes(3, N1), crashes(3.5, "n2" as ProcessId));
    const texts = chapter.scenes.map(({ text }) => text[0]).join(" ");
    expect(texts).toContain("without a quorum nobody could revoke the lease");
    expect(texts).not.toContain("luck");
  });

  it("gets a scene for the election, sees its vote for eight seconds or more, and A still wakes", () => {
    const { titles, chapter, timeScale, replay } = narrated(TWO_OWNERS, 0, crashes(17.3, N1));
    expect(titles.slice(3)).toEqual([
      "You crashed n1.",
      "n3 asks for pre-votes.",
      "n3 leads term 2.",
      "A resumes, and writes.",
    ]);
    expect(
      lengthOf(timeScale.filter(({ scene, speedChange }) => scene === 4 && speedChange === "slow")),
    ).toBeGreaterThanOrEqual(8);
    const { from = 0, text } = chapter.scenes[5] ?? {};
    expect(text?.[0]).toMatch(/B keeps the lock.*restarts the full TTL/);
    expect(programsAt(replay, from + SECOND / 10)[1]?.lease?.endsAt).toBeGreaterThan(from + 15 * SECOND);
  });

  it("leaves the script when a new leader extends A's lease beyond A's pause", () => {
    const { chapter, replay } = narrated(TWO_OWNERS, 0, crashes(10, N1));
    expect(chapter.missed).toEqual([2, 3]);
    expect(chapter.scenes.find(({ from }) => from === 20 * SECOND)).toMatchObject({
      title: ["A resumes, and still has the lock.", expect.any(String)],
      index: null,
    });
    expect(firstAt({ is: "overlap" }, replay, 0)).toBeNull();
  });

  it("in the first second only delays the story", () => {
    expect(narrated(TWO_OWNERS, 0, crashes(0.6, N1)).chapter.missed).toEqual([]);
  });

  it("is informed whether a quorum remains", () => {
    const { chapter } = narrated(TWO_OWNERS, 0, crashes(17, N2), crashes(18, N1));
    expect(chapter.scenes[3]?.text[0]).toBe("n1 leads. With 2 of 3 it has a quorum.");
    expect(chapter.scenes[4]?.text[0]).toMatch(/^Quorum is lost/);
  });

  it("can make a scripted step impossible, which is then skipped", () => {
    expect(narrated(FIGURE_8, 0, crashes(0.3, N1)).replay.leftOut).toMatchObject([
      { at: 330_000, why: { rule: "already-down" } },
    ]);
  });

  it("solves a turn with any action that makes its fact true, and no other", () => {
    const from = "n5" as ProcessId;
    const links = ["n1", "n2", "n3", "n4"].map((to) => ({ from, to: to as ProcessId }));
    for (const action of [
      does(0.7, { type: "cut", links }),
      does(0.7, { type: "pause", process: from }),
      crashes(0.4, from),
    ])
      expect(narrated(CRASH_THE_LEADER, 0, action).chapter).toMatchObject({ waits: false, missed: [] });
    expect(narrated(CRASH_THE_LEADER, 0, crashes(0.7, N1)).chapter.waits).toBe(true);
  });

  it("can link to the moment, and the link replays to the same hash", () => {
    const { spec, commands, n, at, hash } = recordingAt(ALL_SYSTEMS, TWO_OWNERS, [crashes(17.3, N1)], 19 * SECOND);
    const run = new Run(spec, commands, undefined, ALL_SYSTEMS);
    run.replay(n, at);
    expect({ at, hash }).toEqual({ at: 24 * SECOND, hash: run.hash });
  });
});

describe("the story catalogue", () => {
  it("has unique ids", () => expect(new Set(ALL_STORIES.map(({ id }) => id)).size).toBe(ALL_STORIES.length));
});
