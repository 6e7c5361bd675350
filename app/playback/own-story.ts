/** Makes a playable story from a link, a run file or a playback. Loaded on demand. */
import {
  expectedLabel,
  highlightsOf,
  labelledParts,
  labelProblem,
  ownStory,
  pictureViews,
  recordedPlot,
  withTimes,
  withValidLabels,
} from "../../engine/api/annotate.ts";
import { FILE_LIMITS, type Micros, type RunRecording } from "../../engine/index.ts";
import { plotOf } from "../../engine/api/replay.ts";
import { decodeLink, type LinkResult, refuse, type SharedRun } from "../shared/link/link.ts";
import { decodeFile } from "../shared/link/run-file.ts";
import { needsApproximateReplay } from "./approximate.ts";
import { messageOf } from "./engine/engine.ts";
import type { Compute, StoryBundle } from "./playback.ts";

/** A stored run, or one that this engine has just recorded. */
export type StorySource = SharedRun | Pick<SharedRun, "spec" | "commands" | "at" | "story" | "name" | "futures">;

/** @param source text that contains a link, or a run file */
export async function openOwnStory(source: string | Blob, compute: Compute): Promise<LinkResult<StoryBundle>> {
  const run = typeof source === "string" ? decodeLink(source) : await decodeFile(source);
  return run.ok ? await bundleOfRun(run.value, compute) : run;
}

/**
 * A run without an annotation plays from its start to its shared moment, with its notable events as scenes.
 *
 * @param onProgress receives the story time simulated so far. To reach a worker, it must be a Comlink proxy.
 */
export async function bundleOfRun(
  given: StorySource,
  compute: Compute,
  onProgress?: (at: Micros) => void,
): Promise<LinkResult<StoryBundle>> {
  const story = withTimes(given);
  if (story.end <= story.start) return refuse({ why: "not-valid", path: "at", expected: "> 0" });
  const views = ["lock", "servers", ...pictureViews(given.spec), "figure"];
  const caption = story.captions?.findIndex(({ show = "lock" }) => !views.includes(show)) ?? -1;
  if (caption >= 0 || !views.includes(story.show ?? "lock"))
    return refuse({
      why: "not-valid",
      path: caption < 0 ? "story.show" : `story.captions.${caption}.show`,
      expected: views.join(" | "),
    });
  try {
    const isApproximate = "version" in given && (await needsApproximateReplay(given, compute));
    const run = isApproximate ? await rerun(given, compute) : given;
    // The commands of a comparison cannot be repeated by their times either.
    const plot = recordedPlot(run, isApproximate ? { ...story, compared: undefined } : story);
    const replay = await compute((engine) => engine.recordReplay(plot, [], onProgress));
    for (const [i, { highlight, show = story.show }] of (story.captions ?? []).entries()) {
      const allowed = highlightsOf(replay, show);
      if (highlight !== undefined && !allowed.includes(highlight))
        return refuse({ why: "not-valid", path: `story.captions.${i}.highlight`, expected: allowed.join(" | ") });
    }
    const parts = labelledParts(replay);
    for (const [part, label] of Object.entries(given.story?.labels ?? {})) {
      const problem = labelProblem(part, label, {}, parts, replay.account.topology);
      const expected = parts.includes(part) ? problem && expectedLabel(problem) : parts.join(" | ");
      if (expected !== null) return refuse({ why: "not-valid", path: `story.labels.${part}`, expected });
    }
    // The labels of typed logs have fewer rules, and must not keep their run from opening.
    const labelled = withValidLabels(story, replay);
    const own = { story: labelled, branches: { name: run.name, futures: run.futures } };
    return {
      ok: true,
      value: {
        story: ownStory(plot, labelled, replay, "view" in given && given.view.labels !== undefined),
        replay,
        own,
        ...(isApproximate && { isApproximate }),
      },
    };
  } catch (error) {
    const detail = messageOf(error);
    // A worker passes on only the text of an error.
    const path = /commands\.\d+(?= does not fit)/.exec(detail)?.[0];
    return refuse(path === undefined ? { why: "not-replayable", detail } : { why: "not-valid", path });
  }
}

/** The run of a user's own story with its branches, positioned at the story's end. */
export async function wholeRecording({ story, replay, own }: StoryBundle, compute: Compute): Promise<RunRecording> {
  return { ...(await compute((engine) => engine.recordingAt(plotOf(story), [], replay.endsAt))), ...own?.branches };
}

/** Another release's commands are repeated by their times. Its branches cannot be replayed. */
async function rerun({ spec, commands, at }: StorySource, compute: Compute): Promise<StorySource> {
  const result = await compute((engine) => engine.rerunCommands({ spec, commands, at, eventsMax: FILE_LIMITS.events }));
  if (result === null) throw new Error(`The run has more than ${FILE_LIMITS.events} events.`);
  return { spec, at, commands: result.commands };
}
