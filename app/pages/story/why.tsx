/** A lesson suggests the "Why?" that concerns its subject, and keeps any other in its menu. */
import { shownQuestion } from "../../playback/replay/predictions.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { usePlaybackValue } from "../../playback/use.ts";
import WhySuggestion, { useSuggestion } from "../../views/why-button/suggestion.tsx";
import { WhyButton } from "../../views/why-button/why-button.tsx";
import { isOnSubject } from "./subject.ts";

function useIsOnSubject(): boolean {
  const player = useReplayPlayback();
  return usePlaybackValue(() => isOnSubject(player));
}

export function SuggestedWhy() {
  const isSuggested = useIsOnSubject();
  // A second question beside the lesson's own would compete with it.
  const isAsked = useReplayState((state) => shownQuestion(state) !== undefined);
  return isSuggested && !isAsked && <WhySuggestion hasDiagram={false} />;
}

export function OtherWhy() {
  const isSuggested = useIsOnSubject();
  const suggestion = useSuggestion();
  return !isSuggested && suggestion && <WhyButton question={suggestion.question}>{suggestion.label}</WhyButton>;
}
