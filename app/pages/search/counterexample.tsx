import { type FailureKind, failureIn, type LabTrialRun } from "../../../engine/lab-stories.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { describeRun } from "./describe.ts";
import { failureTitle } from "./headline.ts";
import { SEARCH_MESSAGES } from "./messages.ts";
import css from "./page.module.css";
import { RunActions } from "./run-actions.tsx";

/** The selected cell's run in a few sentences. */
export function Counterexample({ run, property }: { readonly run: LabTrialRun; readonly property: FailureKind }) {
  const [messages, lang] = [useMessages(SEARCH_MESSAGES), useLang()];
  const failure = failureIn(run, property);
  const state = failure === undefined ? "held" : failure.isUnavoidable ? "unavoidable" : "violated";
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
      <RunActions
        {...{ run, failure }}
        title={failure ? failureTitle(run.trial, failure, lang) : messages.examples.held}
      />
    </section>
  );
}
