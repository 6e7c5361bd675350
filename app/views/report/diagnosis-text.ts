/** Words a diagnosis, in the same way for the editor, the card and `lockstep check`. */
import { clientName } from "../../../engine/index.ts";
import type { Diagnosis, FoundLimit, FoundMistake } from "../../../engine/api/fault-search.ts";
import { clientIds, paramsOf } from "../../../engine/api/lock-labs.ts";
import type { Lang } from "../../i18n/lang.ts";
import { LOCK_MESSAGES } from "../stage/lock/messages.ts";
import { labOf } from "./causes.ts";
import { faultClause, secondsText, systemOf } from "./describe.ts";
import { DIAGNOSIS_MESSAGES } from "./diagnosis-messages.ts";
import { RUN_MESSAGES } from "./run-messages.ts";

interface Worded {
  readonly message: string;
  readonly remedy: string;
}

export function mistakeText(mistake: FoundMistake, lang: Lang): Worded & { readonly title: string } {
  const messages = DIAGNOSIS_MESSAGES[lang];
  const { kind, cause, client, other, run, damage } = mistake;
  const reworded = systemOf(run) === "postgres" ? messages.onPostgres[kind] : undefined;
  const ofCause = cause && { ...messages.causes[cause], on: undefined };
  const { title, happens, remedy, on } = { ...messages.mistakes[kind], ...reworded, ...ofCause };
  const lab = labOf(run);
  const { ttl, work } = paramsOf(lab, clientIds(lab).indexOf(client));
  const faults = (run.diagnosis?.faults ?? []).map((fault) => faultClause(run, fault, lang));
  const sentences = [
    faults.length === 0 ? messages.noFault : RUN_MESSAGES[lang].sentence(faults),
    happens({
      who: clientName(client),
      other: clientName(other ?? ""),
      ttl: secondsText(ttl, lang),
      work: secondsText(work, lang),
    }),
    damage &&
      damage.other !== damage.client &&
      damage.cause !== "miscount" &&
      messages.damages[damage.kind](clientName(damage.client), clientName(damage.other ?? "")),
  ];
  return {
    title,
    message: sentences.filter(Boolean).join(LOCK_MESSAGES[lang].space),
    remedy: on?.[systemOf(run)] ?? remedy,
  };
}

export function limitText({ kind, run, isFenced }: FoundLimit, lang: Lang): Worded {
  const { limits, fenced } = DIAGNOSIS_MESSAGES[lang];
  const { message, remedy } = limits[kind];
  const system = LOCK_MESSAGES[lang].systems[systemOf(run)].name;
  return { message: message(secondsText(labOf(run).params.ttl, lang), system), remedy: isFenced ? fenced : remedy };
}

/** "No mistake found" has to be earned by a complete search. */
export function diagnosisSummary({ mistakes, limits, isComplete }: Diagnosis, isRunning: boolean, lang: Lang): string {
  const messages = DIAGNOSIS_MESSAGES[lang];
  if (mistakes.length > 0 || (isComplete && !isRunning)) return messages.counts(mistakes.length, limits.length);
  return isRunning ? messages.searching : messages.unfinished;
}
