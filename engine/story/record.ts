import type { RecordedStory } from "../scenario/stories/story.ts";
import { SYSTEMS_KIT } from "../scenario/systems.ts";
import { caseNamed } from "./cases.ts";
import { perform } from "./perform.ts";

/** A case as it goes when nobody acts: for golden runs, benchmarks and tests. */
export function recordOf(id: string): RecordedStory {
  const story = caseNamed(id);
  return { spec: story.spec, commands: perform(SYSTEMS_KIT, story, []).commands };
}
