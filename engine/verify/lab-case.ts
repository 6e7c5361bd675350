/** Runs a lock case as a scenario, and lists what contradicts it. */
import { assert, present } from "../base/assert.ts";
import { inMicros, SECOND } from "../base/units.ts";
import { checkCase } from "../labs/case-check.ts";
import type { LabCase } from "../labs/case.ts";
import { labRunConfig } from "../run/labs.ts";
import type { TraceListener } from "../bus/simulator.ts";
import type { LabView } from "../trace/lab-view.ts";
import { mainCommand } from "./fault.ts";
import type { SkippedFault } from "./injector.ts";
import { run, type ScenarioResult } from "./run.ts";
import { isUnexpected, type Property, type PropertyVerdict, type Scenario } from "./scenario.ts";
import { faultsOf } from "./story-steps.ts";

export interface LabCaseResult extends ScenarioResult {
  readonly view: LabView;
  /** One line for each mistake in the case, skipped step and unmet expectation. */
  readonly problems: readonly string[];
}

export function scenarioOf({ lab, seed, steps, endsAt, expect }: LabCase): Scenario {
  const properties = expect.map(
    (expectation): Property =>
      "seconds" in expectation
        ? {
            is: "progress",
            within: inMicros(expectation.seconds),
            ...(expectation.type === "no-progress" && { expect: "violated" }),
          }
        : { is: "outcome", expectation },
  );
  const expectsThrow = expect.some((one) => one.type === "state" && one.state === "failed");
  return {
    spec: { seed, config: labRunConfig(lab) },
    startsAt: lab.warmUp,
    endsAt: inMicros(endsAt),
    faults: faultsOf(steps),
    properties: expectsThrow ? properties : [...properties, { is: "no-exception" }],
  };
}

export function runLabCase(story: LabCase, listener?: TraceListener): LabCaseResult {
  const { wrong, never } = checkCase(story);
  assert(never === undefined, `story ${story.id}: ${never}`);
  const instants = story.steps.flatMap(({ when }) => ("at" in when ? [when.at] : []));
  const late = instants.find((at, i) => at < (instants[i - 1] ?? at));
  assert(late === undefined, `story ${story.id}: ${late} s comes after a later step`);
  const result = run(scenarioOf(story), { listener });
  const unmet = result.verdicts.filter((verdict) => isUnexpected(verdict) || verdict.status === "undecided");
  return {
    ...result,
    view: present(result.lab ?? undefined, "the lab"),
    problems: [...wrong, ...result.skipped.map(describeSkipped), ...unmet.map(describeUnmet)],
  };
}

function describeSkipped({ fault: { trigger, action }, why }: SkippedFault): string {
  if (why.rule === "no-trigger" && trigger.on === "step") return `${trigger.client} never came to ${trigger.step}`;
  if (why.rule !== "no-message" || !("message" in action))
    return `${mainCommand(action).type} was refused: ${JSON.stringify(why)}`;
  const { from, request, answer } = action.message;
  return answer === true
    ? `no answer to ${request} came to ${from}`
    : `${from} sent no request that matches ${request}`;
}

function describeUnmet({ property, status, violation }: PropertyVerdict): string {
  if (property.is === "outcome") return String(violation?.figures?.["mismatch"]);
  if (property.is !== "progress") return `${violation?.process} threw: ${String(violation?.figures?.["error"])}`;
  const bound = `${property.within / SECOND} s`;
  if (status === "undecided")
    return `progress is undecided: the story ends before the faults have been healed for ${bound}`;
  return `${violation?.process ?? "no client"} waited longer than ${bound}`;
}
