/** The names of controls that the ring and the whole stack share. */
import { defineMessages } from "../../../i18n/messages.ts";

export const ACTION_MESSAGES = defineMessages({
  en: {
    crash: { leader: "Crash the leader", primary: "Crash the primary" },
    memberHint: (fault: string) => `Press to ${fault.toLowerCase()} it, M for its menu`,
    menuLabel: (id: string) => `Actions for ${id}`,
  },
  zh: {
    crash: { leader: "让领导者宕机", primary: "让主节点宕机" },
    memberHint: (fault) => `按下使其${fault}，按 M 查看更多`,
    menuLabel: (id) => `对 ${id} 的操作`,
  },
});
