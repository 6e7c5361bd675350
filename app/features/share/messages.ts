import type { Lang } from "../../i18n/lang.ts";

const EN = {
  heading: "Take it with you",
  story: "This story, from its start",
  moment: "This moment, as a picture",
  page: "The page as it is shown",
  stretch: "A stretch of time",
  from: "from (s)",
  to: "to (s)",
  lasts: "plays for (s)",
  run: "The run, as a file",
  trace: "Its trace",
  save: "Save",
  open: "Open…",
  stop: "Stop",
  working: "Working…",
  saved: (name: string) => `Saved as ${name}.`,
  failed: (detail: string) => `It could not be saved: ${detail}`,
  badStretch: (from: number, to: number, lasts: number) =>
    `Choose a stretch between ${from} s and ${to} s, to play for at most ${lasts} s.`,
  tooLong: "this run is past a file’s limits.",
  noVideo: "this browser makes no video here. A GIF works everywhere.",
};

export type Words = typeof EN;

const ZH: Words = {
  heading: "导出",
  story: "这个场景，从头开始",
  moment: "此刻的图片",
  page: "当前页面的样子",
  stretch: "一段时间",
  from: "开始（秒）",
  to: "结束（秒）",
  lasts: "播放时长（秒）",
  run: "运行文件",
  trace: "事件记录",
  save: "保存",
  open: "打开…",
  stop: "停止",
  working: "正在生成…",
  saved: (name) => `已保存为 ${name}。`,
  failed: (detail) => `无法保存：${detail}`,
  badStretch: (from, to, lasts) => `请在 ${from} 秒到 ${to} 秒之间选择一段，播放时长最多 ${lasts} 秒。`,
  tooLong: "这次运行超出了文件的上限。",
  noVideo: "这个浏览器在这里无法生成视频，可以改用 GIF。",
};

export const WORDS: Readonly<Record<Lang, Words>> = { en: EN, "zh-CN": ZH };
