/** Runs both variants of each story, and tests disabling and re-enabling rules. */
import { describe, expect, it } from "vitest";
import { present } from "../base/assert.ts";
import { MS, SECOND } from "../base/units.ts";
import { RAFT_RULES } from "../raft/broken.ts";
import { BROKEN_RULES, type BrokenRule, type ProcessId } from "../bus/command.ts";
import { fromRuleCase } from "../story/cases.ts";
import { runPlot } from "../story/run-plot.ts";
import { recordOf } from "../story/record.ts";
import { plotOf } from "../story/story.ts";
import { joined, LEADERSHIPS } from "../trace/spans.ts";
import { ruleScenario } from "../verify/rule-case.ts";
import { run as runScenario } from "../verify/run.ts";
import { DEFAULT_CONFIG } from "./config.ts";
import { REGISTER_ONLY } from "./registry.ts";
import { Run } from "./run.ts";
import { type RuleCase, RULE_CASES, type RuleVariant } from "./rule-cases.ts";
import { commandsOf } from "./cases/case.ts";

describe.each(RULE_CASES)("$id", (story) => {
  it("without the rule: the expected invariant is violated and the anomaly occurs", async () => {
    const run = await runStory(story, "broken");
    expect(run.keyframe().violation?.rule ?? null).toBe(story.expect.violation);
    expect(runScenario(ruleScenario(story, "broken")).failures).toEqual([]);
    expect(joined(run.keyframe().spans?.changed ?? [], LEADERSHIPS).map(({ process }) => process)).toEqual(
      story.expect.leaders,
    );
    expect(run.commands).toHaveLength(story.commands.length);
  });

  it("with the rule: the same commands cause no violation and no anomaly", async () => {
    const run = await runStory(story, "kept");
    expect(run.keyframe().violation).toBeNull();
    expect(runScenario(ruleScenario(story, "kept")).failures).toEqual([]);
    expect(run.commands).toHaveLength(story.commands.length);
  });

  it("as a recording: replays to the same hash from the start and from an intermediate checkpoint", async () => {
    const actual = await runStory(story, "broken");
    const { spec, commands } = recordOf(story.id);
    const opened = new Run(spec, commands, 20);
    opened.replay(0, 0);
    // A violation of a rule that nobody switched off stops it once.
    for (let i = 0; i < 2; i += 1) await opened.advance(story.endsAt);
    expect(opened.hash).toBe(actual.hash);
    opened.seek(story.endsAt / 2);
    for (let i = 0; i < 2; i += 1) await opened.advance(story.endsAt);
    expect(opened.hash).toBe(actual.hash);
  });

  it("is short, begins with its settings, and lists its commands in time order", () => {
    expect(story.endsAt).toBeLessThanOrEqual(5 * SECOND);
    const [first] = story.commands;
    expect(first?.command).toMatchObject({
      type: "settings",
      settings: { broken: story.rule === null ? [] : [story.rule] },
    });
    expect(commandsOf(story, "kept")[0]?.command).toMatchObject({ settings: { broken: [] } });
    const times = story.commands.map(({ at }) => at);
    expect(times).toEqual([...times].sort((a, b) => a - b));
  });
});

it("figure-8: x is on a majority, and y is applied in its place", async () => {
  const story = RULE_CASES.find(({ id }) => id === "figure-8");
  const { members = [], logs = {} } = (await runStory(present(story, "it"), "broken")).keyframe();
  expect(members.map(({ id }) => logs[id]?.cells[1]?.label)).toEqual(["x", "y", "x"]);
  expect(members.map(({ value }) => value)).toEqual([null, "y", "x"]);
});

it("every rule that can be disabled has a story, and belongs to Raft or the replica", () => {
  const actual = RULE_CASES.flatMap(({ rule }) => (rule === null ? [] : [rule]));
  expect([...actual].sort()).toEqual([...BROKEN_RULES].sort());
  expect([...Object.keys(RAFT_RULES), "answer-before-fsync"].sort()).toEqual([...BROKEN_RULES].sort());
});

describe("disabling a rule", () => {
  const usual = { preVote: false, checkQuorum: true, readOnly: "safe" } as const;
  const set = (run: Run, ...broken: BrokenRule[]) =>
    expect(run.command({ type: "settings", settings: { ...usual, broken } })).toBeNull();
  const id = (name: string) => name as ProcessId;

  // That one has a say in when the next draw is.
  const inert = BROKEN_RULES.filter((rule) => rule !== "same-election-timeouts");

  it.each(inert)("%s: disabling and re-enabling it has no lasting effect", async (rule) => {
    const outcome = async (...broken: BrokenRule[]) => {
      const run = new Run({ seed: 18, config: { ...DEFAULT_CONFIG, members: 3 } });
      await run.advance(500 * MS);
      set(run, ...broken);
      set(run);
      run.command({ type: "write", client: id("c1"), member: null, value: "a" });
      await run.advance(1 * SECOND);
      run.command({ type: "crash", process: id("n1") });
      await run.advance(2 * SECOND);
      run.command({ type: "restart", process: id("n1") });
      await run.advance(3 * SECOND);
      const { members, logs, clients, spans, violation } = run.keyframe();
      const intervals = spans?.changed.map(({ kind, process, from, to }) => [kind, process, from, to]);
      return { members, logs, clients, intervals, violation };
    };
    expect(await outcome(rule)).toEqual(await outcome());
  });

  it("applies to a member that starts later, and to one restored from a checkpoint", async () => {
    const { spec, commands } = recordOf("second-vote");
    const run = new Run(spec, commands, 10);
    await run.advance(600 * MS);
    run.seek(210 * MS);
    await run.advance(600 * MS);
    expect(run.keyframe().violation?.rule).toBe("one-vote-a-term");
  });

  it("same-election-timeouts: running timers become equal, and are randomized again when the rule is restored", async () => {
    const run = new Run({ seed: 18, config: DEFAULT_CONFIG });
    await run.advance(10 * MS);
    const ends = () => new Set(run.keyframe().members?.map(({ timer }) => Math.round((timer?.firesAt ?? 0) / MS / 2)));
    expect(ends().size).toBeGreaterThan(2);
    set(run, "same-election-timeouts");
    await run.advance(11 * MS);
    expect(ends().size).toBe(1);
    set(run);
    await run.advance(12 * MS);
    expect(ends().size).toBeGreaterThan(2);
  });
});

async function runStory(story: RuleCase, variant: RuleVariant): Promise<Run> {
  const run = new Run(story.spec, runPlot(REGISTER_ONLY, plotOf(fromRuleCase(story), variant), []).commands);
  // A violation of a rule that is kept stops a run once on the way.
  for (let i = 0; i < 2; i += 1) await run.advance(story.endsAt);
  return run;
}
