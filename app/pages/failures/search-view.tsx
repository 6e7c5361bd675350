/** The layout of a search: its conclusion on the left, and its report card and one run on the right. */
import { type ReactNode, useCallback, useMemo, useState } from "react";
import {
  diagnosisOf,
  failureIn,
  type FailureKind,
  type FoundLimit,
  type FoundMistake,
  type LabTrialResult,
  type LabTrialRun,
  openingCell,
  reportCardOf,
} from "../../../engine/api/fault-search.ts";
import { type Fencing, fencingOf, type LabConfig, splitSource, withFencing } from "../../../engine/api/lock-labs.ts";
import { recordedCells, withRecorded } from "../../../engine/api/catalogue.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { Select } from "../../shared/ui/select.tsx";
import { useAsync } from "../../shared/ui/use-async.ts";
import { CompareWith, ComparedCards } from "./compare.tsx";
import { Counterexample } from "./counterexample.tsx";
import { DIAGNOSIS_MESSAGES } from "../../views/report/diagnosis-messages.ts";
import { diagnosisSummary, mistakeText } from "../../views/report/diagnosis-text.ts";
import { DiagnosisList } from "./diagnosis.tsx";
import { Fixes } from "./fixes.tsx";
import { Guesses } from "./guesses.tsx";
import { runTitle, summaryOf } from "../../views/report/headline.ts";
import { Matrix } from "./matrix.tsx";
import { SEARCH_MESSAGES } from "../../views/report/messages.ts";
import css from "./page.module.css";
import { Progress } from "./progress.tsx";
import { CardNotes, CardSummary, ReportCard, type Selection, selectionOf } from "./report-card.tsx";
import { RunActions } from "./run-actions.tsx";
import { RunView } from "./run-view.tsx";
import { Scope } from "./scope.tsx";
import { type LabSpec, useSearch } from "./search.ts";
import type { SetupChange } from "./setup.ts";
import { repeatTrial } from "./worker.ts";

interface Props {
  readonly spec: LabSpec;
  /** What the search has changed in the sandbox's setup. */
  readonly changes: readonly SetupChange[];
  readonly picker: ReactNode;
  readonly onLab: (lab: LabConfig) => void;
  readonly onBack: () => void;
}

function selectionFor(found: FoundMistake | FoundLimit): Selection {
  const { kind, run: example } = found;
  if (!("line" in found)) return { id: kind, example, property: example.failures[0]?.kind ?? "overlap" };
  return { id: `${kind} ${found.line}`, example, property: found.damage?.kind ?? "overlap", mistake: found };
}

/** A run with its history, in the smallest form that still violates the property, if one is given. */
function useRun(example: LabTrialResult | undefined, property: FailureKind | null): LabTrialRun | Error | undefined {
  return useAsync(
    useCallback(
      async () =>
        example && (await repeatTrial(example.trial, property === null ? undefined : failureIn(example, property))),
      [example, property],
    ),
  );
}

/** The latest headline of this search. It stays while the next run loads, instead of flashing. */
function useSettled(spec: LabSpec, value: string | undefined): string | undefined {
  const [last, setLast] = useState({ spec, value });
  if (spec !== last.spec || (value !== undefined && value !== last.value)) setLast({ spec, value });
  return value ?? last.value;
}

