import { defineMessages } from "../../i18n/messages.ts";
import { useMessages } from "../../i18n/store.ts";

const EN = {
  /** A button's name must contain its visible text, or voice control cannot find it. */
  poster: (text: string, title: string) => `${text}: ${title}`,
  lasts: (seconds: number) => `Play, ${seconds} s`,
  before: "Previous scene",
  open: "Open in Lockstep",
  address: "The full page is at this URL:",
  noStory: (given: string, nearest: string) =>
    `${given} names no story, so the first one is shown. Did you mean ${nearest}?`,
  invalidOption: (given: string, allowed: string) => `${given} is not valid here. Allowed: ${allowed}`,
  workers:
    "Web Workers are blocked here, so the simulation runs more slowly. To allow them, add worker-src blob: to the Content-Security-Policy of embed.html.",
  stopped: {
    end: "The end.",
    chapter: "Next chapter:",
    until: "This excerpt ends here.",
    turn: "Your turn.",
    crowded: "Paused: three other embeds on this page are running.",
  } as Readonly<Record<string, string>>,
  authorsTitle: "Title not written by Lockstep",
  authorsCaption: "Caption not written by Lockstep",
  console: "Commands and their output",
  loading: "Loading the story…",
  notLoaded: "This story could not be loaded.",
  inFile: (name: string, problem: string) => `${name}: ${problem}`,
  httpError: (url: string, status: number) =>
    `The story file ${url} could not be loaded (HTTP ${status}). Check src, which is relative to the page.`,
  isHtml: (url: string) =>
    `The server sent an HTML page instead of the story file ${url}. Check src, which is relative to the page.`,
  notFetched: (url: string) =>
    `The story file ${url} could not be fetched. Check the connection and the page’s connect-src policy. A file on another origin needs CORS headers.`,
  fromDisk: (url: string) =>
    `A page that is opened from disk cannot read ${url}. Serve the page over HTTP, or embed the story’s link with the s attribute.`,
  noHost:
    "A plain iframe cannot load src, unless its kit was made with that file. Use <lockstep-story src>, or embed the story’s link with s.",
  broken: "Invariant violated:",
  changed: "You changed this run.",
  cluster: (system: string, members: number, seed: number) =>
    `${system}, ${members} ${members === 1 ? "server" : "servers"}, seed ${seed}`,
};

const ZH: typeof EN = {
  poster: (text, title) => `${text}：${title}`,
  lasts: (seconds) => `播放，${seconds} 秒`,
  before: "上一步",
  open: "在 Lockstep 中打开",
  address: "完整页面的地址：",
  noStory: (given, nearest) => `没有 ${given} 这个场景，现在显示的是第一个。你要找的是 ${nearest} 吗？`,
  invalidOption: (given, allowed) => `${given} 无效。可用的有：${allowed}`,
  workers: "这里禁用了 Worker，运行会慢一些。在 embed.html 的安全策略中加上 worker-src blob: 即可。",
  stopped: {
    end: "播放结束。",
    chapter: "下一章：",
    until: "片段到此结束。",
    turn: "等你动手。",
    crowded: "已暂停：本页另有三个正在运行。",
  },
  authorsTitle: "标题并非 Lockstep 撰写",
  authorsCaption: "字幕并非 Lockstep 撰写",
  console: "命令及其输出",
  loading: "正在加载场景…",
  notLoaded: "无法加载这个场景。",
  inFile: (name, problem) => `${name}：${problem}`,
  httpError: (url, status) => `无法加载场景文件 ${url}（HTTP ${status}）。请检查 src，它是相对于页面的路径。`,
  isHtml: (url) => `服务器返回的是 HTML 页面，而不是场景文件 ${url}。请检查 src，它是相对于页面的路径。`,
  notFetched: (url) => `无法获取场景文件 ${url}。请检查网络和页面的 connect-src 策略；跨域的文件需要 CORS 响应头。`,
  fromDisk: (url) => `从磁盘打开的页面无法读取 ${url}。请通过 HTTP 提供页面，或改用 s 属性嵌入场景的链接。`,
  noHost: "普通的 iframe 只能加载生成套件时包含的 src。请使用 <lockstep-story src>，或改用 s 嵌入场景的链接。",
  broken: "不变式被违反：",
  changed: "你改动过这次运行。",
  cluster: (system, members, seed) => `${system}，${members} 台服务器，种子 ${seed}`,
};

export const MESSAGES = defineMessages({ en: EN, zh: ZH });

export const useEmbedStrings = (): typeof EN => useMessages(MESSAGES);
