/** Offers the same search with fencing switched, and compares the two searches. */
import type { FailureKind, LabConfig, LabTrialRun } from "../../../engine/lab-stories.ts";
import { useMessages } from "../../i18n/store.ts";
import { invariantOf } from "./lab-terms.ts";
import { matrixOf, tallyOf } from "./matrix-model.ts";
import { SEARCH_MESSAGES, type SearchMessages } from "./messages.ts";
import css from "./page.module.css";
import { checkedBy, failureIn, type Results } from "./results.ts";

interface Props {
  /** The lab whose results are shown. */
  readonly lab: LabConfig;
  /** The searches with single faults. */
  readonly unfenced: Results | undefined;
  readonly fenced: Results | undefined;
  readonly onSwitch: () => void;
}

export function Fencing({ lab, unfenced, fenced, onSwitch }: Props) {
  const messages = useMessages(SEARCH_MESSAGES);
  const hasBoth = unfenced !== undefined && fenced !== undefined;
  const [search, show] = lab.fenced
    ? [messages.withoutFencing, messages.showUnfenced]
    : [messages.withFencing, messages.showFenced];
  return (
    <>
      <button type="button" className={css["offer"]} onClick={onSwitch}>
        <b>{hasBoth ? show : search}</b>{" "}
        {hasBoth ? null : <span>{lab.fenced ? messages.noFencingRule : messages.fencingRule}</span>}
      </button>
      {hasBoth ? (
        <section className={css["facts"]} aria-label={messages.comparison}>
          <h3>{messages.comparison}</h3>
          <Comparison {...{ lab, unfenced, fenced }} />
        </section>
      ) : null}
    </>
  );
}

function violatedCases(singles: Results, kind: FailureKind): number {
  return singles.plan === null ? 0 : tallyOf(matrixOf({ singles }, singles.plan, kind)).violated;
}

function verdictOf(before: number, after: number): keyof SearchMessages["verdicts"] {
  if (after === 0) return before === 0 ? "none" : "fixed";
  return after < before ? "fewer" : "same";
}

function Comparison({ lab, unfenced, fenced }: Readonly<{ lab: LabConfig; unfenced: Results; fenced: Results }>) {
  const messages = useMessages(SEARCH_MESSAGES);
  if (unfenced.status !== "done" || fenced.status !== "done") return <p>{messages.comparing}</p>;
  const token = staleToken(fenced.counterexamples["stale-write"]);
  return (
    <>
      <dl>
        {checkedBy(fenced.plan).map((kind) => {
          const [before, after] = [violatedCases(unfenced, kind), violatedCases(fenced, kind)];
          const verdict = verdictOf(before, after);
          return (
            <div key={kind}>
              <dt>{invariantOf(messages, lab, kind).failure}</dt>
              <dd>
                <b data-verdict={verdict}>{messages.verdicts[verdict]}</b>{" "}
                {verdict === "none" ? null : messages.change(before, after)}
              </dd>
            </div>
          );
        })}
      </dl>
      {token === undefined ? null : <p>{token === null ? messages.noToken : messages.badToken(token)}</p>}
    </>
  );
}

/** The token of the run's stale write: null if the write had none, and undefined if there is no such write. */
function staleToken(run: LabTrialRun | undefined): string | null | undefined {
  const at = run && failureIn(run, "stale-write")?.at;
  return run?.account.writes.find((write) => write.fate === "stale" && write.at === at)?.token;
}
