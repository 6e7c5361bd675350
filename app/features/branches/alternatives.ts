/** How else a story might have gone, from where its reader stands. */
import type { Both } from "../../../engine/index.ts";
import {
  type Chapter,
  isAsMeant,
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

export interface Way {
  readonly plot: Plot;
  readonly own: readonly RecordedAction[];
  /** Where its deeds would not say it well. */
  readonly name?: Localized | undefined;
}

export interface Alternative {
  readonly label: Localized;
  readonly ways: Both<Way>;
  /** How the story itself can show the other one: by a chapter, or with other deeds of the reader's. */
  readonly watch?: number | readonly RecordedAction[] | undefined;
}

interface Stand {
  readonly replay: Replay;
  readonly chapter: Chapter;
  /** The user's earlier actions, if the user went back and acted differently. */
  readonly undone: readonly RecordedAction[] | null;
}

const inBoth = (say: (words: typeof EN) => string | undefined): Localized => [say(EN) ?? "", say(ZH) ?? ""];
const without = (kind: ActionKind): Localized => inBoth(({ deeds }) => deeds[kind][1]);

export function alternativesOf(story: ScriptedStory, stand: Stand, isAtEnd: boolean): Alternative[] {
  const told = story.script.scenes[stand.chapter.first]?.future;
  const here = { plot: plotOf(story, told), own: stand.replay.own };
  const tries = ofReader(here, stand);
  return isAtEnd ? [...tries, ...ofFutures(story, told, here, stand), ...withoutFault(here)] : tries;
}

function withActions(label: Localized, here: Way, own: readonly RecordedAction[]): Alternative {
  return { label, ways: [here, { ...here, own }], watch: own };
}

function ofReader(here: Way, { replay, chapter, undone }: Stand): Alternative[] {
  const turn = chapter.scenes.findLast((scene) => scene.turn?.doneBy)?.turn;
  const done = turn?.doneBy;
  const command = turn && done && !isAsMeant(turn, done.command) && solutionOf(turn, replay, done.at - 1);
  const tried =
    undone === null
      ? []
      : [
          withActions(
            inBoth((words) => words.undone),
            here,
            undone,
          ),
        ];
  if (!command) return tried;
  const label = inBoth(({ goBack }) => goBack[typeof turn.solve === "string" ? turn.solve : "other"]);
  return [
    withActions(
      label,
      here,
      here.own.map((deed) => (deed === done ? { at: deed.at, command } : deed)),
    ),
    ...tried,
  ];
}

/** A rerun is another run from its start, and shares nothing that could be drawn once. */
function ofFutures(story: ScriptedStory, told: string | undefined, here: Way, { replay }: Stand): Alternative[] {
  const { scenes } = story.script;
  const known: Readonly<Record<string, Localized>> = {
    fence: inBoth((words) => words.addFence),
    kept: inBoth((words) => words.keepRule),
  };
  return Object.keys(story.futures).flatMap((future): Alternative[] => {
    const index = scenes.findIndex((scene) => scene.future === future);
    const name = future in known ? undefined : scenes[index]?.offer?.label;
    const first = { ...here, plot: plotOf(story), name: name && inBoth((words) => words.asFirst) };
    const ways = [first, { ...here, plot: plotOf(story, future), name }] as const;
    if (told === future) return [{ label: inBoth((words) => words.bothEndings), ways }];
    const label = known[future];
    const isOfUse = future !== "fence" || replay.writes.some(({ lostUpdate }) => lostUpdate);
    return told === undefined && label !== undefined && isOfUse
      ? [{ label, ways, watch: index < 0 ? undefined : index }]
      : [];
  });
}

/** The reader's last fault, or else the story's first. What would mend it makes no sense then, and is left out by itself. */
function withoutFault(here: Way): Alternative[] {
  const { plot, own } = here;
  const last = own.findLast(({ command }) => isFault(kindOf(command)));
  if (last !== undefined)
    return [
      withActions(
        without(kindOf(last.command)),
        here,
        own.filter((deed) => deed !== last),
      ),
    ];
  const kinds = plot.steps.map(({ deed }): ActionKind => {
    if (deed.do === "command") return kindOf(deed.command);
    return deed.do === "lose" ? "drop" : deed.do === "to-leader" && deed.type !== "resume" ? deed.type : "other";
  });
  const kind = kinds.includes("crash") ? "crash" : kinds.find(isFault);
  if (kind === undefined) return [];
  const name =
    kinds.filter((one) => one === "crash").length > 1 ? inBoth((words) => words.withoutFirst) : without(kind);
  return [
    {
      label: name,
      ways: [here, { own, name, plot: { ...plot, steps: plot.steps.toSpliced(kinds.indexOf(kind), 1) } }],
    },
  ];
}
