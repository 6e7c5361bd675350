/** The phrases that describe one run of a search. A clause has no capital letter and no full stop. */
import type { LabFaultKind } from "../../../engine/lab-stories.ts";
import { defineMessages } from "../../i18n/messages.ts";
import { capitalized } from "./lab-terms.ts";

export interface FaultParts {
  /** The client whose position triggers the fault. */
  readonly who: string;
  /** A result of `at`, `during` or `atStep`. */
  readonly where: string;
  /** Empty for a fault without a duration. */
  readonly duration: string;
  readonly system: string;
  /** The servers that the fault hits. Empty if it hits the client. */
  readonly servers: string;
  readonly role: string;
  readonly isBackward: boolean;
}

const EN = {
  sentence: (clauses: readonly string[]): string => {
    const text = clauses.length < 2 ? clauses.join("") : `${clauses.slice(0, -1).join(", ")}, and ${clauses.at(-1)}`;
    return `${capitalized(text)}.`;
  },
  at: (line: number) => `at line ${line}`,
  during: (line: number) => `partway through line ${line}`,
  atStep: (step: string) => `at its “${step}” step`,
  roles: { leader: "the leader", primary: "the primary", server: "server" },
  faults: {
    pause: ({ who, duration, where }) => `client ${who} pauses for ${duration} ${where}`,
    crash: ({ who, where }) => `client ${who} crashes ${where}`,
    partition: ({ who, system, servers, role, duration, where }) =>
      servers === ""
        ? `client ${who} is cut off from ${system} for ${duration} ${where}`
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
    connection: "a connection event",
    "watch-over": "the end of its watch",
    "timed-out": "a timeout",
    changed: "an update of another key",
  } as Readonly<Record<string, string>>,
  writesBetween: (holder: string, stale: string, value: number, expected: number) =>
    `${stale} writes between ${holder}’s read and its write, so ${holder} writes ${value} although the counter should be ${expected}`,
  writesLate: (stale: string, other: string, value: number, expected: number) =>
    `${other} increments the counter, and ${stale} then writes ${value} although it should be ${expected}`,
  undercount: "an increment is lost, so the counter is too low",
  overcount: "an increment is applied twice, so the counter is too high",
  withPool: (mode: string) => `the clients connect through a pool in ${mode} mode`,
  withNeighbour: "a client holds another lock whose name begins with this one’s",
  idleTimeout: (who: string) => `The server’s idle timeout ends ${who}’s session, and with it the lock.`,
  withoutFault: "no fault is injected",
  stillWaits: (who: string, time: string) => `${who} is still waiting for the lock at ${time}`,
  unfinished: (who: string, time: string) => `${who} has still not finished at ${time}`,
  unlisted: (who: string) => `${who} keeps running, but stays missing from the registry`,
  threw: (who: string) => `${who}’s program ends with an exception`,
  starts: "the run starts",
  setup: (clients: number, system: string) =>
    `${clients === 1 ? "One client runs" : `${clients} clients run`} against ${system}.`,
  passed: "this run does not violate the property",
  marks: {
    "lost-reply": () => "reply lost",
    "delayed-request": (duration) => `request delayed by ${duration}`,
    "clock-jump": (duration) => `clock jumps by ${duration}`,
  } as Readonly<Partial<Record<LabFaultKind, (duration: string) => string>>>,
};

const ZH: typeof EN = {
  sentence: (clauses) => `${clauses.join("，")}。`,
  at: (line) => `执行到第 ${line} 行时`,
  during: (line) => `执行第 ${line} 行期间`,
  atStep: (step) => `执行到“${step}”步骤时`,
  roles: { leader: "领导者", primary: "主节点", server: "服务器" },
  faults: {
    pause: ({ who, duration, where }) => `客户端 ${who} ${where}停顿 ${duration}`,
    crash: ({ who, where }) => `客户端 ${who} ${where}宕机`,
    partition: ({ who, system, servers, role, duration, where }) =>
      servers === ""
        ? `客户端 ${who} ${where}与 ${system} 断开 ${duration}`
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
    connection: "连接事件",
    "watch-over": "监听的结束",
    "timed-out": "超时",
    changed: "另一个键的更新",
  },
  writesBetween: (holder, stale, value, expected) =>
    `${stale} 在 ${holder} 读取之后、写入之前写入，于是 ${holder} 写入 ${value}，而计数器本应是 ${expected}`,
  writesLate: (stale, other, value, expected) =>
    `${other} 自增之后，${stale} 写入 ${value}，而计数器本应是 ${expected}`,
  undercount: "一次自增丢失了，计数器的值偏小",
  overcount: "一次自增生效了两次，计数器的值偏大",
  withPool: (mode) => `客户端通过 ${mode} 模式的连接池连接`,
  withNeighbour: "另一个客户端持有名字以这把锁开头的另一把锁",
  idleTimeout: (who) => `服务器的空闲超时结束了 ${who} 的会话，锁也随之释放。`,
  withoutFault: "没有注入故障",
  stillWaits: (who, time) => `到 ${time} 时，${who} 仍在等待锁`,
  unfinished: (who, time) => `到 ${time} 时，${who} 仍未完成`,
  unlisted: (who) => `${who} 仍在运行，却一直不在注册表中`,
  threw: (who) => `${who} 的程序因异常而结束`,
  starts: "运行开始",
  setup: (clients, system) => `${clients} 个客户端使用 ${system}。`,
  passed: "这次运行没有违反这个性质",
  marks: {
    "lost-reply": () => "响应丢失",
    "delayed-request": (duration) => `请求延迟 ${duration}`,
    "clock-jump": (duration) => `时钟跳变 ${duration}`,
  },
};

export const RUN_MESSAGES = defineMessages({ en: EN, zh: ZH });
