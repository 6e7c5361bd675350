/** The headline's rules for a change of Redis's primary, and for what became of the lock's key in it. */
import {
  clientName,
  type Micros,
  type ProcessId,
  type RedisWrite,
  SECOND,
  type Takeover,
} from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { LOCK_MESSAGES } from "../../stage/lock/messages.ts";
import { letterOf } from "../model/client-model.ts";
import {
  inheritance,
  isConfirmed,
  keyAfter,
  keyOn,
  lastTakeover,
  primaryFault,
  replicasAwaited,
  waitOf,
  whoseKey,
} from "../systems/redis/facts.ts";
import { keyText } from "../systems/redis/messages.ts";
import { holderRemark, isStillNews, type LockFacts } from "./lock-rules.ts";
import { stateText } from "./lock-text.ts";
import { stated } from "./stated.ts";
import type { Headline } from "./rule.ts";

const MESSAGES = defineMessages({
  en: {
    newPrimary: (id: string) => `${id} is the new primary.`,
    leftOver: (id: string) => `${id} is left as the primary, without a failover.`,
    leftWith: (id: string, key: string) => `${id} was left with ${key}.`,
    leftWithout: (id: string, key: string) => `The other primary had ${key}, but ${id} did not.`,
    restarted: (id: string) => `${id} has restarted.`,
    free: "The lock was free, so there was no key to lose.",
    kept: "The copy had arrived in time. Nothing made sure of that.",
    carried: (id: string, key: string) => `${id} took over with ${key}.`,
    keptConfirmed: (key: string) => `WAIT had made sure that a replica had ${key}.`,
    keptBySome: (id: string, key: string) => `${id} has ${key}. WAIT had made sure only that some replica had it.`,
    keptUnconfirmed: (id: string, key: string) => `${id} has ${key}, but WAIT had not confirmed that.`,
    outdated: (id: string, key: string) => `${id} took over with ${key}, which the old primary no longer had.`,
    lost: (id: string, key: string) => `The old primary had ${key}, but ${id} took over without it.`,
    lostConfirmed: (id: string, key: string) =>
      `WAIT had confirmed ${key} on another replica, but ${id} took over without it.`,
    notBegun: (who: string) => ` WAIT had not confirmed it, so ${who} had not begun.`,
    forgot: (id: string, key: string) => `${id} kept ${key} only in memory, and lost it in the crash.`,
    reloaded: (id: string, key: string) => `${id} has read ${key} back from its disk.`,
    tooEarly: (who: string, id: string) => `The old primary said OK to ${who} before ${id} had the key.`,
    secondAnswer: (id: string, who: string) => ` So ${id} said OK to ${who}.`,
    formerPrimary: "One of them got its key from a primary that had already been replaced.",
  },
  zh: {
    newPrimary: (id) => `${id} 是新的主节点。`,
    leftOver: (id) => `没有发生故障转移，${id} 成了剩下的主节点。`,
    leftWith: (id, key) => `${id} 当时有 ${key}。`,
    leftWithout: (id, key) => `另一个主节点有 ${key}，${id} 却没有。`,
    restarted: (id) => `${id} 已重启。`,
    free: "当时锁是空闲的，所以没有键可丢。",
    kept: "复制及时送达了，但这没有任何保证。",
    carried: (id, key) => `${id} 接替时还留着 ${key}。`,
    keptConfirmed: (key) => `WAIT 已确保有副本收到 ${key}。`,
    keptBySome: (id, key) => `${id} 有 ${key}。WAIT 只保证了某个副本收到它。`,
    keptUnconfirmed: (id, key) => `${id} 有 ${key}，但 WAIT 当时还没有确认。`,
    outdated: (id, key) => `${id} 接替时还留着 ${key}，而旧主节点已经没有它了。`,
    lost: (id, key) => `旧主节点有 ${key}，${id} 接替时却没有。`,
    lostConfirmed: (id, key) => `WAIT 确认过另一个副本有 ${key}，${id} 接替时却没有。`,
    notBegun: (who) => `WAIT 还没有确认，所以 ${who} 还没有开始工作。`,
    forgot: (id, key) => `${id} 只把 ${key}放在内存里，宕机时丢掉了。`,
    reloaded: (id, key) => `${id} 已从磁盘读回 ${key}。`,
    tooEarly: (who, id) => `${id} 还没收到键，旧主节点就答应了 ${who}。`,
    secondAnswer: (id, who) => `于是 ${id} 又答应了 ${who}。`,
    formerPrimary: "其中一个的键来自已被取代的主节点。",
  },
});

/** A takeover stays in the headline for this long, if nothing else happens. */
const TAKEOVER_SHOWN: Micros = 7 * SECOND;

const isRestart = ({ from, to, isPromotion }: Takeover): boolean => from === to && !isPromotion;

