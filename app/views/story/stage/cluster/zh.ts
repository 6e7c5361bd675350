import type { CLUSTER_EN } from "./en.ts";

export const CLUSTER_ZH: typeof CLUSTER_EN = {
  write: (value) => `写入“${value}”`,
  read: "读取",
  outcomes: { pending: "等待中…", done: "成功", refused: "被拒绝", unknown: "没有回复" },
  stale: "已过期",
  noValue: "没有值",
  console: "控制台",
  way: { proposed: "写入日志", durable: "已落盘", applied: "写入存储" },
  deleted: "已删除",
  watcher: "监听",
};
