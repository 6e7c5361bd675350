import type { ChallengePlayback } from "../../../playback/replay/challenge-player.ts";
import { usePlayback, usePlaybackValue } from "../../../playback/use.ts";

export const useChallenge = usePlayback as () => ChallengePlayback;

/** @param select must return a primitive or a stable reference */
export const useChallengeValue = usePlaybackValue as <Value>(select: (player: ChallengePlayback) => Value) => Value;
