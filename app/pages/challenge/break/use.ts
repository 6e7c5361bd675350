import { useEffect } from "react";
import { type Language, loadLang } from "../../../i18n/language.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import type { ChallengePlayback } from "../../../playback/replay/challenge-player.ts";
import { usePlayback, usePlaybackValue } from "../../../playback/use.ts";

/** The sandbox's dictionary, which words messages, votes and violations. The board paints without waiting for it. */
export function useDictionary(): Language {
  const language = useLanguage();
  useEffect(() => void loadLang(language.lang), [language.lang]);
  return language;
}

export const useChallenge = usePlayback as () => ChallengePlayback;

/** @param select must return a primitive or a stable reference */
export const useChallengeValue = usePlaybackValue as <Value>(select: (player: ChallengePlayback) => Value) => Value;
