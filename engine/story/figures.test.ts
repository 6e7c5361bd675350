/** Compares the stories with the figures of the Raft paper. A log is written as its terms, one digit for each entry. */
import { describe, expect, it } from "vitest";
import { replayOf } from "../../scripts/test/replays.ts";
import { crash, N1, N2, restart, timeOut } from "../run/cases/case.ts";
import type { ProcessId } from "../bus/command.ts";
import { stepsOf } from "./cases.ts";
import { chapterOf } from "./chapter.ts";
import { all, firstAt, holdsAt, isDetailed, logOf, serversAt } from "./facts.ts";
import type { Replay } from "./replay.ts";
import { isolated, leads } from "./scripts/facts.ts";
import { FIGURE_7 } from "./scripts/raft/figure-7.ts";
import { FIGURE_8_PAPER } from "./scripts/raft/figure-8-paper.ts";
import { FIGURE_8 } from "./scripts/raft/figure-8.ts";
import { solveChapter } from "./solved.ts";
import type { ScriptedStory } from "./story.ts";

const logsAt = (replay: Replay, at: number) =>
  serversAt(replay, at).map((server) =>
    logOf(server, replay, at)
      .cells.map(({ term }) => term)
      .join(""),
  );

function stillOf(story: ScriptedStory, number: number) {
  const { replay, chapter } = solveChapter(replayOf, story, chapterOf(story.script, number - 1)[0]!);
  expect(replay.broken).toBeUndefined();
  return { replay, at: chapter.scenes.find(({ index }) => index === number - 1)!.stillTime };
}

function logsInScene(story: ScriptedStory, number: number) {
  const { replay, at } = stillOf(story, number);
  return logsAt(replay, at);
}

it.each([
  [1, "a", "12 12 1 1 1"],
  [2, "b", "12 12 1 1 13"],
  [3, "c", "124 12 12 1 13"],
  [4, "c", "124 12 12 1 13"],
  [5, "d", "13 13 13 13 13"],
  [6, "e", "124 124 124 1 13"],
  [7, "e", "124 124 124 1 13"],
])("scene %i shows panel (%s) of Figure 8", (scene, _, logs) => {
  expect(logsInScene(FIGURE_8_PAPER, scene).join(" ")).toBe(logs);
});

it("lets the leader of Figure 8(c) reach a quorum for its whole term", () => {
  const { replay, at } = stillOf(FIGURE_8_PAPER, 3);
  expect(holdsAt({ is: "reaches", who: N1, count: 3 }, replay, at)).toBe(true);
  expect(firstAt(all(leads(N1), isolated(N1)), replay, 0)).toBeNull();
});

describe("Figure 7", () => {
  const ROWS = {
    L: "1114455666",
    a: "111445566",
    b: "1114",
    c: "11144556666",
    d: "111445566677",
    e: "1114444",
    f: "11122233333",
  };

  it.each([
    [1, ""],
    [2, "L"],
    [3, "Lcd"],
    [4, "Lcda"],
    [5, "Lcdab"],
    [6, "Lcdabe"],
    [7, "Lcdabef"],
  ])("scene %i has the paper's logs, and the leader's in the rows '%s'", (scene, repaired) => {
    const expected = Object.entries(ROWS).map(([row, log]) => (repaired.includes(row) ? `${ROWS.L}8` : log));
    expect(logsInScene(FIGURE_7, scene)).toEqual(expected);
  });

  it("ends with the log of (d) if that server leads", () => {
    expect(new Set(logsInScene(FIGURE_7, 8))).toEqual(new Set([`${ROWS.d}8`]));
  });

  it("lets only the leader, (a), (c) and (d) win a real election", () => {
    const winners = Object.keys(ROWS).filter((_, i) => {
      const id = `n${i + 1}` as ProcessId;
      return firstAt(leads(id), replayOf({ ...FIGURE_7, steps: stepsOf([timeOut(1, id)]), endsAt: 0.1 }), 0) !== null;
    });
    expect(winners).toEqual(["L", "a", "c", "d"]);
  });

  it("keeps the initial logs through a crash before any fsync", () => {
    const replay = replayOf({
      ...FIGURE_7,
      steps: stepsOf([crash(1, N1), crash(1, N2), restart(5, N1)]),
      endsAt: 0.01,
    });
    expect([replay.broken, logsAt(replay, replay.endsAt)]).toEqual([undefined, Object.values(ROWS)]);
  });
});

it("checks the invariants on initial logs", () => {
  const config = {
    ...FIGURE_7.spec.config,
    members: 2,
    initialLogs: [
      [1, 3],
      [2, 3],
    ],
  };
  expect(replayOf({ ...FIGURE_7, spec: { seed: 1, config }, steps: [] }).broken?.rule).toBe("log-matching");
});

it("records votes and indexes only where they are shown", () => {
  expect([FIGURE_8_PAPER, FIGURE_8].map((story) => isDetailed(replayOf(story)))).toEqual([true, false]);
});
