/** The phrases that describe one run of a search. A clause has no capital letter and no full stop. */
import type { LabFaultKind, SetupName } from "../../../engine/api/fault-search.ts";
import type { Place } from "../../../engine/api/lock-labs.ts";
import { lineEn, lineZh } from "../../i18n/lines.ts";
import { defineMessages } from "../../i18n/messages.ts";
import { capitalized } from "./lab-terms.ts";

export interface FaultParts {
  /** The client whose position triggers the fault. */
  readonly who: string;
  /** A result of `at`, `during` or `atStep`. */
  readonly where: string;
  /** Empty for a fault that never ends, or has no duration. */
  readonly duration: string;
  readonly system: string;
  /** The servers that the fault hits. Empty if it hits the client. */
  readonly servers: string;
  readonly role: string;
  readonly isBackward: boolean;
}

const replicas = (servers: number): string => (servers === 2 ? "one replica" : `${servers - 1} replicas`);
const majority = (servers: number): number => Math.floor(servers / 2) + 1;

const EN = {
  sentence: (clauses: readonly string[]): string => {
    const text = clauses.length < 2 ? clauses.join("") : `${clauses.slice(0, -1).join(", ")}, and ${clauses.at(-1)}`;
    return `${capitalized(text)}.`;
  },
  at: (line: Place) => `at ${lineEn(line)}`,
  during: (line: Place) => `partway through ${lineEn(line)}`,
  atStep: (step: string) => `at its “${step}” step`,
  roles: { leader: "the leader", primary: "the primary", server: "server" },
  faults: {
    pause: ({ who, duration, where }) => `client ${who} pauses for ${duration || "ever"} ${where}`,
    crash: ({ who, where }) => `client ${who} crashes ${where}`,
    partition: ({ who, system, servers, role, duration, where }) =>
      servers === ""
        ? `client ${who} is cut off from ${system} for ${duration || "ever"} ${where}`
        : `${role} ${servers} is cut off from the other servers for ${duration} while client ${who} is ${where}`,
    "lost-reply": ({ who, where }) => `the reply to client ${who}’s request ${where} is lost`,
    "delayed-request": ({ who, where, duration }) => `client ${who}’s request ${where} is delayed by ${duration}`,
    "leader-crash": ({ role, servers, who, where }) => `${role} ${servers} crashes while client ${who} is ${where}`,
    "clock-jump": ({ who, servers, duration, isBackward, where }) => {
      const jumps = `jumps ${isBackward ? "back" : "forward"} by ${duration}`;
      return servers === ""
        ? `client ${who}’s clock ${jumps} ${where}`
        : `the clock of ${servers} ${jumps} while client ${who} is ${where}`;
    },
  } as Readonly<Record<LabFaultKind, (parts: FaultParts) => string>>,
  noFault: "no fault is needed with these settings",
  takesOver: (second: string, first: string) =>
    `${second} takes the lock while ${first} still believes that it holds it`,
  bothBelieve: (second: string, first: string) => `${second} believes that it holds the lock while ${first} does too`,
  mistakes: (second: string, signal: string, first: string) =>
    `${second} mistakes ${signal} for its turn, and acts as the holder at the same time as ${first}`,
  /** By `Overlap.why`. */
  signals: {
    "not-first": "another waiter’s exit",
    "other-lock": "the release of another lock",
    connection: "a connection event",
    "watch-over": "the end of its watch",
    "timed-out": "a timeout",
    changed: "an update of another key",
  } as Readonly<Record<string, string>>,
  writesBetween: (holder: string, stale: string, value: number, expected: number) =>
    `${stale} writes between ${holder}’s read and its write, so ${holder} writes ${value} although the counter should be ${expected}`,
  writesLate: (stale: string, other: string, value: number, expected: number) =>
    `${other} increments the counter, and ${stale} then writes ${value} although it should be ${expected}`,
  miscount: (who: string, value: number, before: number) =>
    `${who} writes ${value} over ${before}, although each write must add one`,
  undercount: "an increment is lost, so the counter is too low",
  overcount: "an increment is applied twice, so the counter is too high",
  withPool: (mode: string) => `the clients connect through a pool in ${mode} mode`,
  withNeighbour: (who: string, other: string, lock: string) =>
    `${who} uses the lock ${other}, whose name begins with ${lock}`,
  withServers: {
    replicas: (servers) => `this run has a primary and ${replicas(servers)}`,
    "lagging-replica": (servers) => `this run has a primary, and ${replicas(servers)} lagging behind it`,
    "absent-replica": (servers) => `this run has a primary, and ${replicas(servers)} down for a moment`,
    configured: () => "this run has other server settings",
    "bare-majority": (servers, who) => `${who} reaches only ${majority(servers)} of the ${servers} servers`,
  } as Readonly<Partial<Record<SetupName, (servers: number, holder: string) => string>>>,
  overruns: (who: string, work: string, ttl: string, renews: boolean) =>
    `${who} works for ${work}, but its lock ${renews ? `runs out after ${ttl}` : `has a TTL of ${ttl} and is not renewed`}`,
  throwsError: (who: string, error: string) => `${who}’s program ends with the exception “${error}”`,
  neighbour: {
    takes: (who: string, other: string) => `${who} takes the lock ${other}`,
    isListed: (lock: string, other: string) =>
      `The others list the prefix ${lock} without a “/” at its end, so the keys of ${other} look like part of their queue.`,
    releases: (who: string, other: string) => `${who} releases ${other}`,
  },
  removed: {
    deleted: (who: string) => `${who}’s lock is deleted while it is in use.`,
    overwritten: (who: string) => `Another client overwrites ${who}’s lock.`,
  },
  idleTimeout: (who: string) => `The server’s idle timeout ends ${who}’s session, and with it the lock.`,
  withoutFault: "no fault is injected",
  stillWaits: (who: string, time: string) => `${who} is still waiting for the lock at ${time}`,
  shutOut: (who: string, time: string) => `${who} is still refused the lock at ${time}`,
  unfinished: (who: string, time: string) => `${who} has still not finished at ${time}`,
  unlisted: (who: string) => `${who} keeps running, but stays missing from the registry`,
  threw: (who: string) => `${who}’s program ends with an exception`,
  starts: "the run starts",
  setup: (clients: number, system: string) =>
    `${clients === 1 ? "One client runs" : `${clients} clients run`} against ${system}.`,
  passed: "this run does not violate the property",
  marks: {
    "lost-reply": () => "reply lost",
    "clock-jump": (duration) => `clock jumps by ${duration}`,
  } as Readonly<Partial<Record<LabFaultKind, (duration: string) => string>>>,
};

