/** The search's diagnosis, its verdicts in three words, and its progress. */
import {
  type Diagnosis,
  type FoundLimit,
  type FoundMistake,
  type PlacedCell,
  PROPERTIES,
} from "../../../../engine/api/fault-search.ts";
import { useLang, useMessages } from "../../../i18n/store.ts";
import { DIAGNOSIS_MESSAGES } from "../../../views/report/diagnosis-messages.ts";
import { diagnosisSummary } from "../../../views/report/diagnosis-text.ts";
import { DiagnosisList } from "../../failures/diagnosis.tsx";
import { SEARCH_MESSAGES } from "../../../views/report/messages.ts";
import { SIGNS } from "../../failures/report-card.tsx";
import type { Pass } from "../../../views/report/pass.ts";
import { refusalIn, runsOf } from "../../failures/search.ts";
import { NoWorker } from "../../failures/worker.ts";
import css from "./code.module.css";
import { summaryOf } from "./verdicts.ts";
import { CODE_MESSAGES } from "./messages.ts";

interface Props {
  readonly card: readonly PlacedCell[];
  /** Null while the text does not run. */
  readonly pass: Pass | null;
  readonly diagnosis: Diagnosis | undefined;
  readonly onWatch: (found: FoundMistake | FoundLimit) => void;
  readonly onCard: () => void;
}

export function VerdictStrip({ card, diagnosis, pass, onCard, onWatch }: Props) {
  const lang = useLang();
  const words = DIAGNOSIS_MESSAGES[lang];
  const [own, search] = [useMessages(CODE_MESSAGES), useMessages(SEARCH_MESSAGES)];
  const { status, plan = null, jobs = [], error } = pass ?? {};
  const isRefused = pass !== null && refusalIn(pass) !== undefined;
  const isSearching = !isRefused && (status === "running" || status === "cancelled");
  const done = jobs.filter(Boolean).length;

  function wordsOf(cell: PlacedCell | undefined): readonly [verdict: PlacedCell["verdict"], detail: string] {
    if (cell === undefined) return [isSearching ? "pending" : "not-tested", ""];
    if (cell.verdict === "pending") return cell.runs > 0 ? ["held", own.soFar] : ["pending", ""];
    if (cell.verdict !== "violated") return [cell.verdict, cell.verdict === "held" ? "" : search.detail(cell)];
    return ["violated", own.by[cell.row]];
  }

  function progressText(): string {
    if (status === "failed")
      return error instanceof NoWorker ? search.noWorker : search.threw(error instanceof Error ? error.message : "");
    if (isRefused) return search.whyUntested("refused", "overlap");
    if (plan === null) return isSearching ? own.starting : own.waits;
    if (isSearching) return own.searching(Math.floor((100 * done) / Math.max(1, plan.jobs.length)));
    const untested = PROPERTIES.map((property) => summaryOf(card, property)).find((cell) => cell?.reason);
    return untested?.reason
      ? search.whyUntested(untested.reason, untested.property)
      : own.searched(plan.baselines.length + runsOf({ jobs }).length);
  }

  const actionOf = (found: FoundMistake | FoundLimit) => (
    <button
      type="button"
      className={css["link"]}
      onClick={({ currentTarget }) => {
        // The list covers the stage.
        currentTarget.closest("details")?.removeAttribute("open");
        onWatch(found);
      }}
    >
      {words.watch}
    </button>
  );

  return (
    <section
      className={css["strip"]}
      aria-label={own.verdicts}
      data-status={isSearching ? "running" : (status ?? "waiting")}
    >
      <details>
        <summary data-state={diagnosis?.mistakes.length ? "violated" : undefined}>
          {diagnosis
            ? diagnosisSummary(diagnosis, isSearching, lang)
            : isSearching
              ? words.searching
              : words.unfinished}
        </summary>
        {diagnosis && <DiagnosisList {...{ diagnosis, actionOf }} />}
      </details>
      <dl aria-live={isSearching ? "off" : "polite"}>
        {PROPERTIES.map((property) => {
          const [verdict, detail] = wordsOf(summaryOf(card, property));
          return (
            <div key={property}>
              <dt>{search.properties[property]}</dt>
              <dd data-state={verdict} title={`${search.verdicts[verdict]} ${detail}`}>
                <span aria-hidden>{SIGNS[verdict]}</span> <b>{search.verdicts[verdict]}</b> {detail}
              </dd>
            </div>
          );
        })}
      </dl>
      <footer>
        <p title={progressText()}>{progressText()}</p>
        {isSearching ? <progress aria-label={search.progressLabel} max={plan?.jobs.length || 1} value={done} /> : null}
        <button type="button" className={css["link"]} onClick={onCard}>
          {search.card}
        </button>
      </footer>
    </section>
  );
}
