/** Finds the challenge that a URL, a link or a file names, and the answer that a link adds to it. */
import { type Challenge, CHALLENGE_FILES } from "../../../engine/challenge.ts";
import { type Answer, decodeChallenge, named, type NamedChallenge, parseAnswer } from "../../shared/challenge/file.ts";
import { type LinkResult, refuse } from "../../shared/link/link.ts";

export const CHALLENGE_IDS: readonly string[] = [...CHALLENGE_FILES.keys()];

export function builtIn(id: string): LinkResult<NamedChallenge> {
  if (!CHALLENGE_FILES.has(id))
    return refuse({ why: "not-valid", path: "challenge", expected: CHALLENGE_IDS.join(" | ") });
  const read = named(CHALLENGE_FILES.get(id));
  return read.ok ? { ok: true, value: { ...read.value, source: id } } : read;
}

export function challengeIn(link: string): LinkResult<NamedChallenge> {
  const body = decodeChallenge(link);
  if (!body.ok) return body;
  const { challenge } = body.value;
  return typeof challenge === "string" ? builtIn(challenge) : named(challenge);
}

/** The link's answer, for this challenge, whichever one the link itself names. Null if it has none. */
export function answerIn(link: string, challenge: Challenge): LinkResult<Answer> | null {
  const body = decodeChallenge(link);
  if (!body.ok) return body;
  return body.value.answer === undefined ? null : parseAnswer(challenge, body.value.answer);
}
