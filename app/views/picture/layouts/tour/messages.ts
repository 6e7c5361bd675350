import { defineMessages } from "../../../../i18n/messages.ts";

/** A list has the wordings of one text, longest first. */
export const TOUR_MESSAGES = defineMessages({
  en: {
    adds: ["I am adding 1.", "Adding 1."],
    done: ["I am done.", "Done."],
    read: (value: number | undefined) => (value === undefined ? "read" : `read ${value}`),
    wrote: (value: number | undefined) => (value === undefined ? "write" : `wrote ${value}`),
    servers: "Servers",
    server: "server",
    candidate: ["asks for votes", "wants votes"],
    holds: (who: string) => [`${who} holds the lock`, `${who} holds it`, who],
    locks: (who: string) => [`${who} asks for the lock`, `${who} asks`],
    unlocks: (who: string) => [`${who} unlocks`],
    expires: (who: string) => [`${who} has timed out`, `${who} expired`],
    uncounted: (entry: string) => `${entry} (does not count yet)`,
    yourTurn: "your turn",
  },
  zh: {
    adds: ["我正在加 1。", "正在加 1。"],
    done: ["我做完了。", "做完了。"],
    read: (value) => (value === undefined ? "读" : `读到 ${value}`),
    wrote: (value) => (value === undefined ? "写" : `写入 ${value}`),
    servers: "服务器",
    server: "服务器",
    candidate: ["正在拉票", "拉票"],
    holds: (who) => [`锁在 ${who} 手里`, `${who} 持有`, who],
    locks: (who) => [`${who} 请求加锁`, `${who} 请求`],
    unlocks: (who) => [`${who} 解锁`],
    expires: (who) => [`${who} 已过期`],
    uncounted: (entry) => `${entry}（还不算数）`,
    yourTurn: "轮到你了",
  },
});
