/** Keeps the player's own attempt at each challenge for as long as the tab is open. A link's answer is never saved. */
import { challengeStepId } from "../../../engine/replay.ts";
import { type Answer, fingerprintOf, type NamedChallenge, parseAnswer } from "../../shared/challenge/file.ts";
import { readStored, writeStored } from "../../shared/storage.ts";

/** Moves fit only the revision that they were made in. A key without a revision is the first one's. */
function keyOf({ source, revision = 1 }: NamedChallenge): string {
  const step = challengeStepId(typeof source === "string" ? source : fingerprintOf(source));
  return `lockstep-attempt:${step}${revision === 1 ? "" : `@${revision}`}`;
}

/** @returns false if storage is blocked or full */
export function saveAttempt(named: NamedChallenge, attempt: Answer): boolean {
  return writeStored("sessionStorage", keyOf(named), attempt);
}

export function savedAttempt(named: NamedChallenge): Answer | undefined {
  const parsed = parseAnswer(named.challenge, readStored("sessionStorage", keyOf(named)));
  return parsed.ok ? parsed.value : undefined;
}
