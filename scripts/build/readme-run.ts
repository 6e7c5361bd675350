/** The run of the README's animation: on the home page, A hands the lock to B, and then the leader crashes. */
import { storyNamed } from "../../app/playback/live/stories.ts";
import { inMicros, present, type ProcessId, runFileOf } from "../../engine/index.ts";
import { Run } from "../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../engine/run/systems.ts";

const STORY = "lock-queue";
/** In seconds on the page's clock. */
export const TIMES = { from: 5.8, crash: 7.6, to: 9.9 };

export async function runFile(): Promise<string> {
  const { spec, startsAt } = present(storyNamed(STORY), STORY);
  const run = new Run(spec, [], undefined, ALL_SYSTEMS);
  await run.advance(startsAt + inMicros(TIMES.crash));
  run.command({ type: "crash", process: "n1" as ProcessId });
  await run.advance(startsAt + inMicros(TIMES.to));
  const { commands, hash, position } = run;
  return runFileOf({ ...position, spec, commands, hash, view: { story: STORY, stack: true } });
}
