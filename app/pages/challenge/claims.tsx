/** The answers that links claim to be solutions, and the verdict on each. */
import type { Lang } from "../../i18n/lang.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import type { Answer } from "../../shared/challenge/file.ts";
import type { LinkResult } from "../../shared/link/link.ts";
import { describeFileProblem } from "../../views/file-problem.ts";
import css from "./challenge.module.css";
import { CHALLENGE_MESSAGES } from "./messages.ts";
import type { Submission } from "./open.ts";

/** Words why an answer is not accepted. */
export type Rejection = (lang: Lang) => string;

/** What the board starts from. Another object clears the board, even if it has the same answer. */
export interface Opened {
  /** Undefined for the challenge's own start. */
  readonly answer: Answer | undefined;
  readonly isLinked: boolean;
}

export interface Claim {
  readonly opened: Opened;
  /** Null if the answer is accepted, and undefined until it has been judged. */
  readonly rejection?: Rejection | null;
}

/** @param link null if the link has no answer */
export function claimOf(link: LinkResult<Submission> | null): Claim {
  if (link?.ok) return { opened: { answer: link.value.answer, isLinked: true } };
  return {
    opened: { answer: undefined, isLinked: true },
    rejection: (lang) =>
      link === null || link.problem.why === "not-a-link"
        ? CHALLENGE_MESSAGES[lang].noAnswer
        : describeFileProblem(lang, link.problem, "link"),
  };
}

/** Links are judged on the board, one after another, and the last one stays there. */
export const shownClaim = (claims: readonly Claim[]): Claim | undefined =>
  claims.find(({ rejection }) => rejection === undefined) ?? claims.at(-1);

export function Verdicts({ claims }: { readonly claims: readonly Claim[] }) {
  const messages = useMessages(CHALLENGE_MESSAGES);
  const lang = useLang();
  return claims.map((claim, i) => {
    const { rejection } = claim;
    const outcome = rejection === undefined ? "checking" : rejection === null ? "accepted" : "rejected";
    return (
      <p key={i} className={css["verdict"]} role="alert" data-outcome={outcome}>
        {claims.length > 1 && messages.linkNumber(i + 1, claim === shownClaim(claims))}
        <b>{messages.verdicts[outcome]}</b> {rejection?.(lang)}
      </p>
    );
  });
}
