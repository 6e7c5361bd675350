import { RENEWAL } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import type { Wordings } from "../picture/text-fit.ts";

/** The words of Redis's lanes and of its key. */
export const REDIS_MESSAGES = defineMessages({
  en: {
    about: ["The primary copies each write, and waits for nobody.", "copied without waiting", ""],
    aboutAlone: ["There is one server, so nothing is copied.", "nothing is copied", ""],
    dashed: "not copied",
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
    noKey: ["no key", "–"],
    elsewhere: {
      earlier: ["Its last write is further back.", "further back"],
      later: ["Only its later writes are listed.", "later writes"],
    },
    renew: ["renew"],
    expired: ["expired", "expire"],
    cell: (what: string, servers: string, isOnly: boolean) => `${what}, ${isOnly ? "only " : ""}on ${servers}`,
    storeDown: (id: string) => [`${id} is down`, ""],
    ttl: ["TTL"],
    noTtl: ["never expires", "no TTL"],
    until: (time: string) => `until ${time}`,
    clockOf: (who: string) => [`${who}’s clock`, "clock", "now"],
    clocks: (deadline: string, who: string, time: string) =>
      `Its deadline is ${deadline}. ${who}’s clock says ${time}.`,
    polls: (names: string, count: number) => `${names} ${count === 1 ? "asks" : "ask"} until the key is free.`,
    mustAsk: "A waiter has to ask again.",
    nobodyPolls: "Nobody is waiting for the key.",
  },
  zh: {
    about: ["主节点复制每一次写入，但不等任何人。", "复制但不等待", ""],
    aboutAlone: ["只有一台服务器，所以没有复制。", "没有复制", ""],
    dashed: "未复制",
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
    noKey: ["没有键", "–"],
    elsewhere: { earlier: ["它的最后一次写入在更前面。", "在更前面"], later: ["只列出它较晚的写入。", "在更后面"] },
    renew: ["续约"],
    expired: ["到期"],
    cell: (what, servers, isOnly) => `${what}，${isOnly ? "只" : ""}在 ${servers} 上`,
    storeDown: (id) => [`${id} 已宕机`, ""],
    ttl: ["TTL"],
    noTtl: ["永不到期", "无 TTL"],
    until: (time) => `到 ${time}`,
    clockOf: (who) => [`${who} 的时钟`, "时钟"],
    clocks: (deadline, who, time) => `截止时间是 ${deadline}，${who} 的时钟是 ${time}。`,
    polls: (names) => `${names} 会一直请求，直到键空出来。`,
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
