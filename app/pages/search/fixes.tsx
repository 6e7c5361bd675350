/** Offers changes that exist, each of which searches again. An offer says what it changes, and promises no pass. */
import { present } from "../../../engine/index.ts";
import {
  declarationOf,
  failureIn,
  fencingOf,
  fieldsOf,
  type LabConfig,
  type PlacedCell,
  withFencing,
  withParams,
  withProgram,
  withServers,
} from "../../../engine/lab-stories.ts";
import { useMessages } from "../../i18n/store.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { programName } from "../../views/panels/lab/names.ts";
import { isLock } from "./lab-terms.ts";
import { SEARCH_MESSAGES, type SearchMessages } from "./messages.ts";
import css from "./page.module.css";
import type { Selection } from "./report-card.tsx";
import { hasThrown, type Pass } from "./search.ts";

const FAIR_LOCK = "etcd-fair-mended";
const EXPIRIES = ["expired", "lease-ended", "session-ended"];
const OFFERED_MAX = 2;

type Fix = readonly [kind: keyof SearchMessages["fixes"], lab: LabConfig];

const withOther = (lab: LabConfig, program: string): LabConfig =>
  withProgram({ ...lab, clients: [] }, present(declarationOf(program), program));

export function fixesFor(lab: LabConfig, { example, property }: Omit<Selection, "id">, hasTokens: boolean): Fix[] {
  const failure = example && failureIn(example, property);
  if (example === undefined || failure === undefined) return [];
  const [fields, program] = [fieldsOf(lab), `${lab.system}-${lab.variant}`];
  const improved = declarationOf(program)?.improvedBy;
  const [{ kind, target } = { kind: null, target: null }] = example.trial.faults;
  const isOwnFlaw = target !== "leader" && !(property === "overlap" && EXPIRIES.includes(failure.cause));
  const needsFencing = property === "stale-write" || failure.isUnavoidable === true;
  const fixes: (Fix | false)[] = [
    needsFencing && hasTokens && fencingOf(lab) !== "reads" && ["fence", withFencing(lab, "reads")],
    kind === "leader-crash" &&
      fields.includes("replicas") &&
      lab.params.replicas === 0 && ["wait", withParams(withServers(lab, 3), { replicas: 1 })],
    !isOwnFlaw &&
      !failure.isUnavoidable &&
      target !== "leader" &&
      fields.includes("ownDeadline") &&
      !lab.params.ownDeadline && ["deadline", withParams(lab, { ownDeadline: true })],
    improved !== undefined &&
      (isOwnFlaw || !hasTokens) && [hasTokens || !isLock(lab) ? "mended" : "tokens", withOther(lab, improved)],
    !failure.isUnavoidable && isLock(lab) && program !== FAIR_LOCK && ["other", withOther(lab, FAIR_LOCK)],
  ];
  return fixes.filter((fix) => fix !== false).slice(0, OFFERED_MAX);
}

interface Props {
  readonly lab: LabConfig;
  readonly card: readonly PlacedCell[];
  readonly pass: Pass;
  readonly selection: Selection | undefined;
  readonly onLab: (lab: LabConfig) => void;
}

export function Fixes({ lab, card, pass: { status, plan, jobs }, selection, onLab }: Props) {
  const [messages, language] = [useMessages(SEARCH_MESSAGES), useLanguage()];
  const isUntestable = status === "empty" || (status === "done" && card.every(({ runs }) => runs === 0));
  const own = status === "empty" ? FAIR_LOCK : `${lab.system}-${lab.variant}`;
  const fixes: Fix[] = isUntestable
    ? [["defaults", withOther(lab, own)]]
    : selection && plan
      ? fixesFor(lab, selection, plan.hasTokens)
      : [];
  // These flaws turn no cell red, so no selected run leads to their fix.
  const { improvedBy, beyondSearch } = declarationOf(own) ?? {};
  if (fixes.length === 0 && improvedBy !== undefined && (beyondSearch !== undefined || hasThrown({ jobs })))
    fixes.push(["mended", withOther(lab, improvedBy)]);
  return fixes.map(([kind, next]) => {
    const [title, about] = messages.fixes[kind](programName(language, next.system, next.variant));
    return (
      <button key={kind} type="button" className={css["offer"]} onClick={() => onLab(next)}>
        <b>{title}</b> <span>{about}</span>
      </button>
    );
  });
}
