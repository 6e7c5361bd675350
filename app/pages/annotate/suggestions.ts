import { useMemo } from "react";
import { type Caption, highlightsOf, notableEvents } from "../../../engine/annotate.ts";
import { inMicros } from "../../../engine/index.ts";
import { useReplayState } from "../../playback/replay/use.ts";
import { useStoryStrings } from "../../views/stage/words/messages.ts";
import { captionAt, isFull } from "./draft.ts";
import { secondsAt, useEditorState } from "./editor.ts";

const SUGGESTIONS_MAX = 12;

/** Captions for the run's most notable events that have none yet. */
export function useSuggestions(): readonly Caption[] {
  const strings = useStoryStrings();
  const replay = useReplayState((state) => state.replay);
  const draft = useEditorState((state) => state.draft);
  const { start, end } = draft;
  const events = useMemo(
    () => notableEvents(replay, { from: inMicros(start), to: inMicros(end) }, SUGGESTIONS_MAX),
    [replay, start, end],
  );
  // A story cannot be opened if a caption points at a part that its view lacks.
  const parts = highlightsOf(replay, draft.show);
  const captions = events.map(({ at, heading, highlight }) => ({
    at: Math.min(end, secondsAt(at)),
    heading: strings.of(heading),
    highlight: parts.find((part) => part === highlight),
  }));
  return isFull(draft)
    ? []
    : captions.filter(({ at }, i) => captionAt(draft, at) === undefined && at !== captions[i - 1]?.at);
}

/** Formats times with enough digits to tell the events of this story apart. */
export function useTimeText(): (seconds: number) => string {
  const strings = useStoryStrings();
  const length = useEditorState(({ draft }) => draft.end - draft.start);
  return (seconds) => strings.seconds(seconds.toFixed(length < 5 ? 3 : length < 15 ? 2 : 1));
}
