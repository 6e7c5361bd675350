/** The words for the steps of the programs on ZooKeeper, and for the reasons why they give up. */
import { isDown, type LabClientView } from "../../../../../engine/index.ts";
import { declarationOf } from "../../../../../engine/api/lock-labs.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { lapseOf } from "../../../stage/waits/setbacks.ts";
import type { Trouble } from "../../model/card-models.ts";
import { type ProgramWords, REQUEST_MESSAGES } from "../../model/next-request.ts";
import { setbackTrouble } from "../../model/setback.ts";
import { zooKeeperOf } from "./entries.ts";

const MESSAGES = defineMessages({
  en: {
    requests: {
      root: "create /locks",
      create: "create my znode",
      find: "look for my znode",
      first: "check who is first",
      watch: "watch the znode ahead",
      own: "read my znode",
      session: "check my session",
      unlock: "delete my znode",
      close: "close my session",
    },
    disconnected: ["it had lost its connection", "Was disconnected", "Was cut off", "Dropped"],
    expired: ["its session had expired", "Session expired", "Expired"],
  },
  zh: {
    requests: {
      root: "创建 /locks",
      create: "创建我的 znode",
      find: "查找我的 znode",
      first: "查看谁排第一",
      watch: "监听前一个 znode",
      own: "读取我的 znode",
      session: "确认我的会话",
      unlock: "删除我的 znode",
      close: "关闭我的会话",
    },
    disconnected: ["它的连接断开了", "连接曾断开", "曾断开"],
    expired: ["它的会话已到期", "会话已到期", "已到期"],
  },
});

type Phrases = Readonly<Record<string, keyof typeof MESSAGES.en.requests | keyof typeof REQUEST_MESSAGES.en>>;

const REQUESTS: Phrases = {
  root: "root",
  create: "create",
  find: "find",
  children: "first",
  look: "watch",
  czxid: "own",
  whose: "own",
  own: "session",
  clear: "unlock",
  delete: "unlock",
  close: "close",
};

/** The steps in between, each with what it leads to. */
const LOCAL: Phrases = {
  begin: "root",
  listen: "watch",
  await: "wait",
  unlisten: "first",
  "give-up": "giveUp",
  expired: "giveUp",
};

/** Labels that lead somewhere else in some programs. */
const EXCEPTIONS: Readonly<Record<string, Phrases>> = {
  "zookeeper-published": { listen: "wait", unlisten: "work" },
  "zookeeper-herd": { listen: "first" },
};

export const ZOOKEEPER_PROGRAMS: ProgramWords = {
  local: Object.keys(LOCAL),
  requestAt(step, { program }, _lab, lang) {
    const phrase = declarationOf(program) && { ...REQUESTS, ...LOCAL, ...EXCEPTIONS[program] }[step ?? "begin"];
    return phrase && { ...REQUEST_MESSAGES[lang], ...MESSAGES[lang].requests }[phrase];
  },
};

/** Whether the client stopped using the lock, in its present attempt, at the instant at which it lost its connection. */
export function stoppedAtDisconnect(view: Mirror, { id, askedAt = 0, liveness }: LabClientView): boolean {
  const endedAt = view.lab?.believed.findLast(({ client, from }) => client === id && from >= askedAt)?.to ?? null;
  return endedAt !== null && endedAt === zooKeeperOf(view).libraries.get(id)?.disconnectedAt && !isDown(liveness);
}

export function zooKeeperTrouble(view: Mirror, client: LabClientView, lang: Lang): Trouble {
  const { disconnected, expired } = MESSAGES[lang];
  const { expiredAt = -1 } = zooKeeperOf(view).libraries.get(client.id) ?? {};
  return (
    lapseOf(view, client, lang) ??
    setbackTrouble(view, client, lang, ({ wasWorking }) => {
      if (wasWorking && stoppedAtDisconnect(view, client)) return disconnected;
      return expiredAt >= (client.askedAt ?? 0) ? expired : undefined;
    })
  );
}
