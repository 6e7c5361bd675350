/** The answer that the board starts from, and the verdict on one that claims to be a solution. */
import type { Lang } from "../../i18n/lang.ts";
import { useLang } from "../../i18n/store.ts";
import type { Answer } from "../../shared/challenge/file.ts";
import css from "./challenge.module.css";
import { reveal } from "./parts.tsx";

/** Words why an answer is not accepted. */
export type Rejection = (lang: Lang) => string;

/**
 * Whose answer is on the board. A link's or an author's is judged, and becomes the player's with their first change.
 * The course's solution never does.
 */
export type Origin = "player" | "link" | "author" | "course";

export const isClaim = (origin: Origin): boolean => origin === "link" || origin === "author";

/** What the board starts from. Another object clears the board, even if it has the same answer. */
export interface Opened {
  /** Undefined for the challenge's own start. */
  readonly answer: Answer | undefined;
  readonly origin: Origin;
}

interface Props {
  /** Null if the answer is accepted, and undefined until it has been judged. */
  readonly rejection: Rejection | null | undefined;
  readonly wording: Readonly<Record<"checking" | "accepted" | "rejected", string>>;
}

export function Verdict({ rejection, wording }: Props) {
  const lang = useLang();
  const outcome = rejection === undefined ? "checking" : rejection === null ? "accepted" : "rejected";
  return (
    <p ref={outcome === "checking" ? undefined : reveal} className={css["verdict"]} role="alert" data-outcome={outcome}>
      <b>{wording[outcome]}</b> {rejection?.(lang)}
    </p>
  );
}
