/** The strings of the sandbox's “What happened” panel, which narrates the user's own run. */
import { defineMessages } from "../../../../i18n/messages.ts";

const EN = {
  panel: {
    fewer: "Fewer scenes",
    more: "More scenes",
    empty: "Events appear here as numbered scenes.",
    thisRun: "This run",
    related: "Related stories",
    lastRequest: "Your last request",
    slowMotion: "Watch it in slow motion",
  },
  next: {
    heading: "Try next",
    otherLock: "Try another lock",
    write: "Write a value",
    put: "Put a key",
    heal: "Heal the partition",
    bringBack: (name: string) => `Bring ${name} back`,
    pauseHolder: (name: string) => `Pause ${name}, the holder`,
    isolateLeader: "Isolate the leader",
  },
  why: {
    cause: "What caused this?",
    who: (name: string) => `Why ${name}?`,
    without: "What if it had not happened?",
  },
  whatIf: {
    crashed: (name) => `What if ${name} had not crashed?`,
    paused: (name) => `What if ${name} had not paused?`,
    "cut-off": (name) => `What if ${name} had stayed connected?`,
    "site-lost": (name) => `What if ${name} had not been lost?`,
    partitioned: () => "What if there were no partition?",
  } as Readonly<Record<string, (name: string) => string>>,
};

const ZH: typeof EN = {
  panel: {
    fewer: "收起",
    more: "展开更多",
    empty: "发生的事件会按步骤列在这里。",
    thisRun: "这次运行",
    related: "相似的场景",
    lastRequest: "你最近的请求",
    slowMotion: "慢放一遍",
  },
  next: {
    heading: "接下来试试",
    otherLock: "换一种锁试试",
    write: "写入一个值",
    put: "写入一个键",
    heal: "恢复网络分区",
    bringBack: (name) => `让 ${name} 恢复`,
    pauseHolder: (name) => `让持有者 ${name} 停顿`,
    isolateLeader: "隔离领导者",
  },
  why: {
    cause: "这是怎么来的？",
    who: (name) => `为什么是 ${name}？`,
    without: "如果没发生这件事呢？",
  },
  whatIf: {
    crashed: (name) => `如果 ${name} 没宕机呢？`,
    paused: (name) => `如果 ${name} 没停顿呢？`,
    "cut-off": (name) => `如果 ${name} 没被隔离呢？`,
    "site-lost": (name) => `如果 ${name} 没断电呢？`,
    partitioned: () => "如果没有分区呢？",
  },
};

export type SceneMessages = typeof EN;

export const MESSAGES = defineMessages({ en: EN, zh: ZH });
