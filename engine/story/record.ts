/** Records the commands of a case's run. */
import type { RecordedStory } from "../run/cases/case.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { caseNamed } from "./cases.ts";
import { runPlot } from "./run-plot.ts";

/** The recorded commands of a case without user actions, for golden runs, benchmarks and tests. */
export function recordOf(id: string): RecordedStory {
  const story = caseNamed(id);
  return { spec: story.spec, commands: runPlot(ALL_SYSTEMS, story, []).commands };
}
