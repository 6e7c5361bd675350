/** Words the state of a lock, and its damage. */
import { clientName, SECOND } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { NAMED_MAX } from "../../stage/lock/card-model.ts";
import { LOCK_MESSAGES, type LockMessages } from "../../stage/lock/messages.ts";
import type { Outage } from "./outage.ts";
import type { LockSummary } from "./summary.ts";

type Text = readonly [title: string, detail: string];

/** A violation stays in the headline, with its cause or the lock's state below it. */
export function lockHeadline(language: Language, summary: LockSummary): Text {
  const messages = LOCK_MESSAGES[language.lang];
  const { verdict, staleWriter, overwritten, miscount, lost, claimants } = summary;
  if (staleWriter !== null && overwritten !== null) {
    const { counter } = LOCK_MESSAGES[language.lang];
    const [who, other] = [clientName(staleWriter), clientName(overwritten.client)];
    return [counter.lost(who, other), counter.cause(who, other, overwritten.wrote, overwritten.value)];
  }
  const [state, detail] = stateText(language, summary);
  if (!wentWrong(summary) || (verdict.is === "overlap" && lost === 0)) return [state, detail];
  if (miscount !== null && staleWriter === null && summary.overlap === null)
    return [
      messages.counter.miscount(clientName(miscount.client), miscount.wrote, miscount.before),
      messages.counter.addsOne,
    ];
  const title =
    staleWriter === null ? messages.verdictWentWrong(claimants) : messages.verdictStaleWrite(clientName(staleWriter));
  return [title, verdict.is === "over" && summary.overlap !== null ? detail : state + messages.stop];
}

/** Who has the lock now, whatever went wrong before. */
export function stateText(language: Language, summary: LockSummary): Text {
  return [verdictText(language, summary), detailText(language, summary)];
}

export const wentWrong = ({ overlap, staleWriter, miscount }: LockSummary): boolean =>
  overlap !== null || staleWriter !== null || miscount !== null;

function verdictText({ lang, find }: Language, { verdict, awaited, isTokenAwaited, lab, outage }: LockSummary): string {
  const messages = LOCK_MESSAGES[lang];
  if (verdict.is === "unaware" && awaited > 0) return messages.verdictInWait(clientName(verdict.id), awaited);
  if (verdict.is === "unaware" && isTokenAwaited) return messages.verdictAwaitsToken(clientName(verdict.id));
  switch (verdict.is) {
    case "overlap":
      return messages.verdict.overlap(verdict.believers.map(clientName));
    case "free":
      return find(`lock.none.${lab}`) ?? (outage ? messages.verdictUnavailable : messages.verdict.free);
    case "over":
    case "foreign":
      return messages.verdict[verdict.is];
    default:
      return messages.verdict[verdict.is](clientName(verdict.id));
  }
}

function detailText({ find, seconds, lang }: Language, summary: LockSummary): string {
  const messages = LOCK_MESSAGES[lang];
  const { verdict, waiters, areQueued, overlap, lab, lost, refused } = summary;
  if (verdict.is === "overlap") return find(`lock.why.${verdict.why}.${lab}`) ?? find(`lock.why.${verdict.why}`) ?? "";
  if (verdict.is === "stale-holder") return verdict.isGranted ? messages.grantedToOther : messages.grantedToNobody;
  // A program that uses no lock has no waiters.
  if (verdict.is === "free" && find(`lock.none.${lab}`) !== null) return "";
  if (verdict.is === "free" && summary.outage) return outageText(summary.outage, messages);
  if (verdict.is !== "over") {
    if (waiters.length === 0) return messages.verdictUnwanted;
    return waiters.length > NAMED_MAX
      ? messages.manyContenders(waiters.length, areQueued)
      : messages.contenders(waiters.map(clientName), areQueued);
  }
  if (overlap === null) return find(`lock.none.${lab}`) === null ? messages.overlapNone : "";
  const [first, second] = [clientName(overlap.first), clientName(overlap.second)];
  const length = (overlap.to ?? overlap.from) - overlap.from;
  const span = seconds(length, length < SECOND / 10 ? 3 : 1);
  const { lostUpdates } = messages;
  const damage = lost > 0 ? lostUpdates(lost) : refused > 0 ? messages.refusedWrites(refused) : messages.noDamage;
  return messages.wentWrongDetail(first, second, span, damage);
}

function outageText(outage: Outage, { outages }: LockMessages): string {
  if (outage.is === "onlyServer") return outages.onlyServer(outage.isPaused);
  return outage.is === "minority" ? outages.minority(outage.running, outage.all) : outages[outage.is];
}
