/** The names of controls that the ring and the whole stack share. */
import { defineMessages } from "../../../i18n/messages.ts";

export const ACTION_MESSAGES = defineMessages({
  en: {
    memberHint: (fault: string) => `Press to ${fault.toLowerCase()} it, M for its menu`,
    menuLabel: (id: string) => `Actions for ${id}`,
  },
  zh: {
    memberHint: (fault) => `按下使其${fault}，按 M 查看更多`,
    menuLabel: (id) => `对 ${id} 的操作`,
  },
});
