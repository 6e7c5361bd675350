import type { FailureKind, LabTrialRun } from "../../../engine/lab-stories.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { describeFailure, labOf } from "./describe.ts";
import { isLock, serverRoleOf } from "./lab-terms.ts";
import { SEARCH_MESSAGES, type SearchMessages } from "./messages.ts";
import css from "./page.module.css";
import { failureIn } from "./results.ts";
import { RunActions } from "./run-actions.tsx";

export function headlineOf(messages: SearchMessages, run: LabTrialRun, kind: FailureKind): string {
  const [first, second] = run.injected;
  const lab = labOf(run);
  const [subject, stalls] = [messages.subject(isLock(lab)), failureIn(run, kind)?.cause === "waits"];
  if (first === undefined) return messages.breaksAlone(subject);
  if (second !== undefined) return messages.breaksWithTwo(subject, stalls);
  return messages.breaksWithOne(messages.faultName(first.fault.kind, serverRoleOf(lab)), subject, stalls);
}

interface Props {
  readonly run: LabTrialRun | undefined;
  readonly kind: FailureKind;
  /** False while a smaller counterexample, or a first one, may still exist among the planned runs. */
  readonly isFinal: boolean;
}

export function Counterexample({ run, kind, isFinal }: Props) {
  const [messages, lang] = [useMessages(SEARCH_MESSAGES), useLang()];
  const failure = run && failureIn(run, kind);
  if (run === undefined || failure === undefined)
    return (
      <section className={css["counterexample"]} aria-label={messages.noCounterexample}>
        <h3>{messages.noCounterexample}</h3>
        <p>{isFinal ? messages.none : messages.noneYet}</p>
      </section>
    );
  const [cause, effect] = describeFailure(run, failure, lang);
  return (
    <section className={css["counterexample"]} aria-label={messages.smallest} data-found>
      <header>
        <h3>{isFinal ? messages.smallest : messages.smallestSoFar}</h3>
        {messages.size(run.history.clients.length, run.injected.length)}
      </header>
      <p>{cause}</p>
      <p>
        <strong>{effect}</strong>
      </p>
      <RunActions run={run} failure={failure} title={headlineOf(messages, run, kind)} isPrimary />
    </section>
  );
}