/** The deciding primary has gone, and another one still takes writes. No failover chose that one, or sent it a copy. */
const isLeftOver = ({ from, to, isPromotion }: Takeover): boolean => from !== to && !isPromotion;

function eventText(takeover: Takeover, lang: Lang): string {
  const { restarted, leftOver, newPrimary } = MESSAGES[lang];
  if (isRestart(takeover)) return restarted(takeover.to);
  return isLeftOver(takeover) ? leftOver(takeover.to) : newPrimary(takeover.to);
}

/** The first sentence that fits decides. */
function inheritanceText(view: Mirror, takeover: Takeover, lang: Lang): string {
  const messages = MESSAGES[lang];
  const inherited = inheritance(view, takeover);
  const { is, owner, isOld } = inherited;
  const { to: id } = takeover;
  const key = keyText(inherited, lang);
  const usesWait = replicasAwaited(view) > 0 && !isOld;
  if (is === "free") return messages.free;
  if (is === "forgot" || (is === "lost" && isRestart(takeover))) return messages.forgot(id, key);
  if (isRestart(takeover)) return messages.reloaded(id, key);
  if (isLeftOver(takeover)) return is === "lost" ? messages.leftWithout(id, key) : messages.leftWith(id, key);
  // A replaced primary that the sentinel chooses again has needed no copy of a key that it wrote itself.
  const own = keyAfter(takeover.after);
  if (is !== "lost" && own?.server === id) return messages.carried(id, keyText(whoseKey(view, own), lang));
  if (is === "outdated") return messages.outdated(id, key);
  // A server that is promoted again has needed no copy of its own key.
  if (is === "kept" && (isOld || takeover.from === id)) return messages.carried(id, key);
  if (is === "kept" && !usesWait) return messages.kept;
  if (is === "kept" && !isConfirmed(view, owner)) return messages.keptUnconfirmed(id, key);
  // WAIT counts replicas, and does not say which. So the promoted one is among them for certain only if all are.
  const hasAll = waitOf(view, owner)?.result?.count === view.memberIds.length - 1;
  if (is === "kept") return hasAll ? messages.keptConfirmed(key) : messages.keptBySome(id, key);
  if (!usesWait) return messages.lost(id, key);
  return isConfirmed(view, owner)
    ? messages.lostConfirmed(id, key)
    : messages.lost(id, key) + messages.notBegun(letterOf(owner));
}

export function forgottenText(view: Mirror, id: ProcessId, key: RedisWrite, lang: Lang): string {
  return MESSAGES[lang].forgot(id, keyText(whoseKey(view, key), lang));
}

/** Two clients claim the lock, because the first one's key did not survive a change of primary. */
export function lostInTakeover({ view, lab, language, summary }: LockFacts): Headline | null {
  const messages = MESSAGES[language.lang];
  const takeover = lastTakeover(view);
  const overlap = lab.overlaps.findLast(({ to }) => to === null);
  if (!takeover?.from || !overlap || primaryFault(view) !== null || overlap.from < takeover.at) return null;
  const alarm = { title: stateText(language, summary)[0], topic: "alarm", event: null } as const;
  if (overlap.why === "no-place") return { ...alarm, detail: messages.formerPrimary };
  const { is, owner, isOld } = inheritance(view, takeover);
  const { to, isPromotion } = takeover;
  const isFirsts = owner === overlap.first && !isOld;
  if ((is !== "lost" && is !== "forgot") || !isFirsts || keyOn(view, to)?.owner !== overlap.second) return null;
  const cause = inheritanceText(view, takeover, language.lang);
  if (is === "forgot" || !isPromotion) return { ...alarm, detail: cause };
  const first = replicasAwaited(view) > 0 ? cause : messages.tooEarly(letterOf(owner), to);
  return { ...alarm, detail: first + messages.secondAnswer(to, clientName(overlap.second)) };
}

export function afterTakeover(facts: LockFacts, rest: () => Headline): Headline | null {
  const { view, lab, language, chain } = facts;
  const { lang } = language;
  const takeover = lastTakeover(view);
  if (!takeover?.from || (chain !== null && chain.kind !== "failover")) return null;
  const { at } = takeover;
  const { is, owner } = inheritance(view, takeover);
  if (chain === null && (view.at >= at + TAKEOVER_SHOWN || !isStillNews(facts, at, owner))) return null;
  // A key that had expired by then decided nothing.
  const wasHeld = lab.held.some((hold) => hold.from <= at && (hold.to ?? Infinity) >= at);
  const detail = wasHeld || is === "free" ? inheritanceText(view, takeover, lang) : "";
  const event = eventText(takeover, lang);
  const state = LOCK_MESSAGES[lang].space + stated({ ...rest(), isRunOn: false }, lang).title;
  return { title: event + (holderRemark(facts, at) || state), detail, event };
}
