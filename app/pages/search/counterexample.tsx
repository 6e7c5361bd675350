import type { FailureKind, LabTrialRun } from "../../../engine/lab-stories.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { describeFailure, labOf } from "./describe.ts";
import { serverRoleOf } from "./lab-terms.ts";
import { SEARCH_MESSAGES, type SearchMessages } from "./messages.ts";
import css from "./page.module.css";
import { failureIn } from "./results.ts";
import { RunActions } from "./run-actions.tsx";

function effectOf(run: LabTrialRun, kind: FailureKind): keyof SearchMessages["effects"] {
  const cause = failureIn(run, kind)?.cause;
  if (kind === "overlap") return "overlaps";
  if (kind === "no-progress") return cause === "threw" ? "throws" : "stalls";
  return cause === "miscount" ? "miscounts" : "breaks";
}

export function headlineOf(messages: SearchMessages, run: LabTrialRun, kind: FailureKind): string {
  const [first, second] = run.injected;
  const effect = messages.effects[effectOf(run, kind)];
  if (first === undefined) return messages.withNone(effect);
  if (second !== undefined) return messages.withTwo(effect);
  return messages.withOne(messages.faultName(first.fault.kind, serverRoleOf(labOf(run))), effect);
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
        {messages.size(run.account.clients.length, run.injected.length)}
      </header>
      <p>{cause}</p>
      <p>
        <strong>{effect}</strong>
      </p>
      <RunActions run={run} failure={failure} title={headlineOf(messages, run, kind)} isPrimary />
    </section>
  );
}
