/** Tells a lock story, and judges what came of it. Whoever writes one imports its types from here. */
import { assert } from "../base/assert.ts";
import type { Recorded } from "../sim/command.ts";
import type { TraceEvent } from "../sim/events.ts";
import type { LabView } from "../trace/lab-view.ts";
import { Director, inMicros, type LeftOut } from "./director.ts";
import { judge } from "./expectation.ts";
import { LabRun } from "./lab-run.ts";
import { checkStory } from "./story-check.ts";
import type { LabStory } from "./story-data.ts";
import { StoryFacts } from "./story-facts.ts";
import type { LabKit } from "./world.ts";

export type { Deed, LabStory, StoryStep, When } from "./story-data.ts";

export interface Told {
  readonly view: LabView;
  readonly commands: readonly Recorded[];
  /** What did not come out, in words for a developer. */
  readonly broken: readonly string[];
  readonly events: number;
}

export function tellStory(story: LabStory, kit: LabKit, listener: ((event: TraceEvent) => void) | null = null): Told {
  const { wrong, never } = checkStory(story);
  assert(never === undefined, `story ${story.id}: ${never}`);
  const facts = new StoryFacts(story.lab);
  const run = new LabRun(story.lab, story.seed, kit, (event) => {
    facts.add(event);
    listener?.(event);
  });
  const director = new Director(run, story.steps);
  director.tell(inMicros(story.endsAt));
  const view = run.view();
  const instants = story.steps.flatMap(({ when }) => ("at" in when ? [when.at] : []));
  const late = instants.find((at, i) => at < (instants[i - 1] ?? at));
  assert(late === undefined, `story ${story.id}: ${late} s comes after a later step`);
  const broken = [
    ...wrong,
    ...director.leftOut.map(inWords),
    ...story.expect.flatMap((one) => judge(one, view, story.lab.warmUp, facts) ?? []),
  ];
  return { view, commands: run.commands, broken, events: run.events };
}

function inWords({ deed, why }: LeftOut): string {
  if (why.rule !== "no-cue")
    return `${deed.do === "command" ? deed.command.type : deed.do} was refused: ${JSON.stringify(why)}`;
  const when = why.step?.when;
  if (when !== undefined && "step" in when) return `${when.client} never came to ${when.step}`;
  assert("message" in deed, "it waited for a step or a message");
  const { from, words, answer } = deed.message;
  return answer === true ? `no answer to ${words} came to ${from}` : `${from} sent no message in the words ${words}`;
}
