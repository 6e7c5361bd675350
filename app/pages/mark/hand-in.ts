/** Decides whether a link answers the challenge that is being marked. */
import type { Challenge } from "../../../engine/api/challenge.ts";
import { isEqual } from "../../../engine/index.ts";
import { localize } from "../../i18n/messages.ts";
import { decodeChallenge, named, type NamedChallenge, withoutSolution } from "../../shared/challenge/file.ts";
import { isChallengeLink } from "../../shared/link/fragment.ts";
import type { LinkProblem } from "../../shared/problem.ts";
import { describeFileProblem } from "../../views/file-problem.ts";
import type { Rejection } from "../challenge/claims.tsx";
import { builtIn, type Submission, submissionIn } from "../../shared/challenge/open.ts";
import { MARK_MESSAGES } from "./messages.ts";

export interface HandIn extends Submission {
  /** Also set for every link that an earlier revision judges. */
  readonly isEarlier: boolean;
  /** The link has this challenge with other rules. The teacher's rules judge it nevertheless. */
  readonly isAltered: boolean;
}

/** Why a link has no answer to mark. */
export interface NoHandIn {
  readonly reason: Rejection;
  readonly isForAnother?: true;
}

const noAnswer: NoHandIn = { reason: (lang) => MARK_MESSAGES[lang].noAnswer };

function unreadable(problem: LinkProblem): NoHandIn {
  return { reason: (lang) => describeFileProblem(lang, problem, "link") };
}

/** Everything that decides a verdict, which leaves out texts, hints and the solution. */
function rulesOf(challenge: Challenge): unknown {
  const goals = challenge.goals.map((goal) => ({ ...goal, text: null }));
  if (challenge.kind === "break") {
    const actions = challenge.actions.map((action) => [action.do, action.cost, action.choices]);
    return [goals, actions, challenge.plot, challenge.faults];
  }
  const { subject, ttlMax } = challenge;
  if ("program" in subject) return [goals, ttlMax, subject.program];
  return [goals, ttlMax, subject.lab, subject.settings.map(({ choices }) => choices.map(({ lock }) => lock))];
}

export function readHandIn(link: string, current: NamedChallenge): HandIn | NoHandIn {
  if (link === "") return { reason: (lang) => MARK_MESSAGES[lang].noLink };
  const body = decodeChallenge(link);
  if (!body.ok) {
    const isBroken = ["cut", "damaged", "too-large"].includes(body.problem.why);
    return isBroken || isChallengeLink(link) ? unreadable(body.problem) : noAnswer;
  }
  const source = body.value.challenge;
  const linked = typeof source === "string" ? builtIn(source) : named(withoutSolution(Object(source) as object));
  if (!linked.ok) return unreadable(linked.problem);
  const { title } = linked.value.challenge;
  const isAltered = !isEqual(rulesOf(linked.value.challenge), rulesOf(current.challenge));
  const isCopy = typeof source !== "string" && isEqual(title, current.challenge.title);
  if (isAltered && !isCopy)
    return { reason: (lang) => MARK_MESSAGES[lang].another(localize(title, lang)), isForAnother: true };
  const submission = submissionIn(link, current);
  if (submission === null) return noAnswer;
  if (!submission.ok) return unreadable(submission.problem);
  const { judge, isEarlier } = submission.value;
  return { ...submission.value, isEarlier: isEarlier || judge.revision !== current.revision, isAltered };
}
