import { defineMessages } from "../../i18n/messages.ts";

export const HEADER_MESSAGES = defineMessages({
  en: {
    learn: "Learn",
    raft: "Raft",
    etcd: "etcd",
    labs: "Locks",
    docs: "Docs",
    share: "Share",
    menu: "Menu",
    annotate: "Annotate",
    embed: "Embed",
    compare: "Compare locks",
    theme: "Theme",
    auto: "System",
    light: "Light",
    dark: "Dark",
    other: "中文",
  },
  zh: {
    learn: "学习",
    raft: "Raft",
    etcd: "etcd",
    labs: "锁",
    docs: "文档",
    share: "分享",
    menu: "菜单",
    annotate: "添加字幕",
    embed: "嵌入",
    compare: "比较各种锁",
    theme: "主题",
    auto: "跟随系统",
    light: "浅色",
    dark: "深色",
    other: "English",
  },
});

export type HeaderWord = keyof (typeof HEADER_MESSAGES)["en"];
