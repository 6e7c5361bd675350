/** Runs a story to its end, for its outcome. */
import { present } from "../../base/assert.ts";
import { familyOf } from "../../labs/catalog.ts";
import { COMPARISONS } from "../../labs/compare.ts";
import type { LabConfig } from "../../labs/config.ts";
import { Director, inMicros } from "../../labs/director.ts";
import { LabRun } from "../../labs/lab-run.ts";
import { LAB_KIT } from "../../labs/world.ts";
import { Run } from "../../scenario/run.ts";
import { STORIES } from "../../scenario/stories.ts";
import { isDone } from "../../scenario/stories/harm.ts";
import { SYSTEMS_KIT } from "../../scenario/systems.ts";
import { perform } from "../perform.ts";
import { shoot } from "../shoot.ts";
import { solved } from "../solved.ts";
import type { Story } from "../story.ts";
import { courseOf } from "./course.ts";
import { endingOf } from "./ending.ts";
import { ProgramLanes } from "./lanes.ts";
import type { CaseOutcome, Outcome } from "./outcome.ts";

type Came = Pick<CaseOutcome, "seen" | "ending" | "course">;

export async function outcomeOf(story: Story): Promise<Outcome> {
  const { id, script } = story;
  const { lab, system } = story.spec.config;
  const run = {
    id,
    subject: lab !== undefined ? "lock" : system === "etcd" ? "etcd" : "raft",
    program: lab === undefined ? null : { lock: lab.system, variant: lab.variant, system: familyOf(lab.system) },
    endsAt: inMicros(story.endsAt),
  } as const;
  if (script === undefined) return { ...run, ...(lab === undefined ? await ofRule(story) : ofLab(story, lab)) };
  const told = script.scenes.flatMap(({ offer }, i) =>
    i === 0 || offer !== undefined ? solved(SYSTEMS_KIT, { ...story, script }, i) : [],
  );
  const { film } = present(told[0], `a scene of ${id}`);
  const isCompared = lab !== undefined && COMPARISONS.some(({ stories }) => stories.includes(id));
  return {
    ...run,
    ...(isCompared && { asCase: { ...run, ...ofLab(story, lab) } }),
    script,
    seen: { film },
    chapters: told.map(({ chapter }) => chapter),
  };
}

function ofLab({ spec, steps, endsAt }: Story, lab: LabConfig): Came {
  const programs = new ProgramLanes(lab);
  const run = new LabRun(lab, spec.seed, LAB_KIT, (event) => programs.add(event));
  new Director(run, steps).tell(inMicros(endsAt));
  const view = run.view();
  const lanes = programs.lanes(view, inMicros(endsAt));
  return {
    seen: { lanes },
    ending: endingOf(lab, view, lanes, programs.inVain(view, inMicros(endsAt))),
    course: courseOf(lab, view, programs.outages(inMicros(endsAt))),
  };
}

async function ofRule(story: Story): Promise<Came> {
  const rule = present(
    STORIES.find(({ id }) => id === story.id),
    `the rule of ${story.id}`,
  );
  const { harm } = rule.expect;
  const { commands, endsAt } = perform(SYSTEMS_KIT, story, []);
  const run = new Run(story.spec, commands);
  // A violation of a rule that is kept stops a run once on the way.
  await run.advance(endsAt);
  await run.advance(endsAt);
  const is = isDone(harm, run) ? harm.type : "no-harm";
  return { seen: { film: shoot(SYSTEMS_KIT, story) }, ending: { is } };
}
