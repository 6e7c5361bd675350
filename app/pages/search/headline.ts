/** Names the failure that is specific to a lock: its cause, and its effect. */
import {
  backingSystemOf,
  failureIn,
  headlineCell,
  type LabConfig,
  type LabFailure,
  type LabTrial,
  type PlacedCell,
} from "../../../engine/lab-stories.ts";
import type { Lang } from "../../i18n/lang.ts";
import { LOCK_MESSAGES } from "../../views/lock/messages.ts";
import { labOf } from "./describe.ts";
import { caseBeyondSearch } from "./lab-terms.ts";
import { SEARCH_MESSAGES } from "./messages.ts";
import { RUN_MESSAGES } from "./run-messages.ts";
import { hasThrown, type Pass } from "./search.ts";

export function failureTitle(trial: LabTrial, failure: LabFailure, lang: Lang): string {
  const { causes, effects, mistakes, causesEffect } = SEARCH_MESSAGES[lang];
  const [lab, [fault, second]] = [labOf({ trial }), trial.faults];
  const system = LOCK_MESSAGES[lang].systems[backingSystemOf(lab.system)].name;
  const causeOf = (): keyof typeof causes => {
    if (second !== undefined) return "pair";
    if (fault === undefined)
      return trial.setup === "second-lock" || trial.setup === "configured" ? trial.setup : "none";
    if (fault.kind === "leader-crash") return lab.servers > 1 ? "failover" : "restart";
    return fault.kind === "clock-jump" && fault.target === "leader" ? "server-clock" : fault.kind;
  };
  const signal = failure.kind === "overlap" ? RUN_MESSAGES[lang].signals[failure.cause] : undefined;
  const isExpiry = fault?.target === "client" && ["expired", "lease-ended", "session-ended"].includes(failure.cause);
  const effect = signal ? mistakes(signal) : (effects[isExpiry ? "outlives" : failure.cause] ?? effects["overlap"]);
  return causesEffect(causes[causeOf()](system), effect ?? "");
}

export function headlineOf(
  card: readonly PlacedCell[],
  { status, plan, jobs }: Pass,
  lab: LabConfig,
  lang: Lang,
): string {
  const { headlines } = SEARCH_MESSAGES[lang];
  const { example, property = "overlap", verdict } = headlineCell(card) ?? {};
  const failure = example && failureIn(example, property);
  if (example && failure && verdict === "violated") return failureTitle(example.trial, failure, lang);
  if (status !== "done") return headlines[status];
  if (card.every(({ runs }) => runs === 0)) return headlines.untested;
  if (caseBeyondSearch(lab) !== undefined) return headlines.beyond;
  if (hasThrown({ jobs })) return headlines.throws;
  // Fencing gets the credit only if a pause put the counter at risk.
  const isCovered = card.some(
    (cell) => cell.row === "pause" && cell.property === "stale-write" && cell.verdict === "held",
  );
  return verdict === "unavoidable" && plan?.hasTokens === true && isCovered ? headlines.onlyPause : headlines.done;
}
