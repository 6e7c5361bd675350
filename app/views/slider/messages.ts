import { defineMessages } from "../../i18n/messages.ts";

export const SLIDER_MESSAGES = defineMessages({
  en: {
    share: (trials: number) => `Share of ${trials} crashes with a new leader by this time`,
    axis: "Time without a leader (ms, log scale)",
    rules: { paper: "The paper’s timer rule", etcd: "etcd’s timer rule" },
    conditions: (latency: string, fsync: string) =>
      `A staged worst case: unequal logs, timers in step, no PreVote. Network ${latency} ms, fsync ${fsync} ms. The fsync time is fitted to the paper’s median of 287 ms at 150–155 ms.`,
    median: (ms: string) => `median ${ms} ms`,
    progress: (done: number, trials: number) => `${done} of ${trials} so far`,
    trial: "Selected run",
    took: (ms: string) => `${ms} ms without a leader`,
    stuck: (seconds: number) => `No leader after ${seconds} s`,
    leads: (id: string, term: number) => `Term ${term}: ${id} leads`,
    campaigns: (count: number, term: number) => `Term ${term}: ${count} ${count === 1 ? "candidate" : "candidates"}`,
    waits: (term: number) => `Term ${term}: no leader`,
    loading: "Simulating this value. The picture still shows the previous one.",
    colon: ": ",
  },
  zh: {
    share: (trials) => `${trials} 次宕机中，此时已选出新领导者的比例`,
    axis: "没有领导者的时长（毫秒，对数刻度）",
    rules: { paper: "论文的计时器规则", etcd: "etcd 的计时器规则" },
    conditions: (latency, fsync) =>
      `刻意安排的最坏情况：日志长短不一，计时器同时启动，没有 PreVote。网络 ${latency} 毫秒，fsync ${fsync} 毫秒。fsync 耗时是按论文在 150–155 毫秒时的中位数（287 毫秒）拟合的。`,
    median: (ms) => `中位数 ${ms} 毫秒`,
    progress: (done, trials) => `已完成 ${done} / ${trials}`,
    trial: "选中的运行",
    took: (ms) => `${ms} 毫秒没有领导者`,
    stuck: (seconds) => `${seconds} 秒后仍没有领导者`,
    leads: (id, term) => `任期 ${term}：${id} 是领导者`,
    campaigns: (count, term) => `任期 ${term}：${count} 个候选者`,
    waits: (term) => `任期 ${term}：没有领导者`,
    loading: "正在模拟这个值。画面仍是上一个值的运行。",
    colon: "：",
  },
});
