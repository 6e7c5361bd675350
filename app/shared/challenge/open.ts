/** Finds the challenge that a URL, a link or a file names, and the answer that a link adds to it. */
import { CHALLENGE_FILES, revisionsOf } from "../../../engine/api/challenge.ts";
import { ENGINE_VERSION } from "../../../engine/index.ts";
import { type Answer, decodeChallenge, named, type NamedChallenge, parseAnswer, UNNAMED_ENGINE } from "./file.ts";
import { type LinkResult, refuse } from "../link/link.ts";

export const CHALLENGE_IDS: readonly string[] = [...CHALLENGE_FILES.keys()];

/** @param revision default: the current one */
export function builtIn(id: string, revision = revisionsOf(id).length): LinkResult<NamedChallenge> {
  if (!CHALLENGE_FILES.has(id))
    return refuse({ why: "not-valid", path: "challenge", expected: CHALLENGE_IDS.join(" | ") });
  const file = revisionsOf(id)[revision - 1];
  if (file === undefined) return refuse({ why: "newer" });
  const read = named(file);
  if (!read.ok) return read;
  const value = { ...read.value, source: id, revision };
  return { ok: true, value: revision < revisionsOf(id).length ? onEngine(value, UNNAMED_ENGINE) : value };
}

/** An answer fits only the run that it was made in, so the engine of its link judges it. */
function onEngine(given: NamedChallenge, engine: number): NamedChallenge {
  const { challenge } = given;
  if (engine >= (given.engine ?? ENGINE_VERSION)) return given;
  return {
    ...given,
    engine,
    challenge:
      challenge.kind === "fix"
        ? { ...challenge, engine }
        : { ...challenge, plot: { ...challenge.plot, spec: { ...challenge.plot.spec, engine } } },
  };
}

export function challengeIn(link: string): LinkResult<NamedChallenge> {
  const body = decodeChallenge(link);
  if (!body.ok) return body;
  const { challenge } = body.value;
  return typeof challenge === "string" ? builtIn(challenge) : named(challenge);
}

export interface Submission {
  readonly answer: Answer;
  /** The definition that judges the answer. For a challenge of the course, that is the link's revision. */
  readonly judge: NamedChallenge;
  /** A "Break it" link from before links had a revision. */
  readonly isEarlier: boolean;
}

/** The link's answer, for this challenge, whichever one the link itself names. Null if it has none. */
export function submissionIn(link: string, current: NamedChallenge): LinkResult<Submission> | null {
  const body = decodeChallenge(link);
  if (!body.ok) return body;
  if (body.value.answer === undefined) return null;
  const { source, challenge } = current;
  const { revision, engine } = body.value;
  if (engine > ENGINE_VERSION) return refuse({ why: "newer" });
  const isOfCourse = typeof source === "string" && body.value.challenge === source;
  const judge: LinkResult<NamedChallenge> = isOfCourse ? builtIn(source, revision ?? 1) : { ok: true, value: current };
  if (!judge.ok) return judge;
  const answer = parseAnswer(judge.value.challenge, body.value.answer);
  if (!answer.ok) return answer;
  const isEarlier = isOfCourse && revision === undefined && challenge.kind === "break";
  return { ok: true, value: { answer: answer.value, judge: onEngine(judge.value, engine), isEarlier } };
}