export function SearchView({ spec, changes, picker, onLab, onBack }: Props) {
  const [messages, lang] = [useMessages(SEARCH_MESSAGES), useLang()];
  const { lab } = spec.config;
  const [search, findings, results] = useSearch(spec);
  const [isByLine, setByLine] = useState(false);
  const [other, setOther] = useState("");
  // The user's choice applies only while its search is shown.
  const [choice, setChoice] = useState<{ readonly spec: LabSpec; readonly selection: Selection } | null>(null);
  const part = findings.singles.status === "done" && findings.pairs !== undefined ? "pairs" : "singles";
  const pass = findings[part] ?? findings.singles;

  const card = useMemo(() => (results === null ? [] : reportCardOf(results)), [results]);
  const recorded = useMemo(() => recordedCells(spec.seed, spec.config.lab), [spec]);
  const shownCard = findings.singles.status === "running" ? withRecorded(card, recorded) : card;
  const showsRecorded = !isByLine && other === "" && shownCard.some((cell) => "isRecorded" in cell);
  const worst = results ? openingCell(card, results.plan) : undefined;
  const diagnosis = useMemo(() => lab.source && results && diagnosisOf(results), [lab, results]);
  const { driver } = splitSource(lab.source?.text ?? "");
  const first = diagnosis?.mistakes[0] ?? diagnosis?.limits[0];
  const selection =
    choice?.spec === spec ? choice.selection : first ? selectionFor(first) : worst && selectionOf(worst);
  const select = (next: Selection): void => setChoice({ spec, selection: next });
  const { example, mistake, property = "overlap" } = selection ?? {};
  const run = useRun(example, mistake ? null : property);
  const shown = run instanceof Error ? undefined : run;
  // An overlap that is unavoidable is not the news of a card without violations.
  const hasViolation = card.some(({ verdict }) => verdict === "violated");
  const isChosen = choice?.spec === spec;
  const title = shown && (hasViolation || isChosen) ? runTitle(shown, property, lang) : undefined;
  const isLoading = example !== undefined && hasViolation && run === undefined;
  const headline = useSettled(spec, isLoading ? undefined : (title ?? summaryOf(card, findings.singles, lab, lang)));
  const summary = diagnosis ? diagnosisSummary(diagnosis, findings.singles.status === "running", lang) : headline;
  const actionOf = (found: FoundMistake | FoundLimit): ReactNode =>
    shown && mistake && selectionFor(found).id === selection?.id ? (
      <RunActions run={shown} failure={mistake.damage} title={mistakeText(mistake, lang).title} />
    ) : (
      <button type="button" className={css["link"]} onClick={() => select(selectionFor(found))}>
        {DIAGNOSIS_MESSAGES[lang].show}
      </button>
    );
  return (
    <>
      <div className={css["side"]}>
        <div className={css["conclusion"]}>
          <div role="status">
            <h2 className={css["headline"]}>{summary ?? messages.headlines.running}</h2>
          </div>
          {picker}
          {changes.length > 0 && <p>{messages.changed(changes.map((change) => messages.changes[change]))}</p>}
          {driver !== undefined && <Guesses driver={driver} />}
          {diagnosis && <DiagnosisList {...{ diagnosis, actionOf }} />}
          {shown && !mistake && (
            <Counterexample run={shown} property={property}>
              <RunActions
                run={shown}
                failure={failureIn(shown, property)}
                title={runTitle(shown, property, lang) ?? messages.examples.held}
              />
            </Counterexample>
          )}
          {run instanceof Error ? <p role="alert">{messages.notOpened(run.message)}</p> : null}
          {lab.source ? null : <Fixes {...{ spec, card, property, onLab }} pass={findings.singles} run={shown} />}
          <CompareWith lab={lab} value={other} onChange={setOther} />
        </div>
        <div className={css["scope"]}>
          {results && <Scope spec={spec} results={results} />}
          <div className={css["actions"]}>
            <button type="button" className={css["link"]} onClick={onBack}>
              {messages.back}
            </button>
            {findings.singles.status === "done" && findings.pairs === undefined ? (
              <button
                type="button"
                className={css["link"]}
                title={messages.widenAbout}
                onClick={() => search.start("pairs")}
              >
                {messages.widen}
              </button>
            ) : null}
          </div>
        </div>
      </div>
      <div className={css["results"]}>
        <section className={css["card"]} aria-label={messages.card} data-status={pass.status}>
          <header>
            <h3>{messages.card}</h3>
            {pass.status === "done" ? (
              <CardSummary card={card} />
            ) : (
              <Progress pass={pass} onCancel={() => search.cancel()} onRestart={() => search.start(part)} />
            )}
            {lab.resource === "counter" && lab.source === undefined && results?.plan.hasTokens !== false ? (
              <Select
                bare
                label={messages.fencing}
                value={fencingOf(lab)}
                options={Object.entries(messages.fencings).map(([value, text]) => ({ value, text }))}
                onChange={(fencing) => onLab(withFencing(lab, fencing as Fencing))}
              />
            ) : null}
            <div className={css["tabs"]} role="group" aria-label={messages.arrangement}>
              {[false, true].map((value) => (
                <button
                  key={String(value)}
                  type="button"
                  aria-pressed={value === isByLine}
                  onClick={() => setByLine(value)}
                >
                  {value ? messages.byLine : messages.byFault}
                </button>
              ))}
            </div>
          </header>
          {isByLine
            ? results && <Matrix {...{ lab, results, selection }} onSelect={select} />
            : other === ""
              ? shownCard.length > 0 && <ReportCard {...{ lab, selection }} card={shownCard} onSelect={select} />
              : results && (
                  <ComparedCards {...{ spec, card, other, selection }} isDue={!results.isRunning} onSelect={select} />
                )}
          {showsRecorded && <p>{messages.confirming}</p>}
          {results && <CardNotes {...{ lab, card, results }} />}
        </section>
        {shown && <RunView run={shown} property={property} isChosen={isChosen} />}
      </div>
    </>
  );
}
