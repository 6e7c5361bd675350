/** The words for the steps of the programs on Redis, and for the reasons why they give up. */
import type { LabClientView } from "../../../../../engine/index.ts";
import { declarationOf } from "../../../../../engine/lock-labs.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { isObserver } from "../../lock/card-model.ts";
import type { Trouble } from "../card-models.ts";
import { type ProgramWords, REQUEST_MESSAGES } from "../next-request.ts";
import { setbackTrouble } from "../setback.ts";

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
  const { expired, gone, tooLong } = MESSAGES[lang];
  return setbackTrouble(view, client, lang, (ending) =>
    client.setback?.wasWorking ? (ending === "expired" ? expired : gone) : tooLong,
  );
}
