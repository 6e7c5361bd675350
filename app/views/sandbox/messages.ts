import { defineMessages } from "../../i18n/messages.ts";

/** The strings of the frame that all sandboxes share. */
export const FRAME_MESSAGES = defineMessages({
  en: {
    details: "Details",
    settings: "Settings",
    replay: "Replay",
    reset: "Reset",
    close: "Close the panel",
    expand: "Expand the cluster",
    collapse: { etcd: "Back to the store", labs: "Back to the lock" },
  },
  zh: {
    details: "详情",
    settings: "设置",
    replay: "重播",
    reset: "重置",
    close: "关闭面板",
    expand: "展开集群",
    collapse: { etcd: "返回存储", labs: "返回锁" },
  },
});
