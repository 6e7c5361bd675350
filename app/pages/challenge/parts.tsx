/** The parts of the left column that both kinds of challenge have. */
import { type ReactNode, useContext, useState } from "react";
import type { Challenge } from "../../../engine/api/challenge.ts";
import { localize } from "../../i18n/messages.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { Button } from "../../shared/ui/button.tsx";
import { ChallengeMark } from "../../shared/ui/challenge-mark.tsx";
import css from "./challenge.module.css";
import { CourseSolutionContext } from "./course-solution.ts";
import { CHALLENGE_MESSAGES } from "./messages.ts";
import notices from "./notices.module.css";

/** What the page or the embed adds to a challenge. */
export interface Surroundings {
  /** Beside the kind: the step's number, or that the challenge is an author's. */
  readonly byline: ReactNode;
  /** Under the task, such as the verdict on a link's solution. */
  readonly notice?: ReactNode;
  /** Shown once the challenge is solved. */
  readonly onward: ReactNode;
}

export function Brief({ challenge, byline, notice }: { readonly challenge: Challenge } & Omit<Surroundings, "onward">) {
  const [messages, lang] = [useMessages(CHALLENGE_MESSAGES), useLang()];
  const { kind, title, task, given } = challenge;
  return (
    <div className={css["brief"]}>
      <p className={css["byline"]}>
        <ChallengeMark kind={kind} /> <b data-kind={kind}>{messages.kinds[kind]}</b> {byline}
      </p>
      <h1>{localize(title, lang)}</h1>
      <p className={css["task"]}>{localize(task, lang)}</p>
      {notice}
      {given && (
        <p className={css["given"]}>
          {kind === "break" && challenge.isRuleOff ? <mark>{messages.off}</mark> : null}
          <span>
            <b>{localize(given.title, lang)}</b> {localize(given.text, lang)}
          </span>
        </p>
      )}
    </div>
  );
}

export interface GoalRow {
  readonly text: string;
  readonly state: "reached" | "open" | "failed";
  readonly evidence: string;
}

export function Checklist({ rows }: { readonly rows: readonly GoalRow[] }) {
  const messages = useMessages(CHALLENGE_MESSAGES);
  const next = rows.findIndex(({ state }) => state !== "reached");
  return (
    <section className={css["goals"]} aria-label={messages.goal}>
      <h2>
        {messages.goal}{" "}
        <small aria-live="polite" aria-atomic>
          {messages.reached(rows.filter(({ state }) => state === "reached").length, rows.length)}
        </small>
      </h2>
      <ul>
        {rows.map(({ text, state, evidence }, i) => (
          <li key={i} data-state={state} aria-current={i === next ? "step" : undefined}>
            <span className="sr-only">{messages.states[state]}</span>
            <span>{text}</span> <small>{evidence}</small>
          </li>
        ))}
      </ul>
    </section>
  );
}

export const reveal = (element: HTMLElement | null): void => element?.scrollIntoView({ block: "nearest" });

/** The hints, which appear one at a time, under a row of buttons. The course's solution is offered after the last. */
export function Help({ hints, children }: Pick<Challenge, "hints"> & { readonly children: ReactNode }) {
  const [messages, lang] = [useMessages(CHALLENGE_MESSAGES), useLang()];
  const [count, setCount] = useState(0);
  const solution = useContext(CourseSolutionContext);
  return (
    <div className={css["help"]}>
      <p>
        {hints.length > 0 && (
          <Button aria-disabled={count === hints.length} onClick={() => setCount(Math.min(hints.length, count + 1))}>
            {count === 0 ? messages.hint : messages.nextHint}
          </Button>
        )}
        {children}
      </p>
      <ol aria-label={messages.hints} aria-live="polite">
        {hints.slice(0, count).map((hint, i) => (
          <li key={i} ref={reveal}>
            {localize(hint, lang)}
          </li>
        ))}
      </ol>
      {solution !== null && count === hints.length && (
        <p ref={reveal} className={notices["offer"]}>
          <Button onClick={solution.show}>{messages.showSolution}</Button>
        </p>
      )}
    </div>
  );
}

export function Solved({
  lesson,
  detail,
  children,
}: Pick<Challenge, "lesson"> & { readonly detail?: string; readonly children: ReactNode }) {
  const [messages, lang] = [useMessages(CHALLENGE_MESSAGES), useLang()];
  const heading = useContext(CourseSolutionContext)?.isShown ? messages.shownSolution : messages.solved;
  return (
    <section ref={reveal} className={css["solved"]} aria-label={heading}>
      <h2>
        {heading} <small>{detail}</small>
      </h2>
      {lesson && <p>{localize(lesson, lang)}</p>}
      <p className={css["onward"]}>{children}</p>
    </section>
  );
}
