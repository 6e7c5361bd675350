/** The strings of the buttons that open the dialog. The dialog's own load with it. */
import { defineMessages } from "../../../i18n/messages.ts";

export const ENTRY_MESSAGES = defineMessages({
  en: {
    describe: "Describe your cluster…",
    edit: "Edit your cluster…",
    summary: (members: number, sites: string) =>
      `Your cluster has ${members === 1 ? "1 member" : `${members} members`} in ${sites}. Its description sets the members and the timers.`,
  },
  zh: {
    describe: "描述你的集群…",
    edit: "编辑你的集群…",
    summary: (members, sites) => `你的集群有 ${members} 个成员，位于 ${sites}。成员和定时器由集群描述决定。`,
  },
});
