/** The headline above Redis's picture. */
import { clientName, linked, present } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { type Chain, currentStep } from "../model/chain.ts";
import { letterOf } from "../model/client-model.ts";
import {
  commandOf,
  failoverObstacle,
  hasForgotten,
  isWaitingForCopy,
  isRunning,
  keyAfter,
  keyOn,
  lastTakeover,
  lostOn,
  primaryFault,
  primaryOf,
  replacedPrimaries,
  replicasAwaited,
  serversAs,
  whoseKey,
  writeOf,
} from "../systems/redis/facts.ts";
import { keyText } from "../systems/redis/messages.ts";
import { redisTrouble } from "../systems/redis/programs.ts";
import { factsOf, firstOf, type HeadlineOf } from "./choose.ts";
import * as damage from "./damage-rules.ts";
import { type LockFacts, lockFactsOf, lockState, setback } from "./lock-rules.ts";
import type { Headline, Rule } from "./rule.ts";
import { isStuck } from "./step-rules.ts";
import { afterTakeover, forgottenText, lostInTakeover } from "./takeover-rules.ts";

const MESSAGES = defineMessages({
  en: {
    faults: {
      down: (id: string) => `The primary, ${id}, is down.`,
      paused: (id: string) => `The primary, ${id}, is paused.`,
      demoted: (id: string) => `${id} is a replica again, so there is no primary.`,
      unreachable: (id: string) => `The sentinel cannot reach ${id}.`,
    },
    onlyReplica: (id: string) => `${id} is a replica again.`,
    stillReplaced: (id: string) => `${id} has been replaced, but still acts as a primary.`,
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
    uncopied: (who: string, id: string) => `${who} holds the lock, but only ${id} knows.`,
    answersFirst: "Redis answers before a replica has the key.",
    copyGone: "WAIT had confirmed a copy, but no replica has it now.",
    asks: (who: string) => `${who} asks for the lock.`,
    gets: (who: string) => `${who} asks first, and gets the key.`,
    overwrites: (who: string) => `By ${who}’s clock, the key’s time has passed.`,
    unlocks: (who: string) => `${who} unlocks. No waiter is told.`,
    deletesOther: (who: string, key: string) => `${who} deletes ${key}.`,
    expires: (key: string) => `${key} has expired.`,
  },
  zh: {
    faults: {
      down: (id) => `主节点 ${id} 已宕机。`,
      paused: (id) => `主节点 ${id} 已停顿。`,
      demoted: (id) => `${id} 又成了副本，所以没有主节点。`,
      unreachable: (id) => `哨兵连不上 ${id}。`,
    },
    onlyReplica: (id) => `${id} 又成了副本。`,
    stillReplaced: (id) => `${id} 已被取代，却仍以主节点自居。`,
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
    uncopied: (who, id) => `${who} 持有锁，但只有 ${id} 知道。`,
    answersFirst: "Redis 不等副本收到键就答复。",
    copyGone: "WAIT 确认过副本，但现在没有副本还有它。",
    asks: (who) => `${who} 请求锁。`,
    gets: (who) => `${who} 最先请求，拿到了键。`,
    overwrites: (who) => `按 ${who} 的时钟，键里的时间已过。`,
    unlocks: (who) => `${who} 解锁，等待者不会收到通知。`,
    deletesOther: (who, key) => `${who} 删除了 ${key}。`,
    expires: (key) => `${key}已到期。`,
  },
});

const RULES: readonly Rule<LockFacts>[] = [
  // Something has been damaged.
  damage.refusedWrite,
  damage.pastDamage,
  lostInTakeover,
  forgottenByPrimary,
  damage.wrongBelievers,
  // The servers are in trouble.
  noPrimary,
  setback(redisTrouble),
  uncopiedKey,
  // Something is happening, or has just happened.
  command,
  twoPrimaries,
  afterTakeover,
  // The state of things.
  withoutSentinel,
  lockState,
];

export const redisHeadline: HeadlineOf = (...given) =>
  firstOf(RULES, present(lockFactsOf(factsOf(...given)), "lock clients"));

