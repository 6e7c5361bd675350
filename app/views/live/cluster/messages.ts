import { defineMessages } from "../../../i18n/messages.ts";

export const CLUSTER_MESSAGES = defineMessages({
  en: {
    client: (name: string, member: string | null) =>
      `Client ${name}${member === null ? "" : `, connected to ${member}`}`,
    resource: "The shared resource",
    partitionHelp: "Choose a side for each member. Links between sides are cut, and links within a side are restored.",
    side: (n: number) => `Side ${n}`,
    newSide: "New side",
    everySide: "Reaches every side",
    slowDisk: "slow",
    sides: (sides: readonly string[]) => `${sides.length} sides: ${sides.join(" | ")}`,
    oneSide: "All members are on one side. Move at least one to another side.",
    term: (term: number) => `term ${term}`,
    partitionHeading: "Partition the cluster",
    partitionApply: "Partition",
    close: "Close",
  },
  zh: {
    client: (name, member) => `客户端 ${name}${member === null ? "" : `，连接到 ${member}`}`,
    resource: "共享资源",
    partitionHelp: "为每个成员选择一侧。不同侧之间的链路会被切断，同一侧内的链路会恢复。",
    side: (n) => `第 ${n} 侧`,
    newSide: "新的一侧",
    everySide: "与各侧都连通",
    slowDisk: "慢盘",
    sides: (sides) => `共 ${sides.length} 侧：${sides.join(" | ")}`,
    oneSide: "所有成员都在同一侧。请至少把一个成员移到另一侧。",
    term: (term) => `任期 ${term}`,
    partitionHeading: "将集群分区",
    partitionApply: "分区",
    close: "关闭",
  },
});
