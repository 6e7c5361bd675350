/** The words of the record card, and of the clients' requests and timers. A system's own field names stay in English. */
import type { LockRecord, RecordFields } from "../../../../../engine/api/replay.ts";
import { defineMessages } from "../../../../i18n/messages.ts";

type Labels = Readonly<Partial<Record<keyof RecordFields, string>>>;

const LEASE_LABELS: Labels = {
  holder: "holderIdentity",
  resourceVersion: "resourceVersion",
  duration: "leaseDurationSeconds",
  transitions: "leaseTransitions",
};
const ROW_LABELS: Labels = { holder: "owner", ttl: "until", token: "token" };

const EN = {
  titles: {
    lease: (name: string) => `Lease “${name}”, in etcd`,
    hash: (name: string) => `hash “${name}”`,
    tableRow: (name: string) => `row “${name}” in table locks`,
    rowLock: (name: string) => `lock on row “${name}”`,
    advisoryLock: (name: string) => `advisory lock “${name}”`,
  } satisfies Record<LockRecord["kind"], unknown>,
  labels: {
    lease: LEASE_LABELS,
    hash: { holder: "field", holdCount: "hold count", ttl: "TTL", token: "token (own key)" } as Labels,
    tableRow: ROW_LABELS,
    rowLock: { timeout: "idle timeout", token: "token" } as Labels,
    advisoryLock: { timeout: "idle timeout" } as Labels,
  },
  /** A column is narrower than a row. */
  columns: { holdCount: "holds", token: "token" } as Labels,
  /** Redisson's token is no field of the hash, and its column has no room to say so. */
  withTokenKey: (title: string) => `${title} + token key`,
  onServer: (title: string, server: string) => `${title}, on ${server}`,
  serverDown: (title: string, server: string) => `${title}: ${server} is down`,
  missing: (title: string) => `${title}: none`,
  andMore: (title: string, count: number) => `${title} (+${count})`,
  server: "server",
  down: "is down",
  noKey: "does not have it",
  /** A server hides a row whose commit still waits for a replica. */
  noRow: "shows no such row",
  none: "none",
  thread: (client: string) => `${client}’s thread`,
  earlier: (client: string) => `an earlier ${client}`,
  seconds: (count: number) => `${count} s`,
  inSeconds: (count: number) => `in ${count} s`,
  past: "expired",
  noLock: "no lock",
  ended: (session: string) => `${session} has ended`,

  requests: (client: string) => `${client}’s latest requests`,
  noAnswer: "no answer",
  noAnswerYet: "no answer yet",
  results: {
    locked: "locked",
    renewed: "renewed",
    released: "released",
    stillHeld: "still held",
    notOwner: "not the owner",
    written: "written",
    refused: "refused",
    idFound: "id found",
    idMissing: "no id",
  },
  rows: (count: number) => (count === 1 ? "1 row" : `${count} rows`),
  replicas: (count: number) => (count === 1 ? "1 replica" : `${count} replicas`),
  token: (token: number) => `token ${token}`,
  busy: (seconds: number | null) => (seconds === null ? "busy" : `busy, ${seconds} s left`),
  stored: (version: string) => `stored as ${version}`,
  read: (value: string, version: string) => `value ${value}, version ${version}`,

  unchanged: (seconds: number, needed: number) =>
    seconds > needed ? `no change for ${seconds} s (over ${needed})` : `no change for ${seconds} of ${needed} s`,
  renewal: (seconds: number) => `renews in ${seconds} s`,
  tookOver: (seconds: number) => `counted ${seconds} s, took over`,
  renewing: (seconds: number, limit: number) =>
    seconds === 0 ? "renewing" : `trying to renew: ${seconds} of ${limit} s`,
  gaveUp: (limit: number) => `gave up: no renewal in ${limit} s`,
  overdue: (seconds: number) => `renewal ${seconds} s overdue`,
  watchdog: (seconds: number) => `watchdog renews in ${seconds} s`,
  watchdogDue: "watchdog is renewing",
  watchdogOverdue: (seconds: number) => `watchdog ${seconds} s overdue`,
  noWatchdog: "no watchdog",
  watchdogStopped: "watchdog has stopped",
  retry: (seconds: number) => `asleep for up to ${seconds} s`,
  clockRate: (rate: number) => `its clock runs at ${rate}×`,
};

