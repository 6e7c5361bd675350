/** Runs a story to its end and computes its outcome for the story catalogue. */
import { present } from "../../base/assert.ts";
import { inMicros } from "../../base/units.ts";
import { backingSystemOf } from "../../labs/catalog.ts";
import { COMPARISONS } from "../../labs/compare.ts";
import type { LabConfig } from "../../labs/config.ts";
import { accountIn } from "../../systems/all/account.ts";
import { Fold } from "../../run/fold/fold.ts";
import { RULE_CASES } from "../../run/rule-cases.ts";
import { ALL_SYSTEMS } from "../../run/systems.ts";
import { SYSTEM_INFO } from "../../systems/all/about.ts";
import { onClock } from "../../trace/account.ts";
import { ruleScenario } from "../../verify/rule-case.ts";
import { run } from "../../verify/run.ts";
import { Simulation } from "../../verify/simulation.ts";
import { faultsOf } from "../../verify/story-steps.ts";
import { type ReplaySource, solveChapter } from "../solved.ts";
import type { ScriptedStory, Story } from "../story.ts";
import { clientErrorOf } from "./client-errors.ts";
import { endingOf } from "./ending.ts";
import type { CaseOutcome, RunInfo, RunOutcome, StoryOutcome } from "./outcome.ts";

type RunResult = Pick<CaseOutcome, "account" | "ending" | "summary" | "errors" | "isEndless">;

export function infoOf({ id, spec, endsAt }: Story): RunInfo {
  const { lab, system } = spec.config;
  return {
    id,
    subject: lab !== undefined ? "lock" : system === "etcd" ? "etcd" : "raft",
    program: lab === undefined ? null : { lock: lab.system, variant: lab.variant, system: backingSystemOf(lab.system) },
    endsAt: inMicros(endsAt),
  };
}

export function outcomeOf(story: Story, replayOf: ReplaySource): RunOutcome {
  const { id, script } = story;
  const { lab } = story.spec.config;
  const about = infoOf(story);
  if (script === undefined)
    return {
      ...about,
      ...openingOf(story, replayOf),
      ...(lab === undefined ? runRuleCase(story, replayOf) : runLab(story, lab)),
    };
  const isCompared = lab !== undefined && COMPARISONS.some(({ stories }) => stories.includes(id));
  return {
    ...lessonOf({ ...story, script }, replayOf),
    ...(isCompared && { asCase: { ...about, ...runLab(story, lab) } }),
  };
}

/** A story's outcome without its row in a comparison, which takes another run. */
export function lessonOf(story: ScriptedStory, replayOf: ReplaySource): StoryOutcome {
  const { id, script } = story;
  const solvedChapters = script.scenes.flatMap(({ chapter }, i) =>
    i === 0 || chapter !== undefined ? solveChapter(replayOf, story, i) : [],
  );
  const { replay } = present(solvedChapters[0], `a scene of ${id}`);
  return { ...infoOf(story), script, replay, chapters: solvedChapters.map(({ chapter }) => chapter) };
}

function openingOf(story: Story, replayOf: ReplaySource): Pick<CaseOutcome, "opening"> {
  if (story.opensAt === undefined) return {};
  return {
    opening: { at: inMicros(story.opensAt), replay: replayOf({ ...story, endsAt: story.opensAt, hasStack: true }) },
  };
}

function runLab({ spec, steps, endsAt }: Story, lab: LabConfig): RunResult {
  const fold = new Fold(spec.config, ALL_SYSTEMS.parts(spec.config, null, spec.engine), undefined, true);
  const end = inMicros(endsAt);
  const errors = new Set<string>();
  const simulation = new Simulation(
    ALL_SYSTEMS,
    { spec, startsAt: lab.warmUp, faults: faultsOf(steps) },
    {
      listener: (traced) => {
        fold.add(traced);
        const error = clientErrorOf(traced.event);
        if (error !== undefined) errors.add(error);
      },
    },
  );
  simulation.runUntil(lab.warmUp + end);
  fold.settle(lab.warmUp + end, simulation.sim.n, null);
  const whole = accountIn(fold.keyframe());
  const view = present(whole.lab ?? undefined, "the lab");
  // The catalogue draws lanes, and narrates nothing.
  const account = onClock({ ...whole.account, events: [] }, lab.warmUp, 0);
  return {
    account,
    ending: endingOf(lab, view, account, end),
    errors: [...errors],
    ...(view.isEndless && { isEndless: true }),
    summary: {
      system: SYSTEM_INFO[backingSystemOf(lab.system)].name,
      servers: lab.servers,
      setup: lab.setup ?? {},
      unused: view.withoutHolder,
      messages: view.messages,
      wakeUps: view.notifications,
    },
  };
}

function runRuleCase(story: Story, replayOf: ReplaySource): RunResult {
  const rule = present(
    RULE_CASES.find(({ id }) => id === story.id),
    `the rule of ${story.id}`,
  );
  const scenario = { ...ruleScenario(rule, "broken"), spec: story.spec, faults: faultsOf(story.steps) };
  const anomaly = run(scenario).verdicts.find(({ property }) => property.is === "no-anomaly");
  const is = anomaly?.status === "violated" ? rule.expect.harm.type : "no-harm";
  return { account: replayOf(story).account, ending: { is } };
}
