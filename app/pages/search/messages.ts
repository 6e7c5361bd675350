import type { FailureKind, LabFaultKind } from "../../../engine/lab-stories.ts";
import { defineMessages } from "../../i18n/messages.ts";
import type { CellState } from "./matrix-model.ts";

interface InvariantStrings {
  /** The name of the failure, for its tab. */
  readonly failure: string;
  readonly name: string;
  readonly statement: (progressBound: string) => string;
  /** A clause for the last caption of a story. */
  readonly outcome: string;
}

/** Which server a "leader crash" hits in this lab. */
export type ServerRole = "leader" | "primary" | "server";

const count = (n: number, noun: string): string => `${n.toLocaleString("en")} ${noun}${n === 1 ? "" : "s"}`;

const EN = {
  title: "Find a failure",
  headlines: {
    running: "Searching for a failure…",
    done: "No failure was found.",
    cancelled: "The search was cancelled.",
    failed: "The search could not run.",
    empty: "There is nothing to search.",
  },
  effects: {
    breaks: "break this lock",
    overlaps: "let two clients claim the lock",
    stalls: "stall a client",
    miscounts: "corrupt the count",
    throws: "make a client throw",
  },
  withNone: (effect: string) => `It takes no fault to ${effect}.`,
  withOne: (fault: string, effect: string) => `One ${fault} can ${effect}.`,
  withTwo: (effect: string) => `Two faults together can ${effect}.`,
  fencingHelps: "Fencing stopped every stale write.",
  faultName: (kind: LabFaultKind, role: ServerRole): string =>
    ({
      pause: "client pause",
      crash: "client crash",
      partition: "network partition",
      "lost-reply": "lost reply",
      "delayed-request": "delayed request",
      "leader-crash": `${role} crash`,
      "clock-jump": "clock jump",
    })[kind],
  invariants: {
    "stale-write": {
      failure: "Stale writes",
      name: "No stale writes:",
      statement: () => "a client that does not hold the lock never overwrites a later holder’s data.",
      outcome: "a stale write gets through",
    },
    overlap: {
      failure: "Overlapping holders",
      name: "Mutual exclusion:",
      statement: () => "two clients never believe at the same time that they hold the lock.",
      outcome: "two clients claim the lock",
    },
    "no-progress": {
      failure: "Lack of progress",
      name: "Progress:",
      statement: (bound) =>
        `no client ends with an exception, or is stuck for ${bound} after the faults end while no other client has a turn.`,
      outcome: "a client makes no progress",
    },
  } as Readonly<Record<FailureKind, InvariantStrings>>,
  /** Replaces the stale-write invariant where clients increment a versioned row. */
  counter: {
    failure: "Wrong counts",
    name: "Exact count:",
    statement: () => "each increment is applied exactly once.",
    outcome: "the count is wrong",
  } as InvariantStrings,
  invariantsLabel: "Kind of failure",
  casesOf: (violated: number, cases: number) => `${violated} of ${count(cases, "case")}`,
  violate: (violated: number, isFenced: boolean, isComplete: boolean) =>
    ` ${violated === 1 ? "violates" : "violate"} the invariant${isFenced ? " with fencing" : ""}${isComplete ? "" : " so far"}`,
  baselineFails: "The run without faults already violates it.",
  planning: "Running the program once without faults…",
  progress: (done: number, runs: number) => `${done.toLocaleString("en")} of ${count(runs, "run")}`,
  progressLabel: "Search progress",
  cancel: "Cancel",
  cancelled: "Cancelled.",
  again: "Start again",
  threw: (detail: string) => `The search stopped with an error: ${detail}`,
  nothingToSearch: "No client of this lab runs a lock program, so there is no line to test. Choose a lock.",
  noWorker: "The search needs Web Workers, which this browser blocks.",
  matrix: "Results by line and fault",
  corner: "The fault is injected as a client reaches…",
  states: {
    pending: "pending",
    safe: "safe",
    violated: "violated",
    "not-tested": "not tested",
    "no-request": "no request or reply on this line",
    "not-reached": "line not reached",
    "no-step": "runs with the previous step",
  } as Readonly<Record<CellState, string>>,
  withPair: "2 faults",
  fixed: "fixed",
  cell: (fault: string, place: string, state: string, violations: number, runs: number) =>
    `${fault}, ${place}: ${state}, ${violations} of ${count(runs, "run")} failed`,
  line: (line: number) => `line ${line}`,
  clickHint: "Click a cell to see one of its runs.",
  smallest: "Smallest counterexample",
  smallestSoFar: "Smallest so far",
  size: (clients: number, faults: number) => `${count(clients, "client")}, ${count(faults, "fault")}`,
  noCounterexample: "No counterexample",
  noneYet: "No run has violated this invariant so far.",
  none: "No run violated this invariant.",
  watch: "Watch it",
  watchRun: "Watch this run",
  debug: "Open in the debugger",
  share: "Share",
  shareTitle: "Share this run",
  storyLink: "As a story, with captions",
  debuggerLink: "In the debugger, stopped at the fault",
  notOpened: (detail: string) => `This run could not be opened: ${detail}`,
  loadingRun: "Repeating the run…",
  selectedRun: "Selected run",
  runTitle: (faults: readonly string[]) => faults.join(" and ") || "No fault",
  faultAt: (fault: string, place: string) => `${fault} ${place}`,
  withFencing: "Search again with fencing tokens",
  withoutFencing: "Search again without fencing tokens",
  showFenced: "Show the results with fencing",
  showUnfenced: "Show the results without fencing",
  fencingRule: "The file rejects tokens below the highest seen.",
  noFencingRule: "The file accepts every write.",
  comparison: "What fencing tokens change",
  comparing: "The comparison appears when both searches have finished.",
  change: (before: number, after: number) => `${before} → ${count(after, "case")}`,
  verdicts: { none: "none found", fixed: "fixed", fewer: "partly fixed", same: "not fixed" },
  noToken: "This lock gives its writes no token, so the file has nothing to check.",
  badToken: (token: string) => `The stale write’s token, ${token}, was not below the highest seen, so it was accepted.`,
  searched: "What was searched",
  facts: { runs: "Runs", faults: "Faults", pairs: "Pairs", setup: "Setup", notTried: "Not tried" },
  runsFact: (done: number, runs: number, cases: number, untested: number) =>
    `${done < runs ? `${done.toLocaleString("en")} of ` : ""}${runs.toLocaleString("en")} in ${count(cases, "case")}` +
    (untested > 0 ? `; in ${untested} the fault could not be injected` : ""),
  faultsFact: (victims: string, durations: string) => `one per run, at a line of ${victims}; most last ${durations}`,
  or: (items: readonly string[]) => new Intl.ListFormat("en-GB", { type: "disjunction" }).format(items),
  pairsFact: (tried: number, possible: number) =>
    `${tried.toLocaleString("en")} of ${count(possible, "possible pair")} tried`,
  setupFact: (clients: number, servers: number, seed: number, isFenced: boolean) =>
    `${count(clients, "client")}, ${count(servers, "server")}, seed ${seed}, fencing ${isFenced ? "on" : "off"}`,
  notTriedFact: (hasPairs: boolean) =>
    `${hasPairs ? "three or more faults" : "combined faults"}, other seeds, clock drift, disk loss`,
  notProof: "“Safe” means no violation in these runs. It is not a proof.",
  back: "Back to the sandbox",
  widen: "Widen the search",
  widenAbout: "Also tries pairs of faults.",
};

