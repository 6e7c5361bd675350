/** The headline's rules for a lock that has failed. `lock-order.ts` gives their order. */
import { clientName, type Micros, SECOND } from "../../../../engine/index.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { lastActionAt } from "../../../shared/view/last-action.ts";
import { LOCK_MESSAGES } from "../../stage/lock/messages.ts";
import { legsOf } from "../model/hops.ts";
import { CARD_STAYS } from "../scene/incident.ts";
import type { LockFacts } from "./lock-rules.ts";
import { lockHeadline, stateText, wentWrong } from "./lock-text.ts";
import type { Headline } from "./rule.ts";

const MESSAGES = defineMessages({
  en: {
    refused: (who: string) => `Fencing refused ${who}’s write.`,
    older: (token: string, greatest: string) =>
      `Its token, ${token}, is older than ${greatest}, which has already been seen.`,
  },
  zh: {
    refused: (who) => `fencing 拒绝了 ${who} 的写入。`,
    older: (token, greatest) => `它的 token 是 ${token}，比已经见过的 ${greatest} 更旧。`,
  },
});

/** A write that fencing has refused is news for this long. */
const REFUSAL_SHOWN: Micros = 6 * SECOND;

/** It outranks the believers, because it says that they did no harm. */
export function refusedWrite(facts: LockFacts): Headline | null {
  const { view, lab, language, summary, incident } = facts;
  const write = lab.resource?.writes.findLast(({ fate }) => fate !== "accepted");
  if (write?.fate !== "refused" || summary.verdict.is === "over") return null;
  if (incident === null && (view.at >= write.at + REFUSAL_SHOWN || isOvertaken(facts, write.at, CARD_STAYS)))
    return null;
  const messages = MESSAGES[language.lang];
  const detail = messages.older(write.token ?? "", write.greatest ?? "");
  return { title: messages.refused(clientName(write.client)), detail, topic: "saved" };
}

/** A lost update, or a time in which several clients claimed the lock. Below it stands the servers' news, or its cause. */
export function pastDamage(facts: LockFacts, rest: () => Headline): Headline | null {
  const { language, summary, incident } = facts;
  const { verdict, overlap, staleAt, lost } = summary;
  if (!wentWrong(summary) || (verdict.is === "overlap" && lost === 0)) return null;
  const isOver = verdict.is === "over";
  const isOld = staleAt === null ? isOvertaken(facts, overlap?.to ?? 0, 0) : isOvertaken(facts, staleAt, CARD_STAYS);
  if (isOld && !isOver && incident === null) return null;
  const [title, cause] = lockHeadline(language, summary);
  const { event, title: news, topic } = rest();
  return { title, detail: event === null || topic === "lock" || isOver ? cause : news, topic: "alarm" };
}

/** While a client is wrong about the lock, the title names every believer, after any other news. */
export function wrongBelievers({ language, summary }: LockFacts, rest: () => Headline): Headline | null {
  const { is } = summary.verdict;
  if (is !== "overlap" && is !== "stale-holder") return null;
  const news = rest();
  const { event = news.title } = news;
  const [believers, cause] = stateText(language, summary);
  if (event === null) return is === "overlap" ? { title: believers, detail: cause, topic: "alarm", event } : news;
  const { space, stop } = LOCK_MESSAGES[language.lang];
  return { ...news, event, title: event + space + believers + stop, ...(is === "overlap" && { topic: "alarm" }) };
}

/**
 * The steps of another event always take the headline. In a run without an end, so do the user's next action and the
 * next change of the lock's keys.
 *
 * @param staysFor only the user and the steps can displace the news before it is this old
 */
function isOvertaken({ view, lab, chain }: LockFacts, at: Micros, staysFor: Micros): boolean {
  if (chain !== null) return true;
  if (!lab.isEndless) return false;
  const appliedAt = legsOf(view).findLast(({ kind }) => kind === "apply")?.start ?? 0;
  const changedAt = Math.max(appliedAt, lab.held.at(-1)?.from ?? 0);
  return lastActionAt(view) > at || (changedAt > at && view.at >= at + staysFor);
}
