/** The run and the captions with which the editor opens, for whatever is being played. */
import { ANNOTATION_LIMITS, type Annotation, type Caption } from "../../../engine/annotate.ts";
import { type Micros, type RunRecording, SECOND, timingOf } from "../../../engine/index.ts";
import {
  type Chapter,
  chapterOf,
  layOut,
  type Localized,
  type Replay,
  type StoryScript,
  withTail,
} from "../../../engine/replay.ts";
import type { Lang } from "../../i18n/lang.ts";
import { localize, oneLine } from "../../i18n/messages.ts";
import { type SharedRecording, sharedRecording } from "../../playback/link.ts";
import type { Playback } from "../../playback/playback.ts";
import type { ReplayPlayback } from "../../playback/replay/controls.ts";
import { replayAtStop } from "../../playback/replay/stops.ts";
import { EXTRA_SECONDS_MAX } from "../../shared/link/annotation-schema.ts";
import { focusOf } from "../../views/stage/stack/folded/rules.ts";

/** A writer may stop right after a fault, so the story continues for this many election timeouts. */
const TIMEOUTS_AFTER_FAULT = 4;

export async function fromSandbox(playback: Playback): Promise<SharedRecording> {
  const run = await sharedRecording(playback, {});
  const { origin, end } = playback.position();
  const last = Math.min(run.at + (EXTRA_SECONDS_MAX - 1) * SECOND, Math.max(end, settledAt(run, origin)));
  const inSeconds = (at: Micros): number => Math.ceil(at / 1_000) / 1_000;
  const story = { origin: origin / SECOND, end: inSeconds(last - origin) };
  const { proposed, span } = playback.info();
  if (proposed === undefined) return { ...run, story };
  // The proposal may lie too far after a moment that the user has gone back to.
  const part = proposed.to <= last - origin && {
    start: inSeconds(proposed.from),
    ...(proposed.to < span.to && { end: inSeconds(proposed.to) }),
  };
  return { ...run, story: { ...story, ...part, show: "stack" } };
}

function settledAt({ spec, commands }: RunRecording, origin: Micros): Micros {
  const { tick, electionTicks } = timingOf(spec.config);
  return Math.max(origin, commands.at(-1)?.at ?? 0) + TIMEOUTS_AFTER_FAULT * electionTicks * tick;
}

/** A built-in story's scenes become the writer's captions, in one language. Only the chapter on screen is taken. */
export async function fromStory(player: ReplayPlayback, lang: Lang): Promise<SharedRecording> {
  const { bundle, isEdited } = player.info();
  if (bundle?.own !== undefined && !isEdited) return await sharedRecording(player, { asStory: true });
  const { story, plot, state } = player;
  const { first } = state.chapter;
  const replay = isEdited ? state.replay : await solvedReplay(player);
  const chapter = withTail(layOut(story.script, first, replay));
  const run = await player.compute((engine) => engine.recordingAt(plot, replay.userActions, chapter.to));
  return {
    ...run,
    view: {},
    story: { ...annotationOf(story.script, chapter, lang, replay.lab !== undefined), origin: plot.startsAt / SECOND },
  };
}

/** The chapter's run, with its turns answered as "Show me" would answer them. */
function solvedReplay(player: ReplayPlayback): Promise<Replay> {
  const { story, state } = player;
  const index = chapterOf(story.script, state.chapter.first).at(-1) ?? 0;
  return replayAtStop(story, (plot, actions) => player.compute((engine) => engine.recordReplay(plot, actions)), {
    index,
    outcome: true,
  });
}

function annotationOf(
  { staging }: StoryScript,
  { heading, from, to, scenes }: Chapter,
  lang: Lang,
  hasLab: boolean,
): Annotation {
  const plain = (text: Localized): string => oneLine(localize(text, lang));
  let before = from - 1;
  const captions = scenes.flatMap((scene): Caption[] => {
    const { title, text, note, show, stillTime, moment, edge } = scene;
    if (edge !== undefined) return [];
    // Two scenes can have the same still frame, but two captions cannot have the same time.
    before = Math.max(before + 1, stillTime);
    const isFolded = show === "stack" && hasLab && focusOf(scene, staging) === "clients";
    const caption = {
      at: before / SECOND,
      heading: plain(title),
      text: plain(text),
      note: note && plain(note),
      highlight: moment?.highlight,
      show: isFolded ? ("clients" as const) : show,
    };
    return before <= to ? [caption] : [];
  });
  return {
    title: plain(heading),
    start: from / SECOND,
    end: to / SECOND,
    captions: captions.slice(0, ANNOTATION_LIMITS.captions),
    program: staging?.lines?.map(({ text, steps }) => ({ text: plain(text), steps })),
    order: staging?.order && plain(staging.order),
  };
}
