/** The headline of a write that only the leader had when it was cut off. A store with a quorum has promised nothing yet. */
import { type Micros, nameOf, SECOND, tablesOf } from "../../../../engine/index.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { lastActionAt } from "../../../shared/view/last-action.ts";
import { ofKind } from "../model/chain.ts";
import { legsOf } from "../model/hops.ts";
import { isCutOff } from "../systems/raft/choose-chain.ts";
import { isOfElection, isStillNews, type LockFacts } from "./lock-rules.ts";
import type { Headline } from "./rule.ts";

const MESSAGES = defineMessages({
  en: {
    title: (id: string) => `Only ${id} has this write, so nobody is told OK.`,
    reason: "The answer waits until a majority has a copy.",
    harmless: (id: string) => `${id}’s last write is lost, but nobody was told OK, so no client relies on it.`,
  },
  zh: {
    title: (id) => `只有 ${id} 有这次写入，所以没有人得到答复。`,
    reason: "多数派存下之后才会答复。",
    harmless: (id) => `${id} 最后的写入丢了，但没有人得到过答复，所以没有客户端依赖它。`,
  },
});

/** This covers the election, and the expiry of a key that was left behind. */
const OUTCOME_SHOWN: Micros = 15 * SECOND;

export function strandedWrite({ view, language, chain, summary }: LockFacts): Headline | null {
  const leader = chain && isCutOff(chain, view) ? ofKind(chain.legs, "copy")[0]?.from : undefined;
  if (leader === undefined || summary.verdict.is === "overlap") return null;
  const { title, reason } = MESSAGES[language.lang];
  return { title: title(nameOf(view, leader, "title")), detail: reason, isReason: true };
}

/** Once the next leader is elected, the outcome stands under any title that has no more urgent detail. */
export function harmlessLoss(facts: LockFacts, rest: () => Headline): Headline | null {
  const { view, language, chain } = facts;
  const { strandedAt, from, entry = "" } = legsOf(view).findLast((leg) => leg.strandedAt !== undefined) ?? {};
  if (!from || strandedAt === undefined || view.at >= strandedAt + OUTCOME_SHOWN || lastActionAt(view) > strandedAt)
    return null;
  const lost = tablesOf(view)?.entries?.get(entry);
  if (lost?.stage !== "lost" || !isStillNews(facts, view.status.since, lost.owner)) return null;
  const detail = MESSAGES[language.lang].harmless(nameOf(view, from, "title"));
  return { ...rest(), detail, isRunOn: false, isReason: isOfElection(chain) };
}
