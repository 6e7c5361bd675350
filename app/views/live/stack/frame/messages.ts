import { defineMessages } from "../../../../i18n/messages.ts";

const EN = {
  clickTo: (fault: string, id: string) => `Click to ${fault.toLowerCase()} ${id}`,
  cut: (a: string, b: string) => `Cut ${a} and ${b}`,
  reconnect: (a: string, b: string) => `Reconnect ${a} and ${b}`,
  reconnectOneWay: (from: string, to: string) => `Reconnect ${from} to ${to}`,
  links: "Links and wires",
  ownProgram: "your program",
  showCard: "Show that write",
  waiting: (who: string) => `${who} waits for another write…`,
  timeline: "Timeline and captions",
  codeAbout: "each letter is at its next line",
  closeCode: "Close the code",
  stopFollowing: "Stop following",
};

export const LIVE_MESSAGES = defineMessages({
  en: EN,
  zh: {
    clickTo: (fault, id) => `点击使 ${id} ${fault}`,
    cut: (a, b) => `断开 ${a} 和 ${b}`,
    reconnect: (a, b) => `重新连接 ${a} 和 ${b}`,
    reconnectOneWay: (from, to) => `恢复 ${from} 到 ${to} 的连接`,
    links: "链路和连接",
    ownProgram: "你的程序",
    showCard: "查看那次写入",
    waiting: (who) => `${who} 在等别人写入…`,
    timeline: "时间线和说明",
    codeAbout: "字母标在各自的下一行",
    closeCode: "关闭代码",
    stopFollowing: "停止跟踪",
  },
});
