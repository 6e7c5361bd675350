import type { CardRow, FailureKind, LabFaultKind } from "../../../../engine/lab-stories.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import type { Hint } from "./finding.ts";
import type { StartingId } from "./start.ts";

interface FaultParts {
  readonly who: string;
  readonly duration: string;
  /** The role of the server that the fault hits. Empty if it hits the client. */
  readonly server: string;
}

type ByFault = Readonly<Record<LabFaultKind, (parts: FaultParts) => string>>;

const EN = {
  title: "Edit this lock",
  editor: "Lock program. F9 sets a breakpoint.",
  startFrom: "Start from",
  edited: "Your code",
  linked: "The code in the link",
  drafts: "Your drafts",
  examples: "Starting points",
  delete: "Delete",
  deleteAbout: "Delete this draft from the browser",
  confirmDelete: (title: string) => `Delete the draft “${title}”?`,
  startingPoints: {
    "etcd-buggy": "etcd · with a bug",
    "etcd-fixed": "etcd · fixed",
    "redis-buggy": "Redis · with bugs",
    "redis-fixed": "Redis · fixed, as far as a client can",
    redlock: "Redis · redlock",
    "redis-semaphore": "Redis · redis-semaphore",
  } satisfies Record<StartingId, string>,
  otherRuntime: "This run was recorded with other versions of the runtime, so it may differ here.",
  ever: "ever",
  unmodified: (name: string) => `${name}, unmodified`,
  standIn: "a stand-in for ioredis",
  inBrowser: "runs in your browser",
  authors: "This code is its author’s, not Lockstep’s. It runs in isolation.",
  open: "Open",
  save: "Save",
  notText: (name: string, max: number) => `${name} is not a text of at most ${max.toLocaleString("en")} characters.`,
  problem: (line: number, message: string) => (line === 0 ? message : `Line ${line}: ${message}`),
  lastGood: "The last good run stays.",
  fixedWork: "The section has a fixed length. With work() in it, the search also tries long holds.",
  notSaved: "Your draft is not saved, because this browser’s storage is full or unavailable.",
  download: "Download it as a file",
  hint: "Click a line’s number to set a breakpoint. Each edit runs the program again.",
  verdicts: "Verdicts",
  soFar: "so far",
  by: {
    none: "without a fault",
    pause: "by a pause",
    crash: "by a crash",
    partition: "by a partition",
    "lost-reply": "by a lost reply",
    "delayed-request": "by a delay",
    "leader-crash": "by a crash",
    "clock-jump": "by a clock jump",
  } satisfies Record<CardRow, string>,
  searching: (percent: number) => `Searching your last edit: ${percent}%`,
  starting: "Searching your last edit…",
  searched: (runs: number) => `${runs.toLocaleString("en")} runs, each with at most one fault.`,
  waits: "The search waits for a program that runs.",
  inject: {
    pause: ({ who, duration }) => `Pause ${who} here for ${duration}`,
    crash: ({ who }) => `Crash ${who} here`,
    partition: ({ who, duration, server }) =>
      server ? `Cut off ${server} for ${duration} while ${who} is here` : `Cut ${who} off here for ${duration}`,
    "lost-reply": ({ who }) => `Lose the reply to ${who}’s request here`,
    "delayed-request": ({ who, duration }) => `Delay ${who}’s request here by ${duration}`,
    "leader-crash": ({ who, server }) => `Crash ${server} while ${who} is here`,
    "clock-jump": ({ who, duration, server }) =>
      server
        ? `Move the clock of ${server} by ${duration} while ${who} is here`
        : `Move ${who}’s clock by ${duration} here`,
  } as ByFault,
  servers: { leader: "the leader", primary: "the primary", server: "a server" },
  noFault: "Without any fault",
  damage: {
    "stale-write": "an increment is lost.",
    overlap: "two clients believe that they hold the lock.",
    "no-progress": "a client never gets the lock.",
  } satisfies Record<FailureKind, string>,
  watch: "Watch",
  ends: (who: string) => `${who} ends here`,
  hints: {
    token: "Hint: pass a fencing token, such as an etcd revision, to counter.read and counter.write.",
    read: "Hint: a former holder can write just after the next one’s read. Pass the token to counter.read too.",
    deadline:
      "Hint: the lock ran out unnoticed. Give critical a signal that aborts before it can, such as AbortSignal.timeout(ttl) made before the request.",
    release:
      "Hint: a former holder deleted the next one’s key. Compare its value and delete it in one script or transaction.",
    server: "Hint: the server lost the lock, which no client can prevent. A quorum of servers can, as in etcd.",
  } satisfies Record<Hint, string>,
};