const ZH: typeof EN = {
  sentence: (clauses) => `${clauses.join("，")}。`,
  at: (line) => `执行到${lineZh(line)}时`,
  during: (line) => `执行${lineZh(line)}期间`,
  atStep: (step) => `执行到“${step}”步骤时`,
  roles: { leader: "领导者", primary: "主节点", server: "服务器" },
  faults: {
    pause: ({ who, duration, where }) => `客户端 ${who} ${where}停顿${duration ? ` ${duration}` : "，再也没有恢复"}`,
    crash: ({ who, where }) => `客户端 ${who} ${where}宕机`,
    partition: ({ who, system, servers, role, duration, where }) =>
      servers === ""
        ? `客户端 ${who} ${where}与 ${system} 断开${duration ? ` ${duration}` : "，再也没有连上"}`
        : `客户端 ${who} ${where}，${role} ${servers} 与其他服务器断开 ${duration}`,
    "lost-reply": ({ who, where }) => `客户端 ${who} ${where}发出的请求丢失了响应`,
    "delayed-request": ({ who, where, duration }) => `客户端 ${who} ${where}发出的请求被延迟 ${duration}`,
    "leader-crash": ({ role, servers, who, where }) => `客户端 ${who} ${where}，${role} ${servers} 宕机`,
    "clock-jump": ({ who, servers, duration, isBackward, where }) =>
      `客户端 ${who} ${where}，${servers || who} 的时钟${isBackward ? "回拨" : "快进"} ${duration}`,
  },
  noFault: "在当前设置下，不需要注入任何故障",
  takesOver: (second, first) => `${second} 拿到锁时，${first} 仍以为自己持有锁`,
  bothBelieve: (second, first) => `${second} 和 ${first} 同时认为自己持有锁`,
  mistakes: (second, signal, first) => `${second} 把${signal}误当成轮到自己，与 ${first} 同时以持有者身份工作`,
  signals: {
    "not-first": "另一个等待者的退出",
    "other-lock": "另一把锁的释放",
    connection: "连接事件",
    "watch-over": "监听的结束",
    "timed-out": "超时",
    changed: "另一个键的更新",
  },
  writesBetween: (holder, stale, value, expected) =>
    `${stale} 在 ${holder} 读取之后、写入之前写入，于是 ${holder} 写入 ${value}，而计数器本应是 ${expected}`,
  writesLate: (stale, other, value, expected) =>
    `${other} 自增之后，${stale} 写入 ${value}，而计数器本应是 ${expected}`,
  miscount: (who, value, before) => `${who} 把 ${before} 写成了 ${value}，而每次写入都必须加一`,
  undercount: "一次自增丢失了，计数器的值偏小",
  overcount: "一次自增生效了两次，计数器的值偏大",
  withPool: (mode) => `客户端通过 ${mode} 模式的连接池连接`,
  withNeighbour: (who, other, lock) => `${who} 使用另一把锁 ${other}，它的名字以 ${lock} 开头`,
  withServers: {
    replicas: (servers) => `这次运行有一个主节点和 ${servers - 1} 个副本`,
    "lagging-replica": (servers) => `这次运行有一个主节点，它的 ${servers - 1} 个副本落后了`,
    "absent-replica": (servers) => `这次运行有一个主节点，它的 ${servers - 1} 个副本暂时宕机`,
    configured: () => "这次运行使用了其他服务器设置",
    "bare-majority": (servers, who) => `${servers} 台服务器中，${who} 只能连上 ${majority(servers)} 台`,
  },
  overruns: (who, work, ttl, renews) =>
    `${who} 要工作 ${work}，但它的锁${renews ? `在 ${ttl}后就到期了` : `的 TTL 是 ${ttl}，而且不续约`}`,
  throwsError: (who, error) => `${who} 的程序因异常“${error}”而结束`,
  neighbour: {
    takes: (who, other) => `${who} 拿到了锁 ${other}`,
    isListed: (lock, other) => `其他客户端列出的前缀 ${lock} 末尾少了“/”，于是 ${other} 的键看起来也在它们的队列里。`,
    releases: (who, other) => `${who} 释放了 ${other}`,
  },
  removed: {
    deleted: (who) => `${who} 的锁还在使用，就被删除了。`,
    overwritten: (who) => `另一个客户端覆盖了 ${who} 的锁。`,
  },
  idleTimeout: (who) => `服务器的空闲超时结束了 ${who} 的会话，锁也随之释放。`,
  withoutFault: "没有注入故障",
  stillWaits: (who, time) => `到 ${time} 时，${who} 仍在等待锁`,
  shutOut: (who, time) => `到 ${time} 时，${who} 仍然拿不到锁`,
  unfinished: (who, time) => `到 ${time} 时，${who} 仍未完成`,
  unlisted: (who) => `${who} 仍在运行，却一直不在注册表中`,
  threw: (who) => `${who} 的程序因异常而结束`,
  starts: "运行开始",
  setup: (clients, system) => `${clients} 个客户端使用 ${system}。`,
  passed: "这次运行没有违反这个性质",
  marks: {
    "lost-reply": () => "响应丢失",
    "clock-jump": (duration) => `时钟跳变 ${duration}`,
  },
};

export const RUN_MESSAGES = defineMessages({ en: EN, zh: ZH });
