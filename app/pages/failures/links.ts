/** The links of a search and of its runs. They are ordinary links to a run. */
import { recordedPlot } from "../../../engine/api/annotate.ts";
import type { Micros, RecordedStory } from "../../../engine/index.ts";
import type { SharedRecording } from "../../playback/outgoing.ts";
import type { Compute } from "../../playback/playback.ts";
import { encodeLink } from "../../shared/link/link.ts";

export async function fragmentOf(run: SharedRecording): Promise<string> {
  const link = await encodeLink(run);
  if (!link.ok) throw new Error(`A link cannot hold this run (${link.problem.why}).`);
  return link.value;
}

/** The run for the sandbox, stopped after the events at simulation time `at`. */
export async function stoppedAt(
  compute: Compute,
  run: RecordedStory,
  at: Micros,
  tab?: "code",
): Promise<SharedRecording> {
  const plot = recordedPlot(run, { origin: 0, start: 0, end: 0 });
  return { ...(await compute((engine) => engine.recordingAt(plot, [], at))), view: { speed: 1, ...(tab && { tab }) } };
}
