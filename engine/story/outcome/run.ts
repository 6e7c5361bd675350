/** Runs a story to its end and computes its outcome for the story catalogue. */
import { present } from "../../base/assert.ts";
import { inMicros } from "../../base/units.ts";
import { backingSystemOf } from "../../labs/catalog.ts";
import { COMPARISONS } from "../../labs/compare.ts";
import type { LabConfig } from "../../labs/config.ts";
import { STORIES } from "../../scenario/stories.ts";
import { ruleScenario } from "../../verify/rule-story.ts";
import { run } from "../../verify/run.ts";
import { faultsOf } from "../../verify/story-steps.ts";
import { type ReplaySource, solveChapter } from "../solved.ts";
import type { Story } from "../story-data.ts";
import { endingOf } from "./ending.ts";
import { ProgramLanes } from "./lanes.ts";
import type { CaseOutcome, RunOutcome } from "./outcome.ts";
import { summaryOf } from "./summary.ts";

type RunResult = Pick<CaseOutcome, "seen" | "ending" | "summary">;

export function outcomeOf(story: Story, replayOf: ReplaySource): RunOutcome {
  const { id, script } = story;
  const { lab, system } = story.spec.config;
  const about = {
    id,
    subject: lab !== undefined ? "lock" : system === "etcd" ? "etcd" : "raft",
    program: lab === undefined ? null : { lock: lab.system, variant: lab.variant, system: backingSystemOf(lab.system) },
    endsAt: inMicros(story.endsAt),
  } as const;
  if (script === undefined)
    return { ...about, ...(lab === undefined ? runRuleStory(story, replayOf) : runLab(story, lab)) };
  const solvedChapters = script.scenes.flatMap(({ chapter }, i) =>
    i === 0 || chapter !== undefined ? solveChapter(replayOf, { ...story, script }, i) : [],
  );
  const { replay } = present(solvedChapters[0], `a scene of ${id}`);
  const isCompared = lab !== undefined && COMPARISONS.some(({ stories }) => stories.includes(id));
  return {
    ...about,
    ...(isCompared && { asCase: { ...about, ...runLab(story, lab) } }),
    script,
    seen: { replay },
    chapters: solvedChapters.map(({ chapter }) => chapter),
  };
}

function runLab({ spec, steps, endsAt }: Story, lab: LabConfig): RunResult {
  const programs = new ProgramLanes(lab);
  const scenario = { spec, startsAt: lab.warmUp, endsAt: inMicros(endsAt), faults: faultsOf(steps), properties: [] };
  const view = present(run(scenario, { listener: (event) => programs.add(event) }).lab ?? undefined, "the lab");
  const lanes = programs.lanes(view, inMicros(endsAt));
  return {
    seen: { lanes },
    ending: endingOf(lab, view, lanes, programs.selfWaits(view, inMicros(endsAt))),
    summary: summaryOf(lab, view, programs.outages(inMicros(endsAt))),
  };
}

function runRuleStory(story: Story, replayOf: ReplaySource): RunResult {
  const rule = present(
    STORIES.find(({ id }) => id === story.id),
    `the rule of ${story.id}`,
  );
  const scenario = { ...ruleScenario(rule, "broken"), spec: story.spec, faults: faultsOf(story.steps) };
  const anomaly = run(scenario).verdicts.find(({ property }) => property.is === "no-anomaly");
  const is = anomaly?.status === "violated" ? rule.expect.harm.type : "no-harm";
  return { seen: { replay: replayOf(story) }, ending: { is } };
}
