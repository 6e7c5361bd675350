import { defineMessages } from "../../i18n/messages.ts";

export const SIGN_MESSAGES = defineMessages({
  en: {
    title: "What a real etcd shows",
    source:
      "These texts are etcd’s own, and are not simulated output. The messages and metrics are those of etcd 3.7.4, and the alerts are from its monitoring mixin.",
    kinds: { log: "Log messages", error: "Client errors", metric: "Metrics", alert: "Alerts" },
    clue: "Other incidents share some of these. What tells this one apart: ",
    shared: "Shared with other incidents.",
    spoiler: "This list gives away the lesson’s question. Show it anyway",
    tryIt: "Try it on your cluster",
    close: "Close",
  },
  zh: {
    title: "真实的 etcd 会显示什么",
    source: "这些文字来自 etcd 本身，不是模拟的输出。消息和指标出自 etcd 3.7.4，告警出自它的监控 mixin。",
    kinds: { log: "日志消息", error: "客户端错误", metric: "指标", alert: "告警" },
    clue: "其中一些在别的事故中也会出现。这种事故的特征是：",
    shared: "别的事故中也会出现。",
    spoiler: "这份列表会透露本课问题的答案。仍然显示",
    tryIt: "在你的集群上试试",
    close: "关闭",
  },
});
