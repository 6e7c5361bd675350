import { defineMessages } from "../../../i18n/messages.ts";

export const ANNOUNCEMENT_MESSAGES = defineMessages({
  en: {
    space: " ",
    sends: (message: string, from: string, to: string) => `${from} sends “${message}” to ${to}.`,
    reaches: (message: string, from: string, to: string) => `“${message}” from ${from} reaches ${to}.`,
    isLost: (message: string, from: string, to: string) => `“${message}” from ${from} to ${to} is lost.`,
    stores: (id: string) => `${id} finishes a write to its disk.`,
    timeIs: (time: string) => `The clock shows ${time}.`,
    backAt: (time: string) => `Back to ${time}.`,
    undone: (event: string) => `Undone: ${event}`,
  },
  zh: {
    space: "",
    sends: (message, from, to) => `${from} 向 ${to} 发送“${message}”。`,
    reaches: (message, from, to) => `${from} 的“${message}”到达 ${to}。`,
    isLost: (message, from, to) => `${from} 发给 ${to} 的“${message}”丢失了。`,
    stores: (id) => `${id} 完成了一次磁盘写入。`,
    timeIs: (time) => `时钟显示 ${time}。`,
    backAt: (time) => `回到 ${time}。`,
    undone: (event) => `已撤回：${event}`,
  },
});
