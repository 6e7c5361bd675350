/** The words for the steps of the programs on Redis, and for the reasons why they give up. */
import type { LabClientView } from "../../../../../engine/index.ts";
import { declarationOf } from "../../../../../engine/api/lock-labs.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { isObserver } from "../../../stage/lock/card-model.ts";
import type { Trouble } from "../../model/card-models.ts";
import { quietSpan } from "../../model/chain.ts";
import { type ProgramWords, REQUEST_MESSAGES } from "../../model/next-request.ts";
import { setbackTrouble } from "../../model/setback.ts";
import { isWaitingForCopy, keyOn, replacedPrimaries, replicasAwaited, waitOf } from "./facts.ts";

const MESSAGES = defineMessages({
  en: {
    requests: {
      take: "set the key if it is free",
      read: "read the key",
      takeOver: "replace the old time",
      expire: "give the key a TTL",
      wait: "wait for the replicas",
      unlock: "unlock",
    },
    expired: ["its key had expired", "Key expired", "Expired"],
    gone: ["the server no longer had its key", "Key is gone", "Gone"],
    tooLong: ["its time limit ran out", "Out of time", "Too late"],
    unconfirmed: (count: number, awaited: number) => [
      `${count === 0 ? "no replica" : `only ${count} of ${awaited} replicas`} confirmed its key`,
      `WAIT: ${count} of ${awaited}`,
      "No copy",
    ],
    noResult: ["its WAIT got no result", "WAIT failed", "Failed"],
    blocked: ["Blocked in WAIT", "In WAIT"],
    onReplaced: (id: string) => [
      `No. Its key is on ${id}, a replaced primary`,
      `No. ${id} was replaced`,
      `No. ${id} is old`,
      "No",
    ],
  },
  zh: {
    requests: {
      take: "键不存在就写入",
      read: "读取键",
      takeOver: "替换旧的时间",
      expire: "给键设置 TTL",
      wait: "等待副本",
      unlock: "解锁",
    },
    expired: ["它的键已到期", "键已到期", "已到期"],
    gone: ["服务器上已没有它的键", "键已丢失", "已丢失"],
    tooLong: ["等待超过了时限", "超过时限", "已超时"],
    unconfirmed: (count, awaited) => [
      `${count === 0 ? "没有副本" : `需要 ${awaited} 个副本，却只有 ${count} 个`}确认它的键`,
      `WAIT：${count}/${awaited}`,
    ],
    noResult: ["它的 WAIT 没有得到结果", "WAIT 失败", "失败"],
    blocked: ["阻塞在 WAIT", "WAIT 中"],
    onReplaced: (id) => [`否，键在已被取代的主节点 ${id} 上`, `否，${id} 已被取代`, "否"],
  },
});

type Phrases = Readonly<Record<string, keyof typeof MESSAGES.en.requests>>;

const REQUESTS: Phrases = {
  acquire: "take",
  setnx: "take",
  get: "read",
  look: "read",
  getset: "takeOver",
  expire: "expire",
  wait: "wait",
  release: "unlock",
};

/** The steps in between, each with what it leads to. */
const LOCAL: Phrases = { begin: "take", stamp: "take", lost: "unlock" };
const BEFORE_PAUSE = ["get-nil", "tell"];

export const REDIS_PROGRAMS: ProgramWords = {
  local: [...Object.keys(LOCAL), ...BEFORE_PAUSE],
  requestAt(step, { program }, _lab, lang) {
    const { requests } = MESSAGES[lang];
    if (step === null) return isObserver(program) ? requests.read : declarationOf(program) && requests.take;
    const phrase = REQUESTS[step] ?? LOCAL[step];
    return BEFORE_PAUSE.includes(step) ? REQUEST_MESSAGES[lang].sleep : phrase && requests[phrase];
  },
};

export function redisTrouble(view: Mirror, client: LabClientView, lang: Lang): Trouble {
  const messages = MESSAGES[lang];
  const { id, standing, identity } = client;
  const wait = waitOf(view, id);
  const replaced = replacedPrimaries(view).find((server) => keyOn(view, server)?.value === identity);
  // A key that was copied in time has outlived the failover, whatever the old primary still keeps.
  const hasExpired = view.lab?.held.findLast((hold) => hold.identity === identity)?.ending === "expired";
  if (standing === "stale-holder" && replaced !== undefined && !hasExpired)
    return { denial: messages.onReplaced(replaced) };
  if (isWaitingForCopy(view, client)) {
    const isBlocked = wait !== undefined && view.at >= wait.sentAt + quietSpan(view);
    return { short: isBlocked ? messages.blocked : [] };
  }
  return setbackTrouble(view, client, lang, ({ at, wasWorking, ending }) => {
    if (wasWorking) return ending === "expired" ? messages.expired : messages.gone;
    if (wait === undefined) return messages.tooLong;
    const { at: answeredAt = Infinity, count = null } = wait.result ?? {};
    return answeredAt > at || count === null ? messages.noResult : messages.unconfirmed(count, replicasAwaited(view));
  });
}
