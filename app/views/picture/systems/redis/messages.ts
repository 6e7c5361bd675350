import { RENEWAL } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import { letterOf } from "../../model/client-model.ts";
import type { Wordings } from "../../marks/text-fit.ts";
import type { WhoseKey } from "./facts.ts";

/** The words of Redis's lanes and of its key. */
export const REDIS_MESSAGES = defineMessages({
  en: {
    about: ["The primary copies each write, and waits for nobody.", "copied without waiting", ""],
    aboutWait: (count: number) => [
      `The primary copies each write. A client then waits for ${count === 1 ? "a replica" : `${count} replicas`} (WAIT).`,
      `copied, then WAIT ${count}`,
      `WAIT ${count}`,
    ],
    keyOf: (who: string, isOld: boolean) => `${who}’s ${isOld ? "old " : ""}key`,
    aboutAlone: ["There is one server, so nothing is copied.", "nothing is copied", ""],
    dashed: "not copied",
    dashedAfterLoss: "no copy now",
    writesOf: (id: string) => `${id}’s writes`,
    roles: { primary: "primary", replica: "replica", alone: "server", sentinel: "sentinel" },
    sentinel: (seconds: number) => [
      `It promotes a replica if the primary is silent for ${seconds} s. That short wait is our choice: Sentinel’s default is 30 s.`,
      `The sentinel waits ${seconds} s before a failover. That short wait is our choice.`,
      `Sentinel: ${seconds} s to a failover, by our choice.`,
      `Sentinel: its ${seconds} s is our choice.`,
      `Sentinel: our ${seconds} s wait`,
      "Sentinel",
    ],
    replaced: ["replaced", "old"],
    sentinelAway: ["Without the sentinel, no replica is promoted.", "Sentinel: no failover", "No sentinel"],
    wroteKey: ["wrote it last", "wrote it"],
    hasKey: ["has the key", "has it"],
    hadKey: ["had the key", "had it"],
    oldKey: ["old key", "old"],
    expiredKey: ["expired key", "expired"],
    noKey: ["no key", "–"],
    elsewhere: {
      earlier: ["Its last write is further back.", "further back"],
      later: ["Only its later writes are listed.", "later writes"],
    },
    renew: ["renew"],
    expired: ["expired", "expire"],
    cell: (what: string, servers: string, isOnly: boolean) => `${what}, ${isOnly ? "only " : ""}on ${servers}`,
    storeDown: (id: string) => [`${id} is down`, ""],
    beforeCrash: ["before the crash", "pre-crash", "–"],
    ttl: ["TTL"],
    noTtl: ["never expires", "no TTL"],
    until: (time: string) => `until ${time}`,
    clockOf: (who: string) => [`${who}’s clock`, "clock", "now"],
    clocks: (deadline: string, who: string, time: string) =>
      `Its deadline is ${deadline}. ${who}’s clock says ${time}.`,
    polls: (names: string, count: number) => `${names} ${count === 1 ? "asks" : "ask"} until the key is free.`,
    asksReplaced: (names: string, count: number, id: string) =>
      `${names} still ${count === 1 ? "asks" : "ask"} ${id}, the replaced primary.`,
    mustAsk: "A waiter has to ask again.",
    nobodyPolls: "Nobody is waiting for the key.",
  },
  zh: {
    about: ["主节点复制每一次写入，但不等任何人。", "复制但不等待", ""],
    aboutWait: (count) => [
      `主节点复制每一次写入，客户端再用 WAIT 等 ${count} 个副本。`,
      `复制后 WAIT ${count}`,
      `WAIT ${count}`,
    ],
    keyOf: (who, isOld) => `${who} 的${isOld ? "旧" : ""}键`,
    aboutAlone: ["只有一台服务器，所以没有复制。", "没有复制", ""],
    dashed: "未复制",
    dashedAfterLoss: "现无副本",
    writesOf: (id) => `${id} 的写入`,
    roles: { primary: "主节点", replica: "副本", alone: "服务器", sentinel: "哨兵" },
    sentinel: (seconds) => [
      `主节点沉默 ${seconds} 秒后，它就提升一个副本。这么短的等待是我们选的：Sentinel 默认等 30 秒。`,
      `哨兵只等 ${seconds} 秒就切换，这是本站的设定。`,
      `哨兵只等 ${seconds} 秒（本站设定）`,
      `哨兵：本站设为 ${seconds} 秒`,
      "哨兵",
    ],
    replaced: ["已被取代", "旧"],
    sentinelAway: ["哨兵不在，副本就不会被提升。", "哨兵不在"],
    wroteKey: ["最后写入"],
    hasKey: ["拥有键"],
    hadKey: ["曾有键"],
    oldKey: ["旧键"],
    expiredKey: ["键已到期", "已到期"],
    noKey: ["没有键", "–"],
    elsewhere: { earlier: ["它的最后一次写入在更前面。", "在更前面"], later: ["只列出它较晚的写入。", "在更后面"] },
    renew: ["续约"],
    expired: ["到期"],
    cell: (what, servers, isOnly) => `${what}，${isOnly ? "只" : ""}在 ${servers} 上`,
    storeDown: (id) => [`${id} 已宕机`, ""],
    beforeCrash: ["宕机前的状态", "宕机前"],
    ttl: ["TTL"],
    noTtl: ["永不到期", "无 TTL"],
    until: (time) => `到 ${time}`,
    clockOf: (who) => [`${who} 的时钟`, "时钟"],
    clocks: (deadline, who, time) => `截止时间是 ${deadline}，${who} 的时钟是 ${time}。`,
    polls: (names) => `${names} 会一直请求，直到键空出来。`,
    asksReplaced: (names, _count, id) => `${names} 仍在请求已被取代的主节点 ${id}。`,
    mustAsk: "等待者必须再次请求。",
    nobodyPolls: "没有人在等这个键。",
  },
});

/** @param command its name, or undefined for an expiry */
export function verbOf(command: string | undefined, lang: Lang): Wordings {
  const { expired, renew } = REDIS_MESSAGES[lang];
  if (command === undefined) return expired;
  return command === RENEWAL ? renew : [command, ...(SHORT_NAMES[command] ?? [])];
}

/** A phone's cell has room for about five letters. */
const SHORT_NAMES: Readonly<Record<string, Wordings>> = { PEXPIRE: ["PEXP."], EXPIRE: ["EXP."], GETSET: ["swap"] };

export const keyText = ({ owner, isOld }: WhoseKey, lang: Lang): string =>
  REDIS_MESSAGES[lang].keyOf(letterOf(owner), isOld);