/** A promoted server restarts as a replica, so no takeover explains why its holder has lost the lock. */
function forgottenByPrimary({ view, lab, language }: LockFacts, rest: () => Headline): Headline | null {
  const primary = primaryOf(view);
  const key = keyAfter(lostOn(view, primary));
  if (primaryFault(view) !== "demoted" || key === undefined || !hasForgotten(view, primary, key)) return null;
  const believers = lab.clients.filter(({ standing }) => standing === "stale-holder");
  if (believers.length !== 1 || believers[0]?.identity !== key.value) return null;
  return { ...rest(), detail: forgottenText(view, primary, key, language.lang), isRunOn: false };
}

function noPrimary({ view, language, summary: { verdict } }: LockFacts): Headline | null {
  const messages = MESSAGES[language.lang];
  const fault = primaryFault(view);
  if (fault === null) return null;
  const obstacle = failoverObstacle(view);
  const [replaced] = replacedPrimaries(view);
  const faultText = fault === "demoted" && replaced !== undefined ? messages.onlyReplica : messages.faults[fault];
  const event = obstacle === "alone" ? messages.onlyServer(fault === "paused") : faultText(primaryOf(view));
  const remark = verdict.is === "holder" ? messages.worksOn(clientName(verdict.id)) : "";
  // With no replica left, the sentinel may choose the replaced primary again, so the lack of one is not the news.
  if (obstacle === "noReplica" && replaced !== undefined)
    return { title: event + remark, detail: messages.stillReplaced(replaced), event };
  return { title: event + remark, detail: obstacle === null ? messages.awaited : messages.obstacles[obstacle], event };
}

/** A replica is up, but a fault keeps the holder's key from it. */
function uncopiedKey({ view, language, chain, summary: { verdict } }: LockFacts): Headline | null {
  const { uncopied, answersFirst, copyGone } = MESSAGES[language.lang];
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
  const forgetful = replicas.find((id) => hasForgotten(view, id, key));
  const uncopiedDetail = replicasAwaited(view) > 0 ? copyGone : answersFirst;
  const detail = forgetful === undefined ? uncopiedDetail : forgottenText(view, forgetful, key, language.lang);
  return { title: uncopied(clientName(verdict.id), primary), detail, isReason: chain !== null };
}

function command({ view, language, chain }: LockFacts, rest: () => Headline): Headline | null {
  const title =
    chain && (chain.kind === "expiry" || currentStep(chain)?.state === "now")
      ? commandTitle(view, chain, language.lang)
      : null;
  // During a beat, the lock's state is still that before the command.
  return title === null ? null : { title, detail: view.isInBeat ? "" : rest().detail, topic: "lock" };
}

function commandTitle(view: Mirror, { kind, legs }: Chain, lang: Lang): string | null {
  const messages = MESSAGES[lang];
  const write = writeOf(view, legs);
  const who = letterOf(legs[0]?.from);
  const key = keyText(whoseKey(view, write), lang);
  const { intent, name } = commandOf(legs) ?? {};
  if (legs[0]?.to !== primaryOf(view)) return null;
  if (view.lab?.clients.some((client) => client.id === legs[0]?.from && isWaitingForCopy(view, client))) return null;
  if (kind === "expiry") return messages.expires(key);
  if (intent === "release")
    return write && write.owner !== write.command?.client ? messages.deletesOther(who, key) : messages.unlocks(who);
  if (name === "GETSET") return messages.overwrites(who);
  if (!name?.endsWith("NX")) return null;
  if (write === undefined) return messages.asks(who);
  // A late copy keeps the steps going after the key is gone again.
  return view.isInBeat || keyOn(view, primaryOf(view))?.value === write.value ? messages.gets(who) : null;
}

function twoPrimaries({ view, language: { lang, list }, chain }: LockFacts): Headline | null {
  const primary = primaryOf(view);
  const running = serversAs(view, "primary").filter((id) => isRunning(view, id));
  const old = running.find((id) => id !== primary);
  if (old === undefined || chain?.kind === "failover") return null;
  return { title: MESSAGES[lang].twoPrimaries(list(running)), detail: MESSAGES[lang].replaced(old, primary) };
}

function withoutSentinel({ view, language }: LockFacts, rest: () => Headline): Headline | null {
  const obstacle = lastTakeover(view) && failoverObstacle(view);
  // After a failover there is usually no replica left, which is no news.
  const isCutOff = obstacle === "noReplica" && serversAs(view, "replica").some((id) => isRunning(view, id));
  if (obstacle !== "noSentinel" && !isCutOff) return null;
  return { ...rest(), detail: MESSAGES[language.lang].obstacles[obstacle], isRunOn: false };
}
