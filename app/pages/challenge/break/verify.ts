import { actionsOf, type BreakChallenge, type Move } from "../../../../engine/api/challenge.ts";
import type { Compute } from "../../../playback/playback.ts";
import { type ChallengePlayback, createChallengePlayback } from "../../../playback/replay/challenge-player.ts";
import type { Rejection } from "../claims.tsx";
import { CHALLENGE_MESSAGES } from "../messages.ts";

/** Replays an answer from the challenge's own start, and shows its outcome. Null if it solves the challenge. */
export async function replayAnswer(player: ChallengePlayback, moves: readonly Move[]): Promise<Rejection | null> {
  const actions = actionsOf(player.challenge, moves);
  await player.restore(Array.isArray(actions) ? actions : [], 0);
  if (!Array.isArray(actions)) return (lang) => CHALLENGE_MESSAGES[lang].fouls[actions.why](actions.move + 1);
  if (player.state.failed) return (lang) => CHALLENGE_MESSAGES[lang].engineFailed;
  if (player.state.replay.userActions.length < actions.length) return (lang) => CHALLENGE_MESSAGES[lang].impossible;
  player.showOutcome();
  return player.isSolved ? null : (lang) => CHALLENGE_MESSAGES[lang].unsolved;
}

/** The board shows the solution's cost as "Best known", so an author's solution has to work first. */
export async function withoutFailingSolution(challenge: BreakChallenge, compute: Compute): Promise<BreakChallenge> {
  if (challenge.solution === undefined) return challenge;
  const rejection = await replayAnswer(await createChallengePlayback(challenge, compute), challenge.solution);
  return rejection === null ? challenge : { ...challenge, solution: undefined };
}
