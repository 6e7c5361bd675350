import { defineMessages } from "../../i18n/messages.ts";
import { useMessages } from "../../i18n/store.ts";

const EN = {
  play: (title: string) => `Play: ${title}`,
  lasts: (seconds: number) => `Play, ${seconds} s`,
  before: "Previous scene",
  open: "Open in Lockstep",
  address: "The full page is at this URL:",
  invalidOption: (given: string, allowed: string) => `${given} is not valid here. Allowed: ${allowed}`,
  workers:
    "Web Workers are blocked here, so the simulation runs more slowly. To allow them, add worker-src blob: to the Content-Security-Policy of embed.html.",
  stopped: {
    end: "The end.",
    until: "This excerpt ends here.",
    turn: "Your turn.",
    crowded: "Paused: three other embeds on this page are running.",
  } as Readonly<Record<string, string>>,
  broken: "Invariant violated:",
  changed: "You changed this run.",
  cluster: (system: string, members: number, seed: number) =>
    `${system}, ${members} ${members === 1 ? "server" : "servers"}, seed ${seed}`,
};

const ZH: typeof EN = {
  play: (title) => `播放：${title}`,
  lasts: (seconds) => `播放，${seconds} 秒`,
  before: "上一步",
  open: "在 Lockstep 中打开",
  address: "完整页面的地址：",
  invalidOption: (given, allowed) => `${given} 无效。可用的有：${allowed}`,
  workers: "这里禁用了 Worker，运行会慢一些。在 embed.html 的安全策略中加上 worker-src blob: 即可。",
  stopped: {
    end: "播放结束。",
    until: "片段到此结束。",
    turn: "等你动手。",
    crowded: "已暂停：本页另有三个正在运行。",
  },
  broken: "不变式被违反：",
  changed: "你改动过这次运行。",
  cluster: (system, members, seed) => `${system}，${members} 台服务器，种子 ${seed}`,
};

export const MESSAGES = defineMessages({ en: EN, zh: ZH });

export const useEmbedStrings = (): typeof EN => useMessages(MESSAGES);
