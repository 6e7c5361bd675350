/** Converts lock-lab stories and Raft safety-rule stories, which have their own compact formats, to `Story`. */
import { present } from "../base/assert.ts";
import { SECOND } from "../base/units.ts";
import { LAB_STORIES } from "../labs/all-stories.ts";
import { RESOURCE } from "../labs/config.ts";
import { at } from "../labs/stories/parts.ts";
import type { LabStory, StoryStep } from "../labs/story-data.ts";
import { labRunConfig } from "../scenario/labs.ts";
import { STORIES as RULE_STORIES } from "../scenario/stories.ts";
import { commandsOf, type RuleStory, type StoryCommand, type StoryVariant } from "../scenario/stories/story.ts";
import type { Story } from "./story-data.ts";

export function fromLabStory({ id, lab, seed, steps, endsAt }: LabStory): Story {
  const fence = at(0, {
    type: "fence",
    process: RESOURCE,
    on: true,
    ...(lab.resource === "counter" && { reads: true }),
  });
  const branches = lab.fenced ? {} : { fence: [fence, ...steps] };
  return { id, spec: { seed, config: labRunConfig(lab) }, startsAt: lab.warmUp, steps, endsAt, branches };
}

export function fromRuleStory(story: RuleStory): Story {
  const steps = (variant: StoryVariant): StoryStep[] => stepsOf(commandsOf(story, variant));
  const { id, spec, endsAt } = story;
  return { id, spec, startsAt: 0, steps: steps("broken"), endsAt: endsAt / SECOND, branches: { kept: steps("kept") } };
}

export function stepsOf(commands: readonly StoryCommand[]): StoryStep[] {
  return commands.map((step) => at(step.at / SECOND, step.command));
}

export const CASES: readonly Story[] = [...RULE_STORIES.map(fromRuleStory), ...LAB_STORIES.map(fromLabStory)];

export function caseNamed(id: string): Story {
  return present(
    CASES.find((story) => story.id === id),
    `story ${id}`,
  );
}
