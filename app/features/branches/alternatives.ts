/** Finds the alternative branches that a story can offer at the reader's position. */
import type { Both } from "../../../engine/index.ts";
import {
  type Chapter,
  isSuggestedAction,
  type Localized,
  type Plot,
  plotOf,
  type RecordedAction,
  type Replay,
  type ScriptedStory,
  solutionOf,
} from "../../../engine/replay.ts";
import { EN } from "./en.ts";
import { type ActionKind, isFault, kindOf } from "./names.ts";
import { ZH } from "./zh.ts";

export interface BranchPlan {
  readonly plot: Plot;
  readonly own: readonly RecordedAction[];
  /** Overrides the name derived from the branch's actions. */
  readonly name?: Localized | undefined;
}

export interface Alternative {
  readonly label: Localized;
  readonly plans: Both<BranchPlan>;
  /** How to play the other branch: the index of its chapter, or the user actions to replay. */
  readonly watch?: number | readonly RecordedAction[] | undefined;
}

interface StoryPosition {
  readonly replay: Replay;
  readonly chapter: Chapter;
  /** The user's earlier actions, if the user went back and acted differently. */
  readonly undone: readonly RecordedAction[] | null;
}

const localized = (pick: (strings: typeof EN) => string | undefined): Localized => [pick(EN) ?? "", pick(ZH) ?? ""];
const without = (kind: ActionKind): Localized => localized(({ actions }) => actions[kind][1]);

export function alternativesOf(story: ScriptedStory, position: StoryPosition, isAtEnd: boolean): Alternative[] {
  const currentBranch = story.script.scenes[position.chapter.first]?.branch;
  const here = { plot: plotOf(story, currentBranch), own: position.replay.userActions };
  const tries = userAlternatives(here, position);
  return isAtEnd
    ? [...tries, ...scriptedAlternatives(story, currentBranch, here, position), ...withoutFault(here)]
    : tries;
}

function withActions(label: Localized, here: BranchPlan, own: readonly RecordedAction[]): Alternative {
  return { label, plans: [here, { ...here, own }], watch: own };
}

function userAlternatives(here: BranchPlan, { replay, chapter, undone }: StoryPosition): Alternative[] {
  const turn = chapter.scenes.findLast((scene) => scene.turn?.doneBy)?.turn;
  const done = turn?.doneBy;
  const command = turn && done && !isSuggestedAction(turn, done.command) && solutionOf(turn, replay, done.at - 1);
  const tried =
    undone === null
      ? []
      : [
          withActions(
            localized((strings) => strings.undone),
            here,
            undone,
          ),
        ];
  if (!command) return tried;
  const label = localized(({ goBack }) => goBack[typeof turn.solve === "string" ? turn.solve : "other"]);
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
): Alternative[] {
  const { scenes } = story.script;
  const known: Readonly<Record<string, Localized>> = {
    fence: localized((strings) => strings.addFence),
    kept: localized((strings) => strings.keepRule),
  };
  return Object.keys(story.branches).flatMap((branch): Alternative[] => {
    const index = scenes.findIndex((scene) => scene.branch === branch);
    const name = branch in known ? undefined : scenes[index]?.chapter?.label;
    const first = { ...here, plot: plotOf(story), name: name && localized((strings) => strings.asFirst) };
    const plans = [first, { ...here, plot: plotOf(story, branch), name }] as const;
    if (currentBranch === branch) return [{ label: localized((strings) => strings.bothEndings), plans }];
    const label = known[branch];
    const isOfUse = branch !== "fence" || replay.writes.some(({ lostUpdate }) => lostUpdate);
    return currentBranch === undefined && label !== undefined && isOfUse
      ? [{ label, plans, watch: index < 0 ? undefined : index }]
      : [];
  });
}

/** Removes the user's last fault, or else the story's first. Its repair is then refused, so it drops out too. */
function withoutFault(here: BranchPlan): Alternative[] {
  const { plot, own } = here;
  const last = own.findLast(({ command }) => isFault(kindOf(command)));
  if (last !== undefined)
    return [
      withActions(
        without(kindOf(last.command)),
        here,
        own.filter((action) => action !== last),
      ),
    ];
  const kinds = plot.steps.map(({ action }): ActionKind => {
    if (action.do === "command") return kindOf(action.command);
    return action.do === "lose"
      ? "drop"
      : action.do === "to-leader" && action.type !== "resume"
        ? action.type
        : "other";
  });
  const kind = kinds.includes("crash") ? "crash" : kinds.find(isFault);
  if (kind === undefined) return [];
  const name =
    kinds.filter((one) => one === "crash").length > 1 ? localized((strings) => strings.withoutFirst) : without(kind);
  return [
    {
      label: name,
      plans: [here, { own, name, plot: { ...plot, steps: plot.steps.toSpliced(kinds.indexOf(kind), 1) } }],
    },
  ];
}
