/** The headline above Redis's picture. */
import { clientName, linked, type Micros, present, SECOND } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { lastActionAt } from "../../../shared/view/last-action.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { LOCK_MESSAGES } from "../lock/messages.ts";
import { type Chain, currentStep } from "../stack/chain.ts";
import { letterOf } from "../stack/client-model.ts";
import {
  commandOf,
  failoverObstacle,
  inheritance,
  isRunning,
  keyOn,
  lastTakeover,
  primaryFault,
  primaryOf,
  serversAs,
  writeOf,
} from "../stack/redis/facts.ts";
import { redisTrouble } from "../stack/redis/programs.ts";
import { factsOf, firstOf, type HeadlineOf } from "./choose.ts";
import * as damage from "./damage-rules.ts";
import { holderRemark, type LockFacts, lockFactsOf, lockState, setback } from "./lock-rules.ts";
import { stateText } from "./lock-text.ts";
import type { Headline, Rule } from "./rule.ts";
import { isStuck } from "./step-rules.ts";

const MESSAGES = defineMessages({
  en: {
    faults: {
      down: (id: string) => `The primary, ${id}, is down.`,
      paused: (id: string) => `The primary, ${id}, is paused.`,
      demoted: (id: string) => `${id} is a replica again, so there is no primary.`,
      unreachable: (id: string) => `The sentinel cannot reach ${id}.`,
    },
    onlyServer: (isPaused: boolean) => `The only server is ${isPaused ? "paused" : "down"}.`,
    worksOn: (who: string) => ` ${who} keeps working.`,
    obstacles: {
      alone: "There is no replica to take over.",
      noSentinel: "The sentinel is not running, so nobody would promote a replica.",
      noReplica: "The sentinel reaches no replica that it could promote.",
      misinformed: "The sentinel takes another server for the primary.",
    },
    awaited: "A replica takes over once the sentinel notices.",
    twoPrimaries: (ids: string) => `${ids} each act as the primary.`,
    replaced: (old: string, id: string) => `${old} does not know that ${id} has replaced it, and still takes writes.`,
    twoAnswers: (first: string, second: string, id: string) =>
      `The old primary said OK to ${first} before ${id} had the key. So ${id} said OK to ${second}.`,
    formerPrimary: "One of them got its key from a primary that had already been replaced.",
    newPrimary: (id: string) => `${id} is the new primary.`,
    restarted: (id: string) => `${id} has restarted.`,
    inherits: {
      kept: (_id: string, _who: string): string => "The copy had arrived in time. Nothing made sure of that.",
      lost: (id: string, who: string) => `The old primary had ${who}’s key, but ${id} took over without it.`,
      outdated: (id: string, who: string) =>
        `${id} took over with ${who}’s old key, which the old primary no longer had.`,
      free: (_id: string, _who: string): string => "The lock was free, so there was no key to lose.",
      forgot: (id: string, who: string) => `${id} kept ${who}’s key only in memory, and lost it in the crash.`,
    },
    reloaded: (id: string, who: string) => `${id} has read ${who}’s key back from its disk.`,
    uncopied: (who: string, id: string) => `${who} holds the lock, but only ${id} knows.`,
    answersFirst: "Redis answers before a replica has the key.",
    asks: (who: string) => `${who} asks for the lock.`,
    gets: (who: string) => `${who} asks first, and gets the key.`,
    overwrites: (who: string) => `By ${who}’s clock, the key’s time has passed.`,
    unlocks: (who: string) => `${who} unlocks. No waiter is told.`,
    deletesOther: (who: string, owner: string) => `${who} deletes ${owner}’s key.`,
    expires: (who: string) => `${who}’s key has expired.`,
  },
  zh: {
    faults: {
      down: (id) => `主节点 ${id} 已宕机。`,
      paused: (id) => `主节点 ${id} 已停顿。`,
      demoted: (id) => `${id} 又成了副本，所以没有主节点。`,
      unreachable: (id) => `哨兵连不上 ${id}。`,
    },
    onlyServer: (isPaused) => `唯一的服务器已${isPaused ? "停顿" : "宕机"}。`,
    worksOn: (who) => `${who} 继续工作。`,
    obstacles: {
      alone: "没有副本可以接替。",
      noSentinel: "哨兵没有运行，所以不会有人提升副本。",
      noReplica: "哨兵连不上可以提升的副本。",
      misinformed: "哨兵把另一台服务器当作主节点。",
    },
    awaited: "哨兵察觉之后，会由一个副本接替。",
    twoPrimaries: (ids) => `${ids} 都以主节点自居。`,
    replaced: (old, id) => `${old} 不知道自己已被 ${id} 取代，仍在接受写入。`,
    twoAnswers: (first, second, id) => `${id} 还没收到键，旧主节点就答应了 ${first}。于是 ${id} 又答应了 ${second}。`,
    formerPrimary: "其中一个的键来自已被取代的主节点。",
    newPrimary: (id) => `${id} 是新的主节点。`,
    restarted: (id) => `${id} 已重启。`,
    inherits: {
      kept: () => "复制及时送达了，但这没有任何保证。",
      lost: (id, who) => `旧主节点有 ${who} 的键，${id} 接替时却没有。`,
      outdated: (id, who) => `${id} 接替时还留着 ${who} 的旧键，而旧主节点已经没有它了。`,
      free: () => "当时锁是空闲的，所以没有键可丢。",
      forgot: (id, who) => `${id} 只把 ${who} 的键放在内存里，宕机时丢掉了。`,
    },
    reloaded: (id, who) => `${id} 已从磁盘读回 ${who} 的键。`,
    uncopied: (who, id) => `${who} 持有锁，但只有 ${id} 知道。`,
    answersFirst: "Redis 不等副本收到键就答复。",
    asks: (who) => `${who} 请求锁。`,
    gets: (who) => `${who} 最先请求，拿到了键。`,
    overwrites: (who) => `按 ${who} 的时钟，键里的时间已过。`,
    unlocks: (who) => `${who} 解锁，等待者不会收到通知。`,
    deletesOther: (who, owner) => `${who} 删除了 ${owner} 的键。`,
    expires: (who) => `${who} 的键已到期。`,
  },
});

