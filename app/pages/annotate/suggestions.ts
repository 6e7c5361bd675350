import { useMemo } from "react";
import { type Caption, highlightsOf } from "../../../engine/api/annotate.ts";
import type { Subject } from "../../../engine/api/postmortem.ts";
import { inMicros, SECOND } from "../../../engine/index.ts";
import type { Replay, TimeSpan } from "../../../engine/api/replay.ts";
import type { Language } from "../../i18n/language.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { useStoryStrings } from "../../views/stage/words/messages.ts";
import { captionAt, type Draft, isFull } from "./draft.ts";
import { type Editor, useEditorState } from "./editor.ts";
import { incidentDraftIn, subjectIn } from "./first-draft.ts";
import { firstDraft, mostImportant, type Suggestion, suggestionsIn } from "./headlines.ts";

const SUGGESTIONS_MAX = 12;

/** Several components ask on every edit, and a replay has only one span. */
const cache = new WeakMap<Replay, { readonly language: Language; readonly all: readonly Suggestion[] }>();

function cachedSuggestions(replay: Replay, { from, to }: TimeSpan, language: Language): readonly Suggestion[] {
  const known = cache.get(replay);
  if (known?.language === language) return known.all;
  const all = suggestionsIn(replay, { start: from / SECOND, end: to / SECOND }, language);
  cache.set(replay, { language, all });
  return all;
}

function useChosen(choose: (all: readonly Suggestion[], poster: number) => Caption[]): Caption[] {
  const language = useLanguage();
  const replay = useReplayState((state) => state.replay);
  const { recorded, endsAt } = useReplayPlayback().story;
  const draft = useEditorState((state) => state.draft);
  const all = cachedSuggestions(replay, { from: recorded?.from ?? 0, to: inMicros(endsAt) }, language);
  // A story cannot be opened if a caption points at a part that its view lacks.
  const parts = highlightsOf(replay, draft.show);
  return choose(all, draft.poster ?? draft.end)
    .filter(({ at }) => isFree(draft, at))
    .map((caption) => ({ ...caption, highlight: parts.find((part) => part === caption.highlight) }));
}

/** The replay lags behind a new start or end. */
const isFree = (draft: Draft, at: number): boolean =>
  !isFull(draft) && draft.start <= at && at <= draft.end && captionAt(draft, at) === undefined;

/** Captions for the run's most important moments that have none yet. */
export function useSuggestions(): readonly Caption[] {
  return useChosen((all, poster) => mostImportant(all, poster, SUGGESTIONS_MAX));
}

/** The story's run as the subject of a postmortem. */
export function useSubject(): Subject {
  const replay = useReplayState((state) => state.replay);
  const { story } = useReplayPlayback();
  return useMemo(() => subjectIn(story, replay), [story, replay]);
}

/** The incident, or for a run without a fault its most important moments. */
export function useFirstDraft(): Parameters<Editor["addFirstDraft"]>[0] {
  const [subject, { lang }] = [useSubject(), useLanguage()];
  const labels = useEditorState(({ draft }) => draft.labels);
  const incident = useMemo(() => incidentDraftIn(subject, labels, lang), [subject, labels, lang]);
  const captions = useChosen(firstDraft);
  return incident ?? { captions };
}

/** Formats times with enough digits to tell the events of this story apart. */
export function useTimeText(): (seconds: number) => string {
  const strings = useStoryStrings();
  const length = useEditorState(({ draft }) => draft.end - draft.start);
  return (seconds) => strings.seconds(seconds.toFixed(length < 5 ? 3 : length < 15 ? 2 : 1));
}
