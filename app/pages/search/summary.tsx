/** The head of the matrix: the count of violations, a tab for each kind of failure, and its invariant. */
import type { FailureKind, LabConfig, LabPlan } from "../../../engine/lab-stories.ts";
import { currentLang, useMessages } from "../../i18n/store.ts";
import { secondsText } from "./describe.ts";
import { invariantOf } from "./lab-terms.ts";
import type { Tally } from "./matrix-model.ts";
import { SEARCH_MESSAGES } from "./messages.ts";
import css from "./page.module.css";
import { failureIn } from "./results.ts";

interface Props {
  readonly lab: LabConfig;
  readonly plan: LabPlan;
  readonly tallies: ReadonlyMap<FailureKind, Tally>;
  readonly kind: FailureKind;
  readonly isComplete: boolean;
  readonly onKind: (kind: FailureKind) => void;
}

export function Summary({ lab, plan, tallies, kind, isComplete, onKind }: Props) {
  const messages = useMessages(SEARCH_MESSAGES);
  const { violated = 0, cases = 0 } = tallies.get(kind) ?? {};
  const { name, statement } = invariantOf(messages, lab, kind);
  return (
    <>
      <h3>
        <span data-violated={violated > 0 ? "" : undefined}>{messages.casesOf(violated, cases)}</span>
        {messages.violate(violated, lab.fenced, isComplete)}
      </h3>
      <div className={css["tabs"]} role="group" aria-label={messages.invariantsLabel}>
        {[...tallies].map(([each, tally]) => (
          <button key={each} type="button" aria-pressed={each === kind} onClick={() => onKind(each)}>
            {invariantOf(messages, lab, each).failure}{" "}
            <b data-violated={tally.violated > 0 ? "" : undefined}>{tally.violated}</b>
          </button>
        ))}
      </div>
      <p className={css["invariant"]}>
        <b>{name}</b> {statement(secondsText(plan.progressBound, currentLang()))}{" "}
        {failureIn(plan.baseline, kind) === undefined ? null : <b data-violated>{messages.baselineFails}</b>}
      </p>
    </>
  );
}
