/** Offers changes that search again. Each is first tried on the selected failure's row, and says what it found there. */
import { useMemo } from "react";
import { type FailureKind, type LabTrialRun, type PlacedCell, reportCardOf } from "../../../engine/api/fault-search.ts";
import { declarationOf, type LabConfig } from "../../../engine/api/lock-labs.ts";
import { useMessages } from "../../i18n/store.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { programName } from "../../views/live/panels/lab/names.ts";
import { labOf } from "../../views/report/causes.ts";
import { secondsText } from "../../views/report/describe.ts";
import { FAIR_LOCK, type Fix, fixesFor, type Outlook, outlookOf, withOther } from "./fix-model.ts";
import { SEARCH_MESSAGES } from "../../views/report/messages.ts";
import css from "./page.module.css";
import type { Pass } from "../../views/report/pass.ts";
import { type LabSpec, specFor, useSearch } from "./search.ts";

/** Further fixes are offered only while none of those before has helped. */
const OFFERED = 2;

interface Props {
  readonly spec: LabSpec;
  readonly card: readonly PlacedCell[];
  readonly pass: Pass;
  /** The run that is shown, and the property for which it was chosen. */
  readonly run: LabTrialRun | undefined;
  readonly property: FailureKind;
  readonly onLab: (lab: LabConfig) => void;
}

export function Fixes({ spec, card, pass: { status, plan }, run, property, onLab }: Props) {
  const { lab } = spec.config;
  const own = `${lab.system}-${lab.variant}`;
  // In a comparison, the run may be the other lock's.
  const isOwnRun = run !== undefined && labOf(run).system === lab.system && labOf(run).variant === lab.variant;
  const fixes = useMemo(
    () => (isOwnRun && plan ? fixesFor(lab, run, property, plan.hasTokens) : []),
    [isOwnRun, lab, run, property, plan],
  );
  if (status === "empty" || (status === "done" && card.every(({ runs }) => runs === 0)))
    return <Offer fix={["defaults", withOther(lab, status === "empty" ? FAIR_LOCK : own)]} onLab={onLab} />;
  if (run !== undefined && fixes.length > 0)
    return <CheckedOffers {...{ spec, fixes, run, property, onLab }} index={0} isDue={status !== "running"} />;
  // The search cannot check a fix for a bug that it does not reach.
  const { improvedBy } = declarationOf(own) ?? {};
  const isOnlyKnown =
    card.some(({ verdict }) => verdict === "known-bug") && card.every(({ verdict }) => verdict !== "violated");
  return improvedBy !== undefined && isOnlyKnown ? (
    <Offer fix={["mended", withOther(lab, improvedBy)]} onLab={onLab} />
  ) : null;
}

interface CheckedProps extends Pick<Props, "spec" | "property" | "onLab"> {
  readonly run: LabTrialRun;
  readonly fixes: readonly Fix[];
  readonly index: number;
  /** The checks take turns, after the search itself. */
  readonly isDue: boolean;
  readonly hasHelped?: boolean;
}

function CheckedOffers(props: CheckedProps) {
  const { spec, fixes, run, property, index, isDue, hasHelped = false, onLab } = props;
  const fix = fixes[index] as Fix;
  const [first, second] = run.trial.faults;
  const changed = useMemo(() => specFor(spec, fix[1]), [spec, fix]);
  // Pairs are only sampled, so a search that misses this one would prove nothing.
  const kind = first?.kind;
  const rows = useMemo(() => (kind === undefined ? [] : [kind]), [kind]);
  const [, { singles }, results] = useSearch(changed, isDue && second === undefined, rows);
  const isOver = second !== undefined || singles.status !== "running";
  const outlook: Outlook =
    singles.status === "done" && results !== null
      ? outlookOf(reportCardOf(results), run, property)
      : { is: isOver ? "unchecked" : "checking", violated: [] };
  const helps = hasHelped || outlook.is !== "remains";
  return (
    <>
      <Offer {...{ fix, outlook, onLab }} />
      {index + 1 < fixes.length && (index + 1 < OFFERED || !helps) ? (
        <CheckedOffers {...props} index={index + 1} isDue={isDue && isOver} hasHelped={helps} />
      ) : null}
    </>
  );
}

interface OfferProps extends Pick<Props, "onLab"> {
  readonly fix: Fix;
  readonly outlook?: Outlook;
}

function Offer({ fix: [kind, lab], outlook, onLab }: OfferProps) {
  const [messages, language] = [useMessages(SEARCH_MESSAGES), useLanguage()];
  const time = kind === "shorter" ? lab.params.work : kind === "longer" ? lab.params.ttl : null;
  const subject = time === null ? programName(language, lab.system, lab.variant) : secondsText(time, language.lang);
  const [title, about] = messages.fixes[kind](subject);
  const violated = outlook?.violated.map((one) => messages.properties[one]) ?? [];
  return (
    <button type="button" className={css["offer"]} onClick={() => onLab(lab)}>
      <b>{title}</b> <span>{about}</span>{" "}
      {outlook && (
        <span data-outlook={outlook.is}>
          {messages.outlooks[outlook.is]} {violated.length > 0 ? messages.alsoFails(violated) : null}
        </span>
      )}
    </button>
  );
}
