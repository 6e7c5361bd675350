import { actionsOf, type BreakChallenge, costOf, type Move } from "../../../engine/api/challenge.ts";
import { localize } from "../../i18n/messages.ts";
import { computeOnWorker } from "../../playback/engine/loader.ts";
import { type ChallengePlayback, createChallengePlayback } from "../../playback/replay/challenge-player.ts";
import { replayAnswer } from "../challenge/break/verify.ts";
import { MARK_MESSAGES } from "./messages.ts";
import type { Verdict } from "./verdict.ts";

/** Creating a player simulates the challenge's start, so each definition keeps its player. */
const players = new Map<string, ChallengePlayback>();

/** Judges with the board's player, without showing it. Calls must not overlap. */
export async function judgeBreak(challenge: BreakChallenge, moves: readonly Move[]): Promise<Verdict> {
  const key = JSON.stringify(challenge);
  const player = players.get(key) ?? (await createChallengePlayback(challenge, computeOnWorker));
  players.set(key, player);
  const reason = await replayAnswer(player, moves);
  const faults = costOf(challenge, player.taken);
  if (reason === null) return { outcome: "solved", faults };
  if (player.state.failed) return { outcome: "unjudged", reason };
  const hasRun = Array.isArray(actionsOf(challenge, moves)) && player.state.replay.userActions.length === moves.length;
  const missed = challenge.goals[player.reached];
  if (!hasRun || missed === undefined) return { outcome: "unsolved", reason };
  return { outcome: "unsolved", faults, reason: (lang) => MARK_MESSAGES[lang].missed(localize(missed.text, lang)) };
}
