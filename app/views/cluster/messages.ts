import { defineMessages } from "../../i18n/messages.ts";

export const CLUSTER_MESSAGES = defineMessages({
  en: {
    client: (name: string, member: string | null) =>
      `Client ${name}${member === null ? "" : `, connected to ${member}`}`,
    resource: "The shared resource",
    cancelWatch: "cancel watch",
    frames: {
      RST_STREAM: "cancel request",
      END_STREAM: "end of stream",
      WINDOW_UPDATE: "flow control",
      SETTINGS: "connection setup",
      PING: "ping",
      "PING ACK": "ping reply",
    },
    partitionHelp: "Choose a side for each member. Links between sides are cut, and links within a side are restored.",
    side: (n: number) => `Side ${n}`,
    newSide: "New side",
    sides: (sides: readonly string[]) => `${sides.length} sides: ${sides.join(" | ")}`,
    oneSide: "All members are on one side. Move at least one to another side.",
  },
  zh: {
    client: (name, member) => `客户端 ${name}${member === null ? "" : `，连接到 ${member}`}`,
    resource: "共享资源",
    cancelWatch: "取消监听",
    frames: {
      RST_STREAM: "取消请求",
      END_STREAM: "流结束",
      WINDOW_UPDATE: "流量控制",
      SETTINGS: "连接设置",
      PING: "ping",
      "PING ACK": "ping 应答",
    },
    partitionHelp: "为每个成员选择一侧。不同侧之间的链路会被切断，同一侧内的链路会恢复。",
    side: (n) => `第 ${n} 侧`,
    newSide: "新的一侧",
    sides: (sides) => `共 ${sides.length} 侧：${sides.join(" | ")}`,
    oneSide: "所有成员都在同一侧。请至少把一个成员移到另一侧。",
  },
});
