/** Keeps the player's attempt in the page's history entry, so that it survives a reload and the Back button. */
import type { Challenge } from "../../../engine/challenge.ts";
import { type Answer, parseAnswer } from "../../shared/challenge/file.ts";
import { currentState, currentUrl, replaceEntry } from "../../shared/url/history-writer.ts";

export function saveAttempt(attempt: Answer): void {
  replaceEntry({ attempt }, currentUrl());
}

export function savedAttempt(challenge: Challenge): Answer | undefined {
  const parsed = parseAnswer(challenge, (currentState() as { readonly attempt?: unknown } | null)?.attempt);
  return parsed.ok ? parsed.value : undefined;
}
