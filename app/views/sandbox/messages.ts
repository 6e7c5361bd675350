import { defineMessages } from "../../i18n/messages.ts";

/** The strings of the frame that all sandboxes share. */
export const FRAME_MESSAGES = defineMessages({
  en: {
    details: "Details",
    settings: "Settings",
    reset: "Reset",
    annotate: "Annotate",
    menu: "Menu",
    close: "Close the panel",
    expand: "Expand the cluster",
    collapse: { etcd: "Back to the store", labs: "Back to the lock" },
  },
  zh: {
    details: "详情",
    settings: "设置",
    reset: "重置",
    annotate: "添加字幕",
    menu: "菜单",
    close: "关闭面板",
    expand: "展开集群",
    collapse: { etcd: "返回存储", labs: "返回锁" },
  },
});