const ZH: typeof EN = {
  titles: {
    lease: (name) => `etcd 里的 Lease“${name}”`,
    hash: (name) => `哈希“${name}”`,
    tableRow: (name) => `locks 表的“${name}”行`,
    rowLock: (name) => `“${name}”行的行锁`,
    advisoryLock: (name) => `咨询锁“${name}”`,
  },
  labels: {
    lease: LEASE_LABELS,
    hash: { holder: "字段", holdCount: "重入次数", ttl: "TTL", token: "token（另一个键）" },
    tableRow: ROW_LABELS,
    rowLock: { timeout: "空闲超时", token: "token" },
    advisoryLock: { timeout: "空闲超时" },
  },
  columns: { holdCount: "重入", token: "token" },
  withTokenKey: (title) => `${title}和 token 键`,
  onServer: (title, server) => `${server} 上：${title}`,
  serverDown: (title, server) => `${title}：${server} 已宕机`,
  missing: (title) => `${title}：不存在`,
  andMore: (title, count) => `${title}（另有 ${count} 个）`,
  server: "服务器",
  down: "已宕机",
  noKey: "没有这个键",
  noRow: "查不到这一行",
  none: "无",
  thread: (client) => `${client} 的线程`,
  earlier: (client) => `先前的 ${client}`,
  seconds: (count) => `${count} 秒`,
  inSeconds: (count) => `${count} 秒后`,
  past: "已过期",
  noLock: "未持锁",
  ended: (session) => `${session} 已结束`,

  requests: (client) => `${client} 最近的请求`,
  noAnswer: "没有答复",
  noAnswerYet: "尚无答复",
  results: {
    locked: "已加锁",
    renewed: "已续约",
    released: "已释放",
    stillHeld: "仍持有",
    notOwner: "不是持有者",
    written: "已写入",
    refused: "被拒绝",
    idFound: "查到 id",
    idMissing: "没有 id",
  },
  rows: (count) => `${count} 行`,
  replicas: (count) => `${count} 个副本`,
  token: (token) => `token ${token}`,
  busy: (seconds) => (seconds === null ? "被占用" : `被占用，还剩 ${seconds} 秒`),
  stored: (version) => `已存为 ${version}`,
  read: (value, version) => `值 ${value}，版本 ${version}`,

  unchanged: (seconds, needed) => `${seconds} 秒没见变化（需 ${needed} 秒）`,
  renewal: (seconds) => `${seconds} 秒后续约`,
  tookOver: (seconds) => `数到 ${seconds} 秒后接手`,
  renewing: (seconds, limit) => (seconds === 0 ? "正在续约" : `尝试续约：${seconds}／${limit} 秒`),
  gaveUp: (limit) => `${limit} 秒没续上，已放弃`,
  overdue: (seconds) => `续约已迟了 ${seconds} 秒`,
  watchdog: (seconds) => `看门狗 ${seconds} 秒后续约`,
  watchdogDue: "看门狗正在续约",
  watchdogOverdue: (seconds) => `看门狗已迟了 ${seconds} 秒`,
  noWatchdog: "没有看门狗",
  watchdogStopped: "看门狗已停止",
  retry: (seconds) => `最多再等 ${seconds} 秒`,
  clockRate: (rate) => `时钟速度 ${rate} 倍`,
};

export type RecordStrings = typeof EN;

export const RECORD_MESSAGES = defineMessages({ en: EN, zh: ZH });
