import type { ReactNode } from "react";
import { type FailureKind, failureIn, hasThrown, type LabTrialRun } from "../../../engine/api/fault-search.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { describeRun } from "../../views/report/describe.ts";
import { SEARCH_MESSAGES } from "../../views/report/messages.ts";
import css from "./page.module.css";

interface Props {
  readonly run: LabTrialRun;
  readonly property: FailureKind;
  /** The ways to take the run further. */
  readonly children: ReactNode;
}

/** The selected cell's run in a few sentences. */
export function Counterexample({ run, property, children }: Props) {
  const [messages, lang] = [useMessages(SEARCH_MESSAGES), useLang()];
  const failure = failureIn(run, property);
  const passed = property === "no-progress" && hasThrown(run) ? "throws" : "held";
  const state = failure === undefined ? passed : failure.isUnavoidable ? "unavoidable" : "violated";
  const [cause, effect] = describeRun(run, failure, lang);
  return (
    <section className={css["counterexample"]} aria-label={messages.examples[state]} data-found={failure && state}>
      <header>
        <h3>{messages.examples[state]}</h3>
        {messages.size(run.account.clients.length, run.injected.length)}
      </header>
      <p>{cause}</p>
      <p>
        <strong>{effect}</strong>
      </p>
      {children}
    </section>
  );
}
