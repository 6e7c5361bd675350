import { defineMessages } from "../../../i18n/messages.ts";

/** These are apart from the panels' strings because the sandbox shows them at startup. */
export const STATUS_MESSAGES = defineMessages({
  en: {
    allHold: (count: number) => `All ${count} invariants hold`,
    violated: "Invariant violated",
    latestLabel: "What just happened",
    latestNone: "No events yet.",
    latestRaftStart: "All servers start as followers. The first to time out asks for votes.",
    goTo: (time: string) => `Go to ${time}`,
    rulesOff: "Rules switched off:",
    rulesOffCount: (count: number) => (count === 1 ? "1 rule off" : `${count} rules off`),
  },
  zh: {
    allHold: (count) => `${count} 条不变式全部成立`,
    violated: "不变式被违反",
    latestLabel: "刚刚发生了什么",
    latestNone: "暂时没有新的事件。",
    latestRaftStart: "一开始都是跟随者。谁的计时器先到期，谁就拉票。",
    goTo: (time) => `跳到 ${time}`,
    rulesOff: "已关闭的规则：",
    rulesOffCount: (count) => `关闭 ${count} 条规则`,
  },
});