const ZH: typeof EN = {
  title: "寻找反例",
  headlines: {
    running: "正在寻找反例…",
    done: "没有发现故障。",
    cancelled: "搜索已取消。",
    failed: "搜索无法进行。",
    empty: "没有可搜索的内容。",
  },
  effects: {
    breaks: "让这把锁失效",
    overlaps: "让两个客户端都声称持有锁",
    stalls: "让客户端卡住",
    miscounts: "让计数出错",
    throws: "让客户端抛出异常",
  },
  withNone: (effect) => `不注入故障也能${effect}。`,
  withOne: (fault, effect) => `一次${fault}就能${effect}。`,
  withTwo: (effect) => `两个故障叠加就能${effect}。`,
  fencingHelps: "fencing token 挡住了每一次过期写入。",
  faultName: (kind, role) =>
    ({
      pause: "客户端停顿",
      crash: "客户端宕机",
      partition: "网络分区",
      "lost-reply": "响应丢失",
      "delayed-request": "请求延迟",
      "leader-crash": `${{ leader: "领导者", primary: "主节点", server: "服务器" }[role]}宕机`,
      "clock-jump": "时钟跳变",
    })[kind],
  invariants: {
    "stale-write": {
      failure: "过期写入",
      name: "没有过期写入：",
      statement: () => "不持有锁的客户端不会覆盖后来持有者的数据。",
      outcome: "过期写入生效了",
    },
    overlap: {
      failure: "持有者重叠",
      name: "互斥：",
      statement: () => "不会有两个客户端同时认为自己持有锁。",
      outcome: "两个客户端都声称持有锁",
    },
    "no-progress": {
      failure: "没有进展",
      name: "进展：",
      statement: (bound) => `客户端不会因异常而结束，也不会在故障结束后、无人取得进展的情况下卡住 ${bound}。`,
      outcome: "有客户端没有进展",
    },
  },
  counter: {
    failure: "计数错误",
    name: "计数准确：",
    statement: () => "每次自增恰好生效一次。",
    outcome: "计数出错了",
  },
  invariantsLabel: "问题类型",
  casesOf: (violated, cases) => `${cases} 种情形中有 ${violated} 种`,
  violate: (_violated, isFenced, isComplete) =>
    `${isFenced ? "在开启 fencing 时" : ""}违反不变式${isComplete ? "" : "（截至目前）"}`,
  baselineFails: "没有故障的运行就已经违反了它。",
  planning: "正在不注入故障地运行一次程序…",
  progress: (done, runs) => `已运行 ${done} / ${runs} 次`,
  progressLabel: "搜索进度",
  cancel: "取消",
  cancelled: "已取消。",
  again: "重新开始",
  threw: (detail) => `搜索因错误而停止：${detail}`,
  nothingToSearch: "这个实验里没有客户端运行锁程序，因此没有可测试的代码行。请选择一把锁。",
  noWorker: "搜索需要 Web Worker，但这个浏览器禁用了它。",
  matrix: "按代码行和故障列出的结果",
  corner: "客户端执行到这一行时注入故障",
  states: {
    pending: "等待中",
    safe: "安全",
    violated: "违反",
    "not-tested": "未测试",
    "no-request": "这一行没有请求或响应",
    "not-reached": "未执行到这一行",
    "no-step": "随上一步一起执行",
  },
  withPair: "双故障",
  fixed: "已修复",
  cell: (fault, place, state, violations, runs) =>
    `${fault}，${place}：${state}，${runs} 次运行中 ${violations} 次失败`,
  line: (line) => `第 ${line} 行`,
  clickHint: "点击单元格可查看它的一次运行。",
  smallest: "最小反例",
  smallestSoFar: "目前最小的反例",
  size: (clients, faults) => `${clients} 个客户端，${faults} 个故障`,
  noCounterexample: "没有反例",
  noneYet: "目前还没有运行违反这个不变式。",
  none: "没有运行违反这个不变式。",
  watch: "观看",
  watchRun: "观看这次运行",
  debug: "在调试器中打开",
  share: "分享",
  shareTitle: "分享这次运行",
  storyLink: "作为带字幕的场景",
  debuggerLink: "在调试器中，停在故障处",
  notOpened: (detail) => `无法打开这次运行：${detail}`,
  loadingRun: "正在重现这次运行…",
  selectedRun: "选中的运行",
  runTitle: (faults) => faults.join("；") || "没有故障",
  faultAt: (fault, place) => `${place}：${fault}`,
  withFencing: "开启 fencing token 再搜索",
  withoutFencing: "关闭 fencing token 再搜索",
  showFenced: "显示开启 fencing token 的结果",
  showUnfenced: "显示关闭 fencing token 的结果",
  fencingRule: "文件会拒绝小于已见最大值的 token。",
  noFencingRule: "文件接受所有写入。",
  comparison: "fencing token 改变了什么",
  comparing: "两次搜索都完成后会显示对比。",
  change: (before, after) => `${before} → ${after} 种情形`,
  verdicts: { none: "未发现", fixed: "已修复", fewer: "部分修复", same: "未修复" },
  noToken: "这把锁的写入不带 token，文件无从检查。",
  badToken: (token) => `过期写入的 token 为 ${token}，不小于已见的最大值，因此被接受。`,
  searched: "搜索范围",
  facts: { runs: "运行", faults: "故障", pairs: "故障对", setup: "设置", notTried: "未尝试" },
  runsFact: (done, runs, cases, untested) =>
    `${cases} 种情形，共 ${done < runs ? `${done} / ` : ""}${runs} 次${untested > 0 ? `；其中 ${untested} 次未能注入故障` : ""}`,
  faultsFact: (victims, durations) => `每次一个，由 ${victims} 触发；多数持续 ${durations}`,
  or: (items) => new Intl.ListFormat("zh-CN", { type: "disjunction" }).format(items).replace("或", " 或 "),
  pairsFact: (tried, possible) => `${possible} 种可能的组合中尝试了 ${tried} 种`,
  setupFact: (clients, servers, seed, isFenced) =>
    `${clients} 个客户端，${servers} 台服务器，种子 ${seed}，fencing ${isFenced ? "开" : "关"}`,
  notTriedFact: (hasPairs) => `${hasPairs ? "三个及以上的故障" : "组合故障"}、其他种子、时钟漂移、磁盘丢失`,
  notProof: "“安全”只表示这些运行中没有违反不变式，并不是证明。",
  back: "返回沙盒",
  widen: "扩大搜索",
  widenAbout: "同时尝试成对的故障。",
};

export const SEARCH_MESSAGES = defineMessages({ en: EN, zh: ZH });
export type SearchMessages = typeof EN;
