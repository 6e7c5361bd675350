import { expect, it } from "vitest";
import { present, SECOND } from "../../../../engine/index.ts";
import { ALL_STORIES, COMPARISONS, LAB_CASES } from "../../../../engine/api/lock-labs.ts";
import { outcomeOf } from "../../../../engine/story/outcome/run.ts";
import { replayOf } from "../../../../scripts/test/replays.ts";
import { comparisonResultOf, hasBadEnding, summaryOf } from "./compared.ts";
import { COMPARE_EN } from "./en.ts";
import { describeDurability, describeExpiry } from "./settings.ts";

function summarize(...rows: ([string] | [string, string])[]) {
  const stories = rows.flat();
  const outcomes = ALL_STORIES.filter(({ id }) => stories.includes(id)).map((one) => outcomeOf(one, replayOf));
  return summaryOf(comparisonResultOf({ id: "tried", rows, stories }, outcomes));
}

it.each(COMPARISONS)("$id compares at least two cases, all of which exist", ({ stories }) => {
  expect(stories.filter((id) => LAB_CASES.every((story) => story.id !== id))).toEqual([]);
  expect(stories.length).toBeGreaterThanOrEqual(2);
});

it("a write rejected by fencing counts as a saved update, also for a case that is a scripted story", () => {
  expect(summarize(["pause-open-write", "pause-fenced-write"], ["pause-redis-token", "pause-redis-counted"])).toEqual({
    is: "fence",
    lost: 2,
    saved: 2,
    of: 2,
  });
});

it("does not credit fencing when it does not help", () => {
  expect(summarize(["waiter-dies-published", "waiter-dies-published-fenced"], ["waiter-dies-mended"])).toEqual({
    is: "wrong",
    count: 1,
    of: 2,
  });
});

it("when all cases are safe, the summary names what differs: idle time, wake-ups, or nothing", () => {
  expect(summarize(["holder-dies-redis-token"], ["holder-dies-zookeeper"])).toEqual({
    is: "idle",
    least: expect.closeTo(7 * SECOND, -6),
    most: expect.closeTo(28 * SECOND, -6),
  });
  expect(summarize(["txn-herd"], ["mutex-queue"])).toEqual({ is: "wake-ups", least: 4, most: 6 });
  expect(summarize(["holder-ends-fair"], ["holder-ends-redis-token"])).toEqual({ is: "safe", of: 2 });
});

const caseOf = (story: string) =>
  present(
    comparisonResultOf(
      { id: "one", rows: [[story]], stories: [story] },
      ALL_STORIES.filter(({ id }) => id === story).map((one) => outcomeOf(one, replayOf)),
    ).rows[0],
    story,
  );

it("a client that dies does not make a version column unsafe", () => {
  const row = caseOf("pg-version-holder-dies");
  expect(row.run.ending).toEqual({ is: "counted", value: 1, expected: 1 });
  expect(hasBadEnding(row)).toBe(false);
});

it.each([
  ["pg-row-pause", "idle timeout set to 10 s"],
  ["pg-row-holder-dies", "no expiry"],
  ["pg-table-failover", "synchronous replication"],
  ["pg-table-lost-commit", "asynchronous replication"],
  ["failover-forgets", "asynchronous replication"],
  ["power-cut-redis", "no persistence"],
  ["power-cut-redis-durable", "fsync on every write"],
])("the row of %s states the setting that its verdict depends on", (story, setting) => {
  const { run } = caseOf(story);
  expect([describeExpiry(run, COMPARE_EN), describeDurability(run, COMPARE_EN)]).toContain(setting);
});
