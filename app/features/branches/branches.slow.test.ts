import { describe, expect, it } from "vitest";
import { both, DEFAULT_CONFIG, present, SECOND } from "../../../engine/index.ts";
import { activeLeader, cutOff, type RecordedAction } from "../../../engine/api/replay.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { compareBranches } from "../../../engine/story/compare-branches.ts";
import { recordingAt, recordReplay } from "../../../engine/story/record-replay.ts";
import { solveChapter } from "../../../engine/story/solved.ts";
import { loadLang } from "../../i18n/language.ts";
import { alternativesOf } from "../../playback/replay/alternatives.ts";
import { replayOf } from "../../../scripts/test/replays.ts";
import { factsAt } from "./difference.ts";
import { rowsOf } from "./forked-lanes.ts";
import { comparisonImages, comparisonOf } from "./images.ts";
import { MESSAGES } from "./messages.ts";
import { nameOf, textOf } from "./names.ts";

await loadLang("en");
const storyOf = (id: string) =>
  present(
    NARRATED_STORIES.find((story) => story.id === id),
    id,
  );

/** As the page has it after a click on this offer at the end of a story's first chapter. */
function click(id: string, label: string, actions: readonly RecordedAction[] = []) {
  const story = storyOf(id);
  const { replay, chapter } = solveChapter(replayOf, story, 0, actions);
  const { plans } = present(
    alternativesOf(story, { replay, chapter, undone: null }, true).find(
      (one) => textOf(one.label, MESSAGES.en) === label,
    ),
    label,
  );
  const runs = both(plans, ({ plot, own }) => recordingAt(ALL_SYSTEMS, plot, own, replay.endsAt));
  const fork = compareBranches(ALL_SYSTEMS, runs, story.startsAt, story.startsAt + replay.endsAt);
  const comparison = comparisonOf(fork, MESSAGES.en);
  return {
    ...comparison,
    names: both(runs, (run, i) => nameOf(run, runs[i === 0 ? 1 : 0], story.startsAt, MESSAGES.en)),
    ends: both(runs, (_, side) => factsAt(fork, side, fork.to, comparison.difference.about, MESSAGES.en)[0]),
    forked: comparison.lanes.filter(({ forksAt }) => forksAt !== null).map(({ name }) => name),
  };
}

describe("fencing", () => {
  const comparison = click("pause-open-write", "Add fencing");

  it("changes one message, so only the file's lane forks", () => {
    const { fork, difference, forked, names, ends } = comparison;
    expect(fork.messages).toEqual([fork.same + 1, fork.same + 1]);
    expect([difference.headline, forked, names]).toEqual([
      "One answer differs.",
      ["file"],
      ["Without fencing", "With fencing"],
    ]);
    expect(ends).toMatchObject([
      { is: "A’s update", remark: "B’s update lost" },
      { is: "B’s update", isAnomaly: false },
    ]);
  });

  it("shares all other rows of the table between both branches", () => {
    const own = rowsOf(comparison.lanes).filter(({ side }) => side !== null);
    expect(new Set(own.map(({ name }) => name))).toEqual(new Set(["file"]));
  });

  it("draws the rejection only after the write has arrived, and escapes branch names", () => {
    const { whole } = comparisonImages(comparison, ["<script>", "b"], "light", 900);
    expect(whole(comparison.fork.to)).toContain("2? I have seen 3.");
    expect(whole(comparison.sameUntil)).not.toMatch(/I have seen|<script/);
  });
});

it("an isolated leader looks like a crashed one to the other members", () => {
  const replay = recordReplay(ALL_SYSTEMS, storyOf("crash-the-leader"));
  const { id } = present(activeLeader(replay, SECOND), "a leader");
  const { difference, forked } = click("crash-the-leader", "Go back and crash it", [
    { at: SECOND, command: cutOff(id, replay) },
  ]);
  expect([difference.headline, forked]).toEqual([`Only ${id} acts differently.`, [id]]);
});

it.each([
  ["crash-the-leader", "Without the crash", "The elections go differently."],
  ["pause-open-write", "Without the pause", "Only one loses an update."],
  ["figure-8", "Turn the rule on", "Only one keeps all invariants."],
])("%s, “%s”, has the headline: %s", (id, label, headline) => {
  expect(click(id, label).difference.headline).toBe(headline);
});

it("names both branches after the safety rule, regardless of other settings", () => {
  expect(click("figure-8", "Turn the rule on").names).toEqual(["Without the rule", "With the rule"]);
});

it("truncates long branches at the same instant, and does not report the truncation as a difference", () => {
  const run = { spec: { seed: 1, config: DEFAULT_CONFIG }, commands: [] };
  const fork = compareBranches(ALL_SYSTEMS, [run, run], 0, 86_400 * SECOND, 500);
  expect(fork).toMatchObject({ isTruncated: true, divergesAt: null });
  expect(comparisonOf(fork, MESSAGES.en).difference.headline).toBe("Nothing differs.");
});

it("names branches by their fencing, or by another action if both have the same", () => {
  const fence = (second: number, reads = false) => ({
    at: second * 1e6,
    command: { type: "fence", process: "r1", on: true, reads },
  });
  const resume = (second: number) => ({ at: second * 1e6, command: { type: "resume", process: "c1" } });
  const name = (own: object[], other: object[]) =>
    nameOf({ commands: own } as never, { commands: other } as never, 0, MESSAGES.en);
  expect(name([fence(2)], [fence(1, true)])).toBe("With fencing");
  expect(name([fence(1, true)], [fence(2)])).toBe("With reads fenced too");
  expect(name([resume(3), fence(4)], [fence(1), resume(2)])).toMatch(/^c1 comes back at 3/);
});
