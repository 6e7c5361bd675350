/** Converts lock-lab cases and Raft safety-rule cases, which have their own compact formats, to `Story`. */
import { present } from "../base/assert.ts";
import { SECOND } from "../base/units.ts";
import { LAB_CASES } from "../labs/all-cases.ts";
import { RESOURCE } from "../labs/config.ts";
import { at } from "../labs/cases/parts.ts";
import type { LabCase, StoryStep } from "../labs/case.ts";
import { labRunConfig } from "../run/labs.ts";
import { RULE_CASES } from "../run/rule-cases.ts";
import { commandsOf, type RuleCase, type StoryCommand, type RuleVariant } from "../run/cases/case.ts";
import type { Story } from "./story.ts";

export function fromLabCase({ id, lab, seed, steps, opensAt, endsAt }: LabCase): Story {
  const fence = at(0, {
    type: "fence",
    process: RESOURCE,
    on: true,
    ...(lab.resource === "counter" && { reads: true }),
  });
  const branches = lab.fenced ? {} : { fence: [fence, ...steps] };
  const spec = { seed, config: labRunConfig(lab) };
  return { id, spec, startsAt: lab.warmUp, steps, endsAt, branches, ...(opensAt !== undefined && { opensAt }) };
}

export function fromRuleCase(story: RuleCase): Story {
  const steps = (variant: RuleVariant): StoryStep[] => stepsOf(commandsOf(story, variant));
  const { id, spec, endsAt } = story;
  return { id, spec, startsAt: 0, steps: steps("broken"), endsAt: endsAt / SECOND, branches: { kept: steps("kept") } };
}

export function stepsOf(commands: readonly StoryCommand[]): StoryStep[] {
  return commands.map((step) => at(step.at / SECOND, step.command));
}

export const CASES: readonly Story[] = [...RULE_CASES.map(fromRuleCase), ...LAB_CASES.map(fromLabCase)];

export function caseNamed(id: string): Story {
  return present(
    CASES.find((story) => story.id === id),
    `story ${id}`,
  );
}
