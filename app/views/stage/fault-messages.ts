/** The names of the fault buttons, which are the same on a live page and in a story. */
import { defineMessages } from "../../i18n/messages.ts";

export const FAULT_MESSAGES = defineMessages({
  en: {
    faults: "Faults",
    crashOf: { leader: "Crash the leader", primary: "Crash the primary" },
    pauseHolder: "Pause the holder",
    crash: (name: string) => `Crash ${name}`,
    restart: (name: string) => `Restart ${name}`,
    pause: (name: string) => `Pause ${name}`,
    resume: (name: string) => `Resume ${name}`,
    isolate: (name: string) => `Isolate ${name}`,
    bringBack: (site: string) => `Bring back ${site}`,
    bringSiteBack: "Bring back",
    heal: "Heal",
  },
  zh: {
    faults: "故障",
    crashOf: { leader: "让领导者宕机", primary: "让主节点宕机" },
    pauseHolder: "让持有者停顿",
    crash: (name) => `让 ${name} 宕机`,
    restart: (name) => `重启 ${name}`,
    pause: (name) => `让 ${name} 停顿`,
    resume: (name) => `恢复 ${name}`,
    isolate: (name) => `隔离 ${name}`,
    bringBack: (site) => `恢复站点 ${site}`,
    bringSiteBack: "恢复站点",
    heal: "恢复连通",
  },
});
