import { defineMessages } from "../../i18n/messages.ts";

/** The strings of the frame that all sandboxes share. */
export const FRAME_MESSAGES = defineMessages({
  en: {
    details: "Details",
    settings: "Settings",
    replay: "Replay",
    reset: "Reset",
    close: "Close the panel",
    loading: "Loading…",
    loadingEditor: "Loading the editor…",
    stack: "Whole stack",
  },
  zh: {
    details: "详情",
    settings: "设置",
    replay: "重播",
    reset: "重置",
    close: "关闭面板",
    loading: "正在加载…",
    loadingEditor: "正在加载编辑器…",
    stack: "全栈",
  },
});
