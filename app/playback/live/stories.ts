/** Finds the story that a URL or link names. This module loads on demand, because it imports every story. */
import { nearestId, isEqual, type Recorded, type RunSpec, SECOND } from "../../../engine/index.ts";
import { ALL_STORIES, declarationOf } from "../../../engine/api/lock-labs.ts";
import { plotOf, type Story } from "../../../engine/api/replay.ts";
import type { LoadedStory } from "../store/run-state.ts";
import { exerciseLabels } from "../../shared/link/labels.ts";

export function storyNamed(id: string | undefined): Story | undefined {
  return ALL_STORIES.find((story) => story.id === id);
}

export function loadStory(story: Story, branch?: string): LoadedStory {
  const { title, staging } = story.script ?? {};
  const labels = exerciseLabels(staging);
  return { plot: plotOf(story, branch), branchNames: Object.keys(story.branches), title, ...(labels && { labels }) };
}

/** Loads a story for a link. It keeps the link's seed and config, because the story's may have changed since. */
export function storyForLink(story: Story, spec: RunSpec, commands: readonly Recorded[]): LoadedStory {
  return loadStory({ ...story, spec, startsAt: spec.config.lab?.warmUp ?? 0 }, branchIn(story, commands));
}

/**
 * Whether a link's run is the story as written: the same seed and config, and just the commands of its steps.
 * It needs no engine, so an embed knows its title before it starts.
 */
export function isAsWritten(story: Story, { seed, config, engine }: RunSpec, commands: readonly Recorded[]): boolean {
  const { spec, startsAt, steps } = story;
  if (seed !== spec.seed || !isEqual(spec.config, config)) return false;
  const revisedIn = declarationOf(`${config.lab?.system}-${config.lab?.variant}`)?.revisedIn ?? 0;
  if (engine !== undefined && engine < revisedIn) return false;
  const rest = [...commands];
  const take = (matches: (recorded: Recorded) => boolean): boolean => {
    const index = rest.findIndex(matches);
    return index >= 0 && rest.splice(index, 1).length > 0;
  };
  const isComplete = steps.every(({ when, action }) => {
    if (action.do === "drop") return take(({ command }) => command.type === "drop");
    if (action.do === "delay") return ["hold", "release"].every((type) => take(({ command }) => command.type === type));
    const isDue = (at: number): boolean => !("at" in when) || Math.abs(at - startsAt - when.at * SECOND) < 1;
    if (action.do === "command") return take(({ at, command }) => isDue(at) && isEqual(action.command, command));
    return take(({ at, command }) => isDue(at) && command.type === (action.do === "to-leader" ? action.type : "clock"));
  });
  return isComplete && rest.length === 0;
}

/** Finds the branch whose steps all appear in the recorded commands, at their scheduled times. */
function branchIn({ steps, branches, startsAt }: Story, commands: readonly Recorded[]): string | undefined {
  const done = commands.map(({ at, command }) => ({
    when: { at: (at - startsAt) / SECOND },
    action: { do: "command", command },
  }));
  const known: readonly unknown[] = [...steps, ...done];
  return Object.keys(branches).find((name) =>
    branches[name]?.every((step) => known.some((other) => isEqual(other, step))),
  );
}

export const nearestStory = (id: string): string | undefined =>
  nearestId(
    id,
    ALL_STORIES.map((story) => story.id),
  );