const ZH: typeof EN = {
  title: "编辑这把锁",
  editor: "锁程序。按 F9 设置断点。",
  startFrom: "起点",
  edited: "你的代码",
  linked: "链接中的代码",
  drafts: "你的草稿",
  examples: "示例起点",
  delete: "删除",
  deleteAbout: "从浏览器中删除这份草稿",
  confirmDelete: (title) => `要删除草稿“${title}”吗？`,
  startingPoints: {
    "etcd-buggy": "etcd · 有缺陷",
    "etcd-fixed": "etcd · 已修正",
    "redis-buggy": "Redis · 有缺陷",
    "redis-fixed": "Redis · 已在客户端尽力修正",
    redlock: "Redis · redlock",
    "redis-semaphore": "Redis · redis-semaphore",
  },
  otherRuntime: "这次运行是用其他版本的运行时录制的，在这里结果可能不同。",
  ever: "永远",
  unmodified: (name) => `${name}，未经修改`,
  standIn: "ioredis 的替身",
  inBrowser: "在你的浏览器中运行",
  authors: "这段代码出自其作者，并非 Lockstep 编写。它在隔离环境中运行。",
  open: "打开",
  save: "保存",
  notText: (name, max) => `${name} 不是一份不超过 ${max} 个字符的文本。`,
  problem: (line, message) => (line === 0 ? message : `第 ${line} 行：${message}`),
  lastGood: "上一次正常的运行保持不变。",
  fixedWork: "临界区的长度是固定的。在其中调用 work()，搜索还会尝试长时间持有。",
  notSaved: "草稿没有保存，因为浏览器的存储已满或不可用。",
  download: "下载为文件",
  hint: "点击行号可设置断点。每次编辑都会重新运行程序。",
  verdicts: "结论",
  soFar: "（到目前为止）",
  by: {
    none: "无需故障",
    pause: "起因：停顿",
    crash: "起因：宕机",
    partition: "起因：分区",
    "lost-reply": "起因：响应丢失",
    "delayed-request": "起因：请求延迟",
    "leader-crash": "起因：宕机",
    "clock-jump": "起因：时钟跳变",
  },
  searching: (percent) => `正在搜索你最新的修改：${percent}%`,
  starting: "正在搜索你最新的修改…",
  searched: (runs) => `${runs} 次运行，每次至多一个故障。`,
  waits: "程序能运行之后才会开始搜索。",
  inject: {
    pause: ({ who, duration }) => `让 ${who} 在这里停顿 ${duration}`,
    crash: ({ who }) => `让 ${who} 在这里宕机`,
    partition: ({ who, duration, server }) =>
      server ? `${who} 在这里时，把${server}隔离 ${duration}` : `在这里把 ${who} 隔离 ${duration}`,
    "lost-reply": ({ who }) => `丢掉 ${who} 在这里的请求的响应`,
    "delayed-request": ({ who, duration }) => `把 ${who} 在这里的请求延迟 ${duration}`,
    "leader-crash": ({ who, server }) => `${who} 在这里时，让${server}宕机`,
    "clock-jump": ({ who, duration, server }) =>
      server ? `${who} 在这里时，把${server}的时钟拨动 ${duration}` : `在这里把 ${who} 的时钟拨动 ${duration}`,
  },
  servers: { leader: "领导者", primary: "主节点", server: "一台服务器" },
  noFault: "没有任何故障",
  damage: {
    "stale-write": "一次自增丢失。",
    overlap: "两个客户端都认为自己持有锁。",
    "no-progress": "有客户端始终拿不到锁。",
  },
  watch: "观看",
  ends: (who) => `${who} 在这里结束`,
  hints: {
    token: "提示：把 fencing token（例如 etcd 的 revision）传给 counter.read 和 counter.write。",
    read: "提示：先前的持有者可能紧接着下一个持有者的读取写入。把 token 也传给 counter.read。",
    deadline:
      "提示：锁已到期而客户端没有察觉。给 critical 传一个在到期之前中止的 signal，例如在发出请求之前创建的 AbortSignal.timeout(ttl)。",
    release: "提示：先前的持有者删掉了下一个持有者的键。在同一个脚本或事务里比较它的值再删除。",
    server: "提示：是服务器弄丢了锁，客户端无法阻止。像 etcd 那样由多数派服务器保存才可以。",
  },
};

export const CODE_MESSAGES = defineMessages({ en: EN, zh: ZH });