/** A handover may interrupt the news of a failover, so that lasts longer than one turn. */
const TAKEOVER_SHOWN: Micros = 7 * SECOND;

const RULES: readonly Rule<LockFacts>[] = [
  // Something has been damaged.
  damage.refusedWrite,
  damage.pastDamage,
  lostInTakeover,
  damage.wrongBelievers,
  // The servers are in trouble.
  noPrimary,
  setback(redisTrouble),
  uncopiedKey,
  // Something is happening, or has just happened.
  command,
  twoPrimaries,
  withoutSentinel,
  afterTakeover,
  // The state of things.
  lockState,
];

export const redisHeadline: HeadlineOf = (...given) =>
  firstOf(RULES, present(lockFactsOf(factsOf(...given)), "lock clients"));

/** Two clients claim the lock, because the first one's key did not survive a change of primary. */
function lostInTakeover({ view, lab, language, summary }: LockFacts): Headline | null {
  const messages = MESSAGES[language.lang];
  const takeover = lastTakeover(view);
  const overlap = lab.overlaps.findLast(({ to }) => to === null);
  if (!takeover?.from || !overlap || primaryFault(view) !== null || overlap.from < takeover.at) return null;
  const alarm = { title: stateText(language, summary)[0], topic: "alarm", event: null } as const;
  if (overlap.why === "no-place") return { ...alarm, detail: messages.formerPrimary };
  const { is, who } = inheritance(takeover);
  const { to, at, isPromotion } = takeover;
  const believedFrom = lab.believed.findLast(({ client }) => client === overlap.first)?.from ?? at;
  const isFirsts = who === clientName(overlap.first) && believedFrom <= at;
  if ((is !== "lost" && is !== "forgot") || !isFirsts || keyOn(view, to)?.owner !== overlap.second) return null;
  const wasTooEarly = is === "lost" && isPromotion;
  return {
    ...alarm,
    detail: wasTooEarly ? messages.twoAnswers(who, clientName(overlap.second), to) : messages.inherits[is](to, who),
  };
}

function noPrimary({ view, language, summary: { verdict } }: LockFacts): Headline | null {
  const messages = MESSAGES[language.lang];
  const fault = primaryFault(view);
  if (fault === null) return null;
  const obstacle = failoverObstacle(view);
  const event =
    obstacle === "alone" ? messages.onlyServer(fault === "paused") : messages.faults[fault](primaryOf(view));
  const remark = verdict.is === "holder" ? messages.worksOn(clientName(verdict.id)) : "";
  return { title: event + remark, detail: obstacle === null ? messages.awaited : messages.obstacles[obstacle], event };
}

