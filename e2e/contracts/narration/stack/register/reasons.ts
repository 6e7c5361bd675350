/** The reasons in the tally, and the event log's lines about a transfer of leadership. */
import { languageOf } from "../../../../../app/i18n/language.ts";
import { accountFor } from "../../../../../app/shared/view/facts.ts";
import type { Mirror } from "../../../../../app/shared/view/mirror.ts";
import { noteLine } from "../../../../../app/views/picture/headline/note-text.ts";
import { explainVotes, latestElection } from "../../../../../app/views/stage/raft/tally.ts";
import type { Candidacy } from "../../../../../engine/index.ts";
import type { Claim } from "../agreement.ts";
import { listed } from "../rule.ts";
import type { RegisterTruth, TrueAnswer } from "./truth.ts";

interface Reasons {
  /** The candidacy that the tally shows. */
  readonly tally: Candidacy | undefined;
  readonly reasons: readonly string[];
  /** The last line about the end of a transfer, and its time. */
  readonly transfer: { readonly line: string; readonly at: number } | undefined;
}

export function reasonsIn(view: Mirror): Reasons {
  const language = languageOf("en");
  const [tally] = latestElection(view.candidacies);
  const note = view.notes.findLast(({ what }) => what === "transfer-aborted" || what === "transfer-done");
  return {
    tally,
    reasons: tally === undefined ? [] : explainVotes(language, tally, view),
    transfer: note && { line: noteLine(note, accountFor(view), language), at: note.at },
  };
}

type ReasonRule = readonly [RegExp, (answer: TrueAnswer, truth: RegisterTruth, ...parts: string[]) => boolean];

const follows = ({ why }: TrueAnswer, id: string): boolean => why?.rule === "leader-lease" && why.leader === id;

const RULES: readonly ReasonRule[] = [
  [/^voted yes, but the vote was not counted/, ({ type }) => type === "vote-cast"],
  [/^voted no: already voted for (n\d)/, ({ why }, _, id) => why?.rule === "one-vote-a-term" && why.vote === id],
  [
    /^voted no: the voter’s log \(term (\d+), index (\d+)\)/,
    ({ why }, _, term, index) =>
      why?.rule === "log-up-to-date" && `${why.ours.term}/${why.ours.index}` === `${term}/${index}`,
  ],
  [/^voted no: it has already voted, or knows a leader/, ({ why }) => why?.rule === "one-vote-a-term"],
  [/^ignored the request: it still acted as the leader/, (answer) => follows(answer, answer.voter)],
  [
    /^ignored the request: (n\d) had been heard from/,
    (answer, truth, id) => follows(answer, id) && answer.silence <= truth.electionTimeout,
  ],
  [
    /^ignored the request: its timer had stood still while it (waited for its disk|was paused), so it still took (n\d)/,
    (answer, truth, cause, id) =>
      follows(answer, id) &&
      answer.silence > truth.electionTimeout &&
      answer.stalls.includes(cause === "was paused" ? "paused" : "disk"),
  ],
  // A request of an older term is refused before it is read, so the trace has no answer to it.
  [/^(?:voted no|ignored the request)(?:\.$|: .*term)/, ({ why }) => why === undefined || why.rule === "lower-term"],
];

function isTrueReason(sentence: string, { candidate, term, pre }: Candidacy, truth: RegisterTruth): boolean {
  const [, voters = "", rest = ""] = /^(.+?) ((?:voted|ignored) .+)$/.exec(sentence) ?? [];
  const [pattern, test] = RULES.find(([one]) => one.test(rest)) ?? [];
  return listed(voters).every((voter) => {
    const answers = truth.answers.filter(
      (one) => one.voter === voter && one.candidate === candidate && one.askedTerm === term && one.pre === pre,
    );
    const unread = { voter, candidate, askedTerm: term, pre, type: "", silence: 0, stalls: [] };
    return [...answers, unread].some((answer) => test?.(answer, truth, ...(pattern?.exec(rest)?.slice(1) ?? [])));
  });
}

/** A transfer has worked if the old leader stepped down for the term in which its successor campaigned. */
function transferClaim({ line, at }: NonNullable<Reasons["transfer"]>, { traced }: RegisterTruth): Claim {
  const [, from, verb, to] = /^(n\d) (hands over|aborts the leadership transfer) to (n\d)/.exec(line) ?? [];
  const terms = (id: string | undefined, role: string, isInTime: (time: number) => boolean): number[] =>
    traced.flatMap(({ process, event, at: time }) =>
      process === id && isInTime(time) && event.type === "role-changed" && event.role === role ? event.term : [],
    );
  const [adopted] = terms(from, "follower", (time) => time === at);
  const hasWorked = adopted !== undefined && terms(to, "candidate", (time) => time <= at).includes(adopted);
  return [`note: ${line}`, verb !== undefined && hasWorked === (verb === "hands over")];
}

export function votingClaims(shown: Reasons & { readonly title: string }, truth: RegisterTruth): Claim[] {
  const { title, tally, reasons, transfer } = shown;
  const named = /^(n\d) (?:needs|has too few|asks for (?:pre-)?votes for term)/.exec(title)?.[1];
  const isSame = named === undefined || tally?.outcome !== "open" || named === tally.candidate;
  return [
    [`“${title}” names the candidate of the tally`, isSame],
    ...reasons.map((sentence): Claim => [sentence, tally !== undefined && isTrueReason(sentence, tally, truth)]),
    ...(transfer ? [transferClaim(transfer, truth)] : []),
  ];
}
