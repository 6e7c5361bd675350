import { defineMessages } from "../../i18n/messages.ts";
import { useMessages } from "../../i18n/store.ts";

const EN = {
  count: (n: number, of: number) => `${n} of ${of}`,
  authored: "Caption not written by Lockstep",
  credit: "Made with Lockstep",
  off: "Off script. Press PageDown to return.",
  blocked: "Allow pop-ups here, then press n again.",
  notes: "Speaker’s notes",
  audienceView: "Audience view",
  isBlack: "The screen is black.",
  next: "Next",
  question: "A question for the room",
  last: "This is the story’s last scene.",
  waits: "Paused.",
  goesOn: (who: string) => `${who} resumes`,
  lost: "an update is lost",
  of: (minutes: number) => `of ${minutes} minutes`,
  reset: "Reset the timer",
  keys: [
    ["→", "next"],
    ["←", "previous"],
    ["L", "crash the leader"],
    ["b", "black screen"],
    ["n", "notes"],
    ["f", "full screen"],
    ["Home", "from the start"],
  ],
  choose: "Choose the stories for your talk",
  chooseHow: "Tick them in the order of your talk. This file contains them all and works offline.",
  begin: "Begin",
  unknown: (ids: string) => `There is no story called “${ids}”. Choose from this list.`,
};

const ZH: typeof EN = {
  count: (n, of) => `${n} / ${of}`,
  authored: "字幕并非 Lockstep 撰写",
  credit: "使用 Lockstep 制作",
  off: "已偏离脚本，按 PageDown 返回。",
  blocked: "请允许弹出窗口，再按一次 n。",
  notes: "演讲者备注",
  audienceView: "观众看到的画面",
  isBlack: "已黑屏。",
  next: "下一步",
  question: "向听众提问",
  last: "这是本场景的最后一步。",
  waits: "停下等待。",
  goesOn: (who) => `${who} 恢复运行`,
  lost: "一次更新丢了",
  of: (minutes) => `共 ${minutes} 分钟`,
  reset: "重新计时",
  keys: [
    ["→", "下一步"],
    ["←", "原样退回"],
    ["L", "让领导者宕机"],
    ["b", "黑屏"],
    ["n", "备注"],
    ["f", "全屏"],
    ["Home", "从头开始"],
  ],
  choose: "要讲哪些场景？",
  chooseHow: "按演讲顺序勾选。全部场景都在这一个文件里，无需联网。",
  begin: "开始",
  unknown: (ids) => `没有名为“${ids}”的场景。可选的都在下面。`,
};

export const TALK_MESSAGES = defineMessages({ en: EN, zh: ZH });

export const useTalkStrings = (): typeof EN => useMessages(TALK_MESSAGES);