/** A replica is up, but a fault keeps the holder's key from it. */
function uncopiedKey({ view, language, chain, summary: { verdict } }: LockFacts): Headline | null {
  const { uncopied, answersFirst } = MESSAGES[language.lang];
  const primary = primaryOf(view);
  const key = keyOn(view, primary);
  const replicas = serversAs(view, "replica");
  if (
    verdict.is !== "holder" ||
    key?.owner !== verdict.id ||
    replicas.length === 0 ||
    (chain !== null && !isStuck(chain))
  )
    return null;
  const isKnownElsewhere = view.memberIds.some((id) => id !== primary && keyOn(view, id)?.value === key.value);
  if (isKnownElsewhere || replicas.some((id) => isRunning(view, id) && linked(view.cuts, primary, id))) return null;
  return { title: uncopied(clientName(verdict.id), primary), detail: answersFirst, isReason: chain !== null };
}

function command({ view, language, chain }: LockFacts, rest: () => Headline): Headline | null {
  const title =
    chain && (chain.kind === "expiry" || currentStep(chain)?.state === "now")
      ? commandTitle(view, chain, language.lang)
      : null;
  return title === null ? null : { title, detail: rest().detail, topic: "lock" };
}

function commandTitle(view: Mirror, { kind, legs }: Chain, lang: Lang): string | null {
  const messages = MESSAGES[lang];
  const write = writeOf(view, legs);
  const who = letterOf(legs[0]?.from);
  const { intent, name } = commandOf(legs) ?? {};
  if (legs[0]?.to !== primaryOf(view)) return null;
  if (kind === "expiry") return messages.expires(letterOf(write?.owner));
  if (intent === "release")
    return write && write.owner !== write.command?.client
      ? messages.deletesOther(who, letterOf(write.owner))
      : messages.unlocks(who);
  if (name === "GETSET") return messages.overwrites(who);
  return name?.endsWith("NX") ? (write ? messages.gets : messages.asks)(who) : null;
}

function twoPrimaries({ view, language: { lang, list }, chain }: LockFacts): Headline | null {
  const primary = primaryOf(view);
  const running = serversAs(view, "primary").filter((id) => isRunning(view, id));
  const old = running.find((id) => id !== primary);
  if (old === undefined || chain?.kind === "failover") return null;
  return { title: MESSAGES[lang].twoPrimaries(list(running)), detail: MESSAGES[lang].replaced(old, primary) };
}

function afterTakeover(facts: LockFacts, rest: () => Headline): Headline | null {
  const { view, lab, language, chain } = facts;
  const messages = MESSAGES[language.lang];
  const takeover = lastTakeover(view);
  if (!takeover?.from) return null;
  const { from, to, at, isPromotion } = takeover;
  if (view.at >= at + TAKEOVER_SHOWN || lastActionAt(view) > at) return null;
  const { is, who } = inheritance(takeover);
  const isRestart = from === to && !isPromotion;
  const details = isRestart
    ? { ...messages.inherits, lost: messages.inherits.forgot, kept: messages.reloaded, outdated: messages.reloaded }
    : messages.inherits;
  // A key that had expired by then decided nothing.
  const wasHeld = lab.held.some((hold) => hold.from <= at && (hold.to ?? Infinity) >= at);
  const detail = wasHeld || is === "free" ? details[is](to, who) : rest().detail;
  if (chain !== null && chain.kind !== "failover") return { ...rest(), detail, isRunOn: false };
  const event = (isRestart ? messages.restarted : messages.newPrimary)(to);
  const { space, stop } = LOCK_MESSAGES[language.lang];
  return {
    title: event + (holderRemark(facts, at) || space + rest().title + stop),
    detail,
    event,
  };
}

function withoutSentinel({ view, language }: LockFacts, rest: () => Headline): Headline | null {
  const obstacle = lastTakeover(view) && failoverObstacle(view);
  // After a failover there is usually no replica left, which is no news.
  const isCutOff = obstacle === "noReplica" && serversAs(view, "replica").some((id) => isRunning(view, id));
  if (obstacle !== "noSentinel" && !isCutOff) return null;
  return { ...rest(), detail: MESSAGES[language.lang].obstacles[obstacle], isRunOn: false };
}
