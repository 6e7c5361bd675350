/** Keeps the player's own attempt at each challenge for as long as the tab is open. A link's answer is never saved. */
import type { Challenge } from "../../../engine/challenge.ts";
import { type Answer, parseAnswer } from "../../shared/challenge/file.ts";
import { readStored, writeStored } from "../../shared/storage.ts";

const keyOf = (step: string): string => `lockstep-attempt:${step}`;

/** @returns false if storage is blocked or full */
export function saveAttempt(step: string, attempt: Answer): boolean {
  return writeStored("sessionStorage", keyOf(step), attempt);
}

export function savedAttempt(step: string, challenge: Challenge): Answer | undefined {
  const parsed = parseAnswer(challenge, readStored("sessionStorage", keyOf(step)));
  return parsed.ok ? parsed.value : undefined;
}
