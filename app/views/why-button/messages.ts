/** The words of the buttons that open the diagram: they come with the page. */
import type { Lang } from "../../i18n/lang.ts";

const EN = {
  diagram: "Space-time",
  why: "Why?",
  noLeader: "Why is there no leader?",
  leads: (who: string) => `Why does ${who} lead?`,
  holds: (who: string) => `Why does ${who} hold the lock?`,
  lostWrite: "Why was this write lost?",
  refusedWrite: "Why was this write refused?",
  refusedVote: "Why was this vote refused?",
  breach: "Why did it go wrong?",
  expired: "Why did it expire?",
};

const ZH: typeof EN = {
  diagram: "时空图",
  why: "为什么？",
  noLeader: "为什么没有领导者？",
  leads: (who) => `为什么是 ${who} 当选？`,
  holds: (who) => `为什么锁在 ${who} 手里？`,
  lostWrite: "这次写入为什么丢了？",
  refusedWrite: "这次写入为什么被拒绝？",
  refusedVote: "这一票为什么被拒绝？",
  breach: "为什么会出错？",
  expired: "为什么会过期？",
};

export const ASKING: Readonly<Record<Lang, typeof EN>> = { en: EN, "zh-CN": ZH };
