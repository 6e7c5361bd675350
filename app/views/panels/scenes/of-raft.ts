/** Elections, and what becomes of logs and members. */
import type { Localized } from "../../../../engine/replay.ts";
import type { Subject, Tellers, Telling } from "./telling.ts";

const WHY: Localized = ["Why?", "为什么？"];
const whyIt = (name: string): Localized => [`Why ${name}?`, `为什么是 ${name}？`];

export const OF_RAFT: Tellers = {
  "election-started": (scene) => ({
    ...campaign(scene),
    title: [`${scene.name} asks for votes.`, `${scene.name} 开始拉票。`],
  }),
  "pre-election-started": (scene) => ({
    ...campaign(scene),
    title: [`${scene.name} asks whether it could win.`, `${scene.name} 先试探自己能否当选。`],
    like: ["pre-vote", "first-election"],
  }),
  "asks-again": ({ name, who }) => ({
    title: [`${name} asks again.`, `${name} 再次拉票。`],
    words: ["Its last try won no majority.", "上一次它没有得到多数票。"],
    says: [{ is: "asks", who }],
    like: ["split-vote", "vote-refused"],
    why: WHY,
  }),
  "asks-in-vain": ({ name, who, quorum }) => ({
    title: [`${name} asks for votes, in vain.`, `${name} 拉票，但无法当选。`],
    words: [
      `It needs ${quorum?.needs} votes, and can get only ${quorum?.together}. It will keep trying.`,
      `它需要 ${quorum?.needs} 票，却最多只能得到 ${quorum?.together} 票。它会一直重试。`,
    ],
    says: [{ is: "asks", who }],
    like: ["minority", "pre-vote"],
    why: WHY,
  }),
  "vote-refused": ({ name, who, figures }) => ({
    title: [`${name} refuses ${figures["for"]} its vote.`, `${name} 拒绝给 ${figures["for"]} 投票。`],
    words: [`The log of ${figures["for"]} is behind its own.`, `${figures["for"]} 的日志不如它的新。`],
    says: [{ is: "refuses-vote", who, rule: "log-up-to-date" }],
    like: ["vote-refused"],
    why: WHY,
  }),
  "became-leader": ({ name, who, figures: { term } }) => ({
    title: [`${name} leads.`, `${name} 当选领导者。`],
    words: [`A majority voted for it in term ${term}.`, `它在任期 ${term} 得到了多数票。`],
    says: [{ is: "leads", who, term: Number(term) }],
    like: [term === 1 ? "first-election" : "crash-the-leader"],
    why: whyIt(name),
  }),
  "stepped-down": ({ name, who, reason, figures: { rule } }) => ({
    title: [`${name} steps down.`, `${name} 退为跟随者。`],
    words:
      rule === "quorum-inactive"
        ? ["It has heard from no majority for an election timeout.", "整整一个选举超时，它都没有收到多数派的回应。"]
        : [`The reason: ${reason()}.`, `原因：${reason()}。`],
    says: [{ is: "not", fact: { is: "leads", who } }],
    like: ["minority"],
    why: WHY,
  }),
  "higher-term": ({ name, who, figures: { from, term } }) => ({
    title: [`${name} steps down.`, `${name} 退为跟随者。`],
    words: [
      `It hears of term ${term} from ${from}. That is newer than its own.`,
      `它从 ${from} 得知任期 ${term}，比自己的任期新。`,
    ],
    says: [{ is: "not", fact: { is: "leads", who } }],
    like: ["pre-vote", "minority"],
    why: WHY,
  }),
  truncated: ({ name, figures: { count, index } }) => ({
    title: [`${name} drops ${count === 1 ? "an entry" : `${count} entries`}.`, `${name} 丢弃了 ${count} 个条目。`],
    words: [
      `From index ${index} on, its log differs from the leader's. The leader's wins.`,
      `从索引 ${index} 起，它的日志与领导者的不同，以领导者的为准。`,
    ],
    like: ["log-repair", "figure-8"],
    why: WHY,
  }),
  "snapshot-installed": ({ sentence }) => ({ title: sentence(), like: ["log-repair"], why: WHY }),
};

function campaign({ name, who, quorum, reason, figures: { rule, waited } }: Subject): Omit<Telling, "title"> {
  const cause: Localized =
    rule === "election-timeout"
      ? [`Its timer ran out after ${waited} ms without a heartbeat.`, `${waited} ms 没有收到心跳，它的计时器到期了。`]
      : rule === "pre-votes-won"
        ? ["A majority said that it could win.", "多数派表示愿意投给它。"]
        : [`The reason: ${reason()}.`, `原因：${reason()}。`];
  const needs: Localized =
    quorum === null || quorum.all === 1
      ? ["", ""]
      : [` It needs ${quorum.needs} votes of ${quorum.all}.`, `${quorum.all} 票中它需要 ${quorum.needs} 票。`];
  return {
    words: [cause[0] + needs[0], cause[1] + needs[1]],
    says: [{ is: "asks", who }],
    like: ["first-election", "split-vote", "vote-refused"],
    why: whyIt(name),
  };
}
