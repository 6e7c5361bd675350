/** The layout of a search: its conclusion on the left, and its matrix and one run on the right. */
import { type ReactNode, useState } from "react";
import { useStore } from "zustand";
import type { FailureKind, LabTrial } from "../../../engine/lab-stories.ts";
import { useMessages } from "../../i18n/store.ts";
import { Headline } from "../../views/sandbox/parts.tsx";
import { Counterexample, headlineOf } from "./counterexample.tsx";
import { Fencing } from "./fencing.tsx";
import { isLock } from "./lab-terms.ts";
import { Matrix } from "./matrix.tsx";
import { cellIdOf, cellsOf, matrixOf, tallyOf } from "./matrix-model.ts";
import { SEARCH_MESSAGES } from "./messages.ts";
import css from "./page.module.css";
import { Progress } from "./progress.tsx";
import { checkedBy, counterexampleOf, type Findings, NO_RESULTS, worstFailureOf } from "./results.ts";
import { RunView, TrialView } from "./run-view.tsx";
import { Scope } from "./scope.tsx";
import { type LabSpec, type Searches, sideOf } from "./searches.ts";
import { Summary } from "./summary.tsx";

interface Props {
  readonly searches: Searches;
  /** The searches' lab, with fencing as in the search that is shown. */
  readonly spec: LabSpec;
  readonly picker: ReactNode;
  readonly onFencing: (fenced: boolean) => void;
  readonly onBack: () => void;
}

/** What the user has chosen. It applies only while these searches are shown. */
interface Choice {
  readonly searches: Searches;
  readonly kind: FailureKind;
  readonly cell?: { readonly id: string; readonly trial: LabTrial } | undefined;
}

export function SearchView({ searches, spec, picker, onFencing, onBack }: Props) {
  const messages = useMessages(SEARCH_MESSAGES);
  const { lab } = spec.config;
  const sides = useStore(searches.store);
  const [lastChoice, setChoice] = useState<Choice | null>(null);
  const choice = lastChoice?.searches === searches ? lastChoice : null;
  const findings: Findings = sides[sideOf(lab.fenced)] ?? { singles: NO_RESULTS };
  const { singles, pairs } = findings;
  const { plan } = singles;
  const part = singles.status === "done" && pairs !== undefined ? "pairs" : "singles";
  const current = findings[part] ?? singles;

  const worst = worstFailureOf(findings);
  const kind = choice?.kind ?? worst ?? checkedBy(plan)[0] ?? "stale-write";
  const counterexample = counterexampleOf(findings, kind);
  const before = lab.fenced ? sides.unfenced : undefined;
  const headline = (): string => {
    if (counterexample !== undefined) return headlineOf(messages, counterexample, kind);
    const isFixed = singles.status === "done" && before?.singles.counterexamples[kind] !== undefined;
    if (isFixed && kind === "stale-write") return messages.fencingHelps;
    const run = worst && counterexampleOf(findings, worst);
    return run ? headlineOf(messages, run, worst) : messages.headlines[current.status];
  };

  const matrices = new Map(checkedBy(plan).flatMap((each) => (plan ? [[each, matrixOf(findings, plan, each)]] : [])));
  const tallies = new Map([...matrices].map(([each, matrix]) => [each, tallyOf(matrix)]));
  const cellsBefore = before?.singles.plan
    ? cellsOf(matrixOf({ singles: before.singles }, before.singles.plan, kind))
    : [];
  const firstFault = counterexample?.trial.faults[0];

  const switchFencing = (): void => {
    if (sides[sideOf(!lab.fenced)] === undefined) searches.start(!lab.fenced, "singles");
    setChoice({ searches, kind: "stale-write" });
    onFencing(!lab.fenced);
  };
  return (
    <>
      <div className={css["side"]}>
        <div className={css["conclusion"]}>
          <div role="status">
            <Headline title={headline()} />
          </div>
          {picker}
          {plan && (
            <Counterexample
              run={counterexample}
              kind={kind}
              isFinal={(singles.counterexamples[kind] ? singles : current).status === "done"}
            />
          )}
          {isLock(lab) && matrices.has("stale-write") ? (
            <Fencing
              lab={lab}
              unfenced={sides.unfenced?.singles}
              fenced={sides.fenced?.singles}
              onSwitch={switchFencing}
            />
          ) : null}
        </div>
        <div className={css["scope"]}>
          {plan && <Scope {...{ spec, plan, findings }} cases={tallies.get(kind)?.cases ?? 0} />}
          <div className={css["actions"]}>
            <button type="button" className={css["link"]} onClick={onBack}>
              {messages.back}
            </button>
            {singles.status === "done" && pairs === undefined ? (
              <button
                type="button"
                className={css["link"]}
                title={messages.widenAbout}
                onClick={() => searches.start(lab.fenced, "pairs")}
              >
                {messages.widen}
              </button>
            ) : null}
          </div>
        </div>
      </div>
      <div className={css["results"]}>
        <section className={css["card"]} aria-label={messages.matrix} data-status={current.status}>
          <header>
            {plan && (
              <Summary
                {...{ lab, plan, tallies, kind }}
                isComplete={current.status === "done"}
                onKind={(next) => setChoice({ searches, kind: next })}
              />
            )}
            {plan === null && singles.status === "running" ? <h3>{messages.planning}</h3> : null}
            <Progress
              results={current}
              onCancel={() => searches.cancel()}
              onRestart={() => searches.start(lab.fenced, part)}
            />
          </header>
          {plan && (
            <Matrix
              lab={lab}
              kinds={plan.kinds}
              matrix={matrices.get(kind) ?? []}
              violatedBefore={new Set(cellsBefore.flatMap(({ id, state }) => (state === "violated" ? id : [])))}
              selected={choice?.cell?.id ?? (firstFault && cellIdOf(firstFault))}
              onSelect={({ id, example }) =>
                setChoice({ searches, kind, cell: example && { id, trial: example.trial } })
              }
            />
          )}
        </section>
        {choice?.cell ? (
          <TrialView trial={choice.cell.trial} kind={kind} />
        ) : (
          counterexample && <RunView run={counterexample} kind={kind} isDescribed={false} />
        )}
      </div>
    </>
  );
}
