/** The labels of lanes and their bands. */
import { defineMessages } from "../../../i18n/messages.ts";

const EN = {
  file: "file",
  count: "count",
  writes: "writes",
  network: "network",
  leader: (id: string, term: number) => `${id} leads term ${term}`,
  primary: (id: string) => `${id} is primary`,
  candidate: (id: string) => `${id} asks for votes`,
  waitsFor: (who: string) => `waits for ${who}`,
  holder: {
    lock: (who: string) => `${who} has it`,
    lead: (who: string) => `${who} is in charge`,
    listing: (who: string) => `${who} is listed`,
    version: (): string => "up to date",
  },
  staleHolder: (who: string) => `${who}: stale holder`,
  outdated: "out of date",
  sees: (what: string) => `sees ${what}`,
  lease: "lease",
  states: {
    "stale-leader": "lost quorum",
    paused: "paused",
    down: "crashed",
    isolated: "isolated",
    partitioned: "partitioned",
    cut: "link cut",
    "other-lock": "holds another lock",
    waiting: "waits",
    working: "works",
    listed: "still the holder",
  },
  reads: (who: string, value: number) => `${who} reads ${value}`,
  writesValue: (who: string, value: number) => `${who} writes ${value}`,
  fates: {
    accepted: (who: string) => `${who}’s update`,
    stale: (who: string) => `${who}: stale write`,
    refused: (who: string) => `${who} refused`,
  },
  endings: {
    released: "released",
    expired: "expired",
    revoked: "revoked",
    deleted: "deleted",
    overwritten: "overwritten",
    forgotten: "lost by the servers",
  },
  /** The events of real clients that are marked. */
  events: {
    "outside-reply-dropped": "reply lost",
    "outside-stuck": "no lease",
    "outside-write": "stale write",
  } as Readonly<Record<string, string>>,
};

const ZH: typeof EN = {
  file: "文件",
  count: "计数",
  writes: "写入",
  network: "网络",
  leader: (id, term) => `领导者 ${id}（任期 ${term}）`,
  primary: (id) => `主节点 ${id}`,
  candidate: (id) => `${id} 在拉票`,
  waitsFor: (who) => `等待 ${who}`,
  holder: {
    lock: (who) => `${who} 持有锁`,
    lead: (who) => `${who} 是主`,
    listing: (who) => `${who} 在列表中`,
    version: () => "读到的仍是最新",
  },
  staleHolder: (who) => `${who}：过期的持有者`,
  outdated: "读到的已过时",
  sees: (what) => `看到 ${what}`,
  lease: "租约",
  states: {
    "stale-leader": "已失去多数派",
    paused: "停顿",
    down: "宕机",
    isolated: "被隔离",
    partitioned: "被分区",
    cut: "链路断开",
    "other-lock": "持有另一把锁",
    waiting: "等待",
    working: "工作中",
    listed: "仍记在它名下",
  },
  reads: (who, value) => `${who} 读到 ${value}`,
  writesValue: (who, value) => `${who} 写入 ${value}`,
  fates: {
    accepted: (who) => `${who} 的更新`,
    stale: (who) => `${who}：过期写入`,
    refused: (who) => `${who} 被拒绝`,
  },
  endings: {
    released: "已释放",
    expired: "已过期",
    revoked: "被撤销",
    deleted: "被删除",
    overwritten: "被覆盖",
    forgotten: "服务器已丢失",
  },
  events: { "outside-reply-dropped": "响应丢失", "outside-stuck": "无租约", "outside-write": "过期写入" },
};

export const LANE_MESSAGES = defineMessages({ en: EN, zh: ZH });
export type LaneMessages = typeof EN;
