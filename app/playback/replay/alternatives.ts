/** Finds the alternative branches that a story can offer at the reader's position. Loaded on first use. */
import { type Both, both } from "../../../engine/index.ts";
import {
  isSuggestedAction,
  type Plot,
  plotOf,
  type RecordedAction,
  type ScriptedStory,
  solutionOf,
} from "../../../engine/api/replay.ts";
import { type ActionKind, type BranchLabel, type ComparedRuns, isFault, kindOf } from "../branching.ts";
import type { Compute } from "../playback.ts";
import type { ReplayState } from "./state.ts";

interface BranchPlan {
  readonly plot: Plot;
  /** The user's actions. */
  readonly own: readonly RecordedAction[];
  readonly name?: BranchLabel | undefined;
}

export interface StoryAlternative {
  readonly label: BranchLabel;
  readonly plans: Both<BranchPlan>;
  /** How to play the other branch: the index of its chapter, or the user actions to replay. */
  readonly watch?: number | readonly RecordedAction[] | undefined;
}

type StoryPosition = Pick<ReplayState, "replay" | "chapter" | "undone">;

/** Records both branches from the story's start to `endsAt`. */
export async function recordBoth(
  { plans, watch }: StoryAlternative,
  endsAt: number,
  compute: Compute,
): Promise<ComparedRuns> {
  return {
    runs: await Promise.all(both(plans, ({ plot, own }) => compute((engine) => engine.recordingAt(plot, own, endsAt)))),
    labels: both(plans, ({ name }) => name),
    until: plans[0].plot.startsAt + endsAt,
    canSwitch: watch !== undefined,
  };
}

export function alternativesOf(story: ScriptedStory, position: StoryPosition, isAtEnd: boolean): StoryAlternative[] {
  const currentBranch = story.script.scenes[position.chapter.first]?.branch;
  const here = { plot: plotOf(story, currentBranch), own: position.replay.userActions };
  const tries = userAlternatives(here, position);
  return isAtEnd
    ? [...tries, ...scriptedAlternatives(story, currentBranch, here, position), ...withoutFault(here)]
    : tries;
}

function withActions(label: BranchLabel, here: BranchPlan, own: readonly RecordedAction[]): StoryAlternative {
  return { label, plans: [here, { ...here, own }], watch: own };
}

function userAlternatives(here: BranchPlan, { replay, chapter, undone }: StoryPosition): StoryAlternative[] {
  const turn = chapter.scenes.findLast((scene) => scene.turn?.doneBy)?.turn;
  const done = turn?.doneBy;
  const command = turn && done && !isSuggestedAction(turn, done.command) && solutionOf(turn, replay, done.at - 1);
  const tried = undone === null ? [] : [withActions("undone", here, undone)];
  if (!command) return tried;
  const label = { goBack: typeof turn.solve === "string" ? turn.solve : "other" } as const;
  return [
    withActions(
      label,
      here,
      here.own.map((action) => (action === done ? { at: action.at, command } : action)),
    ),
    ...tried,
  ];
}

/** The script's own branches. Reruns are left out, because they differ from the start and share no history. */
function scriptedAlternatives(
  story: ScriptedStory,
  currentBranch: string | undefined,
  here: BranchPlan,
  { replay }: StoryPosition,
): StoryAlternative[] {
  const { scenes } = story.script;
  const known: Readonly<Record<string, BranchLabel>> = {
    fence: "addFence",
    kept: "keepRule",
  };
  return Object.keys(story.branches).flatMap((branch): StoryAlternative[] => {
    const index = scenes.findIndex((scene) => scene.branch === branch);
    const text = branch in known ? undefined : scenes[index]?.chapter?.label;
    const first = { ...here, plot: plotOf(story), name: text && ("asFirst" as const) };
    const plans = [first, { ...here, plot: plotOf(story, branch), name: text && { text } }] as const;
    if (currentBranch === branch) return [{ label: "bothEndings", plans }];
    const label = known[branch];
    const isOfUse = branch !== "fence" || replay.account.writes.some(({ fate }) => fate === "stale");
    return currentBranch === undefined && label !== undefined && isOfUse
      ? [{ label, plans, watch: index < 0 ? undefined : index }]
      : [];
  });
}

/** Removes the user's last fault, or else the story's first. Its repair is then refused, so it drops out too. */
function withoutFault(here: BranchPlan): StoryAlternative[] {
  const { plot, own } = here;
  const last = own.findLast(({ command }) => isFault(kindOf(command)));
  if (last !== undefined)
    return [
      withActions(
        { without: kindOf(last.command) },
        here,
        own.filter((action) => action !== last),
      ),
    ];
  const kinds = plot.steps.map(({ action }): ActionKind => {
    if (action.do === "command") return kindOf(action.command);
    return action.do === "drop"
      ? "drop"
      : action.do === "to-leader" && action.type !== "resume"
        ? action.type
        : "other";
  });
  const kind = kinds.includes("crash") ? "crash" : kinds.find(isFault);
  if (kind === undefined) return [];
  const name: BranchLabel = kinds.filter((one) => one === "crash").length > 1 ? "withoutFirst" : { without: kind };
  return [
    {
      label: name,
      plans: [here, { own, name, plot: { ...plot, steps: plot.steps.toSpliced(kinds.indexOf(kind), 1) } }],
    },
  ];
}
