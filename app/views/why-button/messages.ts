import { defineMessages } from "../../i18n/messages.ts";

export const MESSAGES = defineMessages({
  en: {
    diagram: "Space-time",
    why: "Why?",
    topics: {
      "no-leader": "Why is there no leader?",
      leader: (member: string) => `Why does ${member} lead?`,
      elected: (client: string) => `Why is ${client} in charge?`,
      holder: (client: string) => `Why does ${client} hold the lock?`,
      "lost-write": "Why was this write lost?",
      "refused-write": "Why was this write refused?",
      "refused-vote": "Why was this vote refused?",
      violation: "Why did it go wrong?",
      expiry: "Why did it expire?",
    },
  },
  zh: {
    diagram: "时空图",
    why: "为什么？",
    topics: {
      "no-leader": "为什么没有领导者？",
      leader: (member) => `为什么是 ${member} 当选？`,
      elected: (client) => `为什么 ${client} 是主？`,
      holder: (client) => `为什么锁在 ${client} 手里？`,
      "lost-write": "这次写入为什么丢了？",
      "refused-write": "这次写入为什么被拒绝？",
      "refused-vote": "这一票为什么被拒绝？",
      violation: "为什么会出错？",
      expiry: "为什么会过期？",
    },
  },
});
