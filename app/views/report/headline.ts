/** Names the failure that a run shows: its cause, and its effect. */
import { lockNamed } from "../../../engine/index.ts";
import {
  failureIn,
  hasThrown,
  headlineCell,
  type FailureKind,
  type LabFailure,
  type LabTrialRun,
  type PlacedCell,
} from "../../../engine/api/fault-search.ts";
import { declarationOf, type LabConfig } from "../../../engine/api/lock-labs.ts";
import type { Lang } from "../../i18n/lang.ts";
import { LOCK_MESSAGES } from "../stage/lock/messages.ts";
import { aftermathOf, faultsBefore, labOf, neighbourIn, overrunOf } from "./causes.ts";
import { poolOf, signalOf, systemOf } from "./describe.ts";
import { DIAGNOSIS_MESSAGES } from "./diagnosis-messages.ts";
import { SEARCH_MESSAGES, type SearchMessages } from "./messages.ts";
import type { Pass } from "./pass.ts";

function causeOf(run: LabTrialRun, failure: Pick<LabFailure, "at">): keyof SearchMessages["causes"] {
  const [first, second] = faultsBefore(run, failure);
  if (second !== undefined) return "pair";
  if (first === undefined) return neighbourIn(run) ? "second-lock" : poolOf(run) ? "pool" : "none";
  const { kind, target, duration } = first.fault;
  if (kind === "leader-crash") return aftermathOf(run, first, failure);
  if (kind === "clock-jump" && target === "leader") return "server-clock";
  return duration === null && (kind === "pause" || kind === "partition") ? `endless-${kind}` : kind;
}

export function failureTitle(run: LabTrialRun, failure: LabFailure, lang: Lang): string {
  const { causes, effects, mistakes, causesEffect, overruns } = SEARCH_MESSAGES[lang];
  const { mistake } = run.diagnosis ?? {};
  if (mistake && mistake.kind !== "unexplained" && mistake.at <= failure.at)
    return DIAGNOSIS_MESSAGES[lang].mistakes[mistake.kind].title;
  if (failure.cause === "miscount") return DIAGNOSIS_MESSAGES[lang].causes.miscount.title;
  const overrun = overrunOf(run, failure);
  if (overrun !== undefined) {
    const { lastsForSession } = lockNamed(labOf(run).system);
    return overruns[lastsForSession === true ? "idle" : overrun.renews ? "late" : "unrenewed"];
  }
  const signal = signalOf(run, failure, lang);
  const isExpiry =
    faultsBefore(run, failure)[0]?.fault.target === "client" &&
    ["expired", "lease-ended", "session-ended"].includes(failure.cause);
  const effect = signal ? mistakes(signal) : (effects[isExpiry ? "outlives" : failure.cause] ?? effects["overlap"]);
  return causesEffect(causes[causeOf(run, failure)](LOCK_MESSAGES[lang].systems[systemOf(run)].name), effect ?? "");
}

/** The title of a run that shows a failure of this property, or else an exception. */
export function runTitle(run: LabTrialRun, property: FailureKind, lang: Lang): string | undefined {
  const failure = failureIn(run, property);
  if (failure !== undefined) return failureTitle(run, failure, lang);
  if (property !== "no-progress" || !hasThrown(run)) return undefined;
  const { causes, effects, causesEffect } = SEARCH_MESSAGES[lang];
  const cause = causes[causeOf(run, run.recording)];
  return causesEffect(cause(LOCK_MESSAGES[lang].systems[systemOf(run)].name), effects["threw"] ?? "");
}

/** The headline of a card without a violation. With one, it is the title of the run that is shown. */
export function summaryOf(card: readonly PlacedCell[], { status, plan }: Pass, lab: LabConfig, lang: Lang): string {
  const { headlines } = SEARCH_MESSAGES[lang];
  if (status !== "done") return headlines[status];
  if (card.some(({ verdict }) => verdict === "violated")) return headlines.violated;
  if (card.every(({ runs }) => runs === 0)) return headlines.untested;
  // Where no other program does better, the known bug is one of all locks of this kind.
  const isMended = declarationOf(`${lab.system}-${lab.variant}`)?.improvedBy !== undefined;
  if (isMended && card.some(({ verdict }) => verdict === "known-bug")) return headlines.beyond;
  if (card.some(({ throws }) => throws !== undefined)) return headlines.throws;
  // Fencing gets the credit only if a pause put the counter at risk.
  const isCovered = card.some(
    (cell) => cell.row === "pause" && cell.property === "stale-write" && cell.verdict === "held",
  );
  const isFenced = plan?.hasTokens === true && lab.fenced;
  const isUnavoidable = headlineCell(card)?.verdict === "unavoidable";
  return isUnavoidable && isFenced && isCovered ? headlines.onlyPause : headlines.done;
}
