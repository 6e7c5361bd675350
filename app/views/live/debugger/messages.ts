import type { Place } from "../../../../engine/api/lock-labs.ts";
import { lineEn, lineZh } from "../../../i18n/lines.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import type { Status } from "./position.ts";

type ByStatus = Partial<Record<Status, string>>;

const WAITS_EN: ByStatus = { event: "a notification", answer: "a response", time: "its timer" };
const WAITS_ZH: ByStatus = { event: "通知", answer: "响应", time: "定时器" };
const IMMOBILE_EN: ByStatus = {
  crashed: "it has crashed. Restart it to run its program again",
  paused: "its process is paused. Resume it first",
  failed: "its program threw an exception",
  finished: "its program has finished. Choose “Restart and step” to run it again",
};
const IMMOBILE_ZH: ByStatus = {
  crashed: "它已宕机。重启它即可重新运行程序",
  paused: "它的进程停顿了。请先恢复它",
  failed: "它的程序抛出了异常",
  finished: "它的程序已结束。选择“从头单步”可再次运行",
};

export const DEBUGGER_MESSAGES = defineMessages({
  en: {
    debugger: "Debugger",
    open: "Step through it",
    close: "Close the debugger",
    programOf: (names: readonly string[]) => `Program of ${names.join(", ")}`,
    letters: "Letters mark each client’s line",
    language: "Language",
    languages: { pseudo: "Pseudo-code", go: "Go", java: "Java", typescript: "TypeScript", cli: "Shell" },
    notes: "Notes",
    stepBack: "Step back",
    stepBackShort: "Back",
    restart: "Restart and step",
    allLines: (count: number) => `All ${count} lines`,
    fewerLines: "Fewer lines",
    variables: "Variables",
    earlier: "Previous clients",
    later: "Next clients",
    hint: "Click a line to set a breakpoint. To choose who goes first, restart and step.",
    step: (name: string) => `Step ${name}`,
    line: lineEn,
    runLine: (line: Place) => `run ${lineEn(line)}`,
    finishLine: (line: Place) => `finish ${lineEn(line)}`,
    start: "start it",
    untilAwake: "until it wakes",
    status: {
      "not-started": "not started",
      ready: "ready to step",
      breakpoint: "at a breakpoint",
      answer: "awaiting reply",
      event: "blocked",
      time: "running",
      paused: "paused",
      crashed: "crashed",
      failed: "failed",
      finished: "finished",
    },
    space: " ",
    restarted: "No client has run a line yet. Step any of them: the others wait until you step them or press Play.",
    started: (name: string) => `${name} started its program.`,
    hit: (name: string, line: Place | null) =>
      `${name} stopped at a breakpoint${line === null ? " in a background thread" : ` before ${lineEn(line)}`}.`,
    back: (name: string, line: Place | null) =>
      line === null ? `Went back to where ${name} is not running.` : `${name} is back before ${lineEn(line)}.`,
    waitsFor: (status: Status) => WAITS_EN[status] ?? "its start time",
    blocked: (name: string, what: string) => `${name} is waiting for ${what}. Step it again to run until it wakes.`,
    stuck: (name: string, what: string, minutes: number) =>
      `${name} cannot move: it waits for ${what}, and none comes within ${minutes} minutes even if everyone runs.`,
    immobile: (name: string, status: Status, error: string | null) =>
      `${name} cannot move: ${IMMOBILE_EN[status]}${status === "failed" && error !== null ? ` (${error})` : ""}.`,
    did: (name: string, action: string) => `${name} ${action}.`,
    ranLine: (line: Place) => `ran ${lineEn(line)}`,
    ranStep: "ran one step",
    off: "off",
    noListing: "This program has no listing yet.",
    checked: (name: string, question: string, isTrue: boolean) =>
      `${name} checked whether ${question}: ${isTrue ? "yes" : "no"}.`,
    written: (isAccepted: boolean) => `The write was ${isAccepted ? "accepted" : "rejected"}.`,
    values: (values: readonly string[]) => `Now ${values.join(", ")}.`,
    queue: (names: readonly string[], hasMore: boolean) => `The queue is now ${names.join(", ")}${hasMore ? "…" : "."}`,
    ended: "Its program has finished.",
  },
  zh: {
    open: "单步执行",
    close: "关闭调试器",
    programOf: (names) => `${names.join("、")} 的程序`,
    letters: "字母标出各客户端所在的行",
    debugger: "调试器",
    language: "语言",
    languages: { pseudo: "伪代码", go: "Go", java: "Java", typescript: "TypeScript", cli: "命令行" },
    notes: "注解",
    stepBack: "后退一行",
    stepBackShort: "后退",
    restart: "从头单步",
    allLines: (count) => `全部 ${count} 行`,
    fewerLines: "收起",
    variables: "变量",
    earlier: "上一组客户端",
    later: "下一组客户端",
    hint: "点击某一行可设置断点。想决定谁先执行，请选择“从头单步”。",
    step: (name) => `单步 ${name}`,
    line: lineZh,
    runLine: (line) => `执行${lineZh(line)}`,
    finishLine: (line) => `执行完${lineZh(line)}`,
    start: "启动",
    untilAwake: "直到被唤醒",
    status: {
      "not-started": "尚未启动",
      ready: "可以单步",
      breakpoint: "停在断点",
      answer: "等待响应",
      event: "已阻塞",
      time: "执行中",
      paused: "停顿中",
      crashed: "已宕机",
      failed: "出错",
      finished: "已结束",
    },
    space: "",
    restarted: "还没有客户端执行过任何一行。任选一个单步执行：其余的会等到你单步它们或按下播放。",
    started: (name) => `${name} 启动了程序。`,
    hit: (name, line) => `${name} 停在${line === null ? "后台线程" : lineZh(line)}的断点处。`,
    back: (name, line) => (line === null ? `已退回到 ${name} 未在运行的时刻。` : `${name} 退回到${lineZh(line)}之前。`),
    waitsFor: (status) => WAITS_ZH[status] ?? "启动时间",
    blocked: (name, what) => `${name} 正在等待${what}。再次单步会一直运行到它被唤醒。`,
    stuck: (name, what, minutes) =>
      `${name} 无法继续：它在等待${what}，即使所有客户端都运行，${minutes} 分钟内也等不到。`,
    immobile: (name, status, error) =>
      `${name} 无法继续：${IMMOBILE_ZH[status]}${status === "failed" && error !== null ? `（${error}）` : ""}。`,
    did: (name, action) => `${name} ${action}。`,
    ranLine: (line) => `执行了${lineZh(line)}`,
    ranStep: "执行了一步",
    off: "已关闭",
    noListing: "这个程序还没有代码清单。",
    checked: (name, question, isTrue) => `${name} 检查${question}：${isTrue ? "是" : "否"}。`,
    written: (isAccepted) => `写入被${isAccepted ? "接受" : "拒绝"}。`,
    values: (values) => `现在 ${values.join("，")}。`,
    queue: (names, hasMore) => `当前队列：${names.join("、")}${hasMore ? "……" : "。"}`,
    ended: "它的程序已结束。",
  },
});

export type DebuggerMessages = (typeof DEBUGGER_MESSAGES)["en"];
