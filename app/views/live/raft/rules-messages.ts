import { defineMessages } from "../../../i18n/messages.ts";

export const RULES_MESSAGES = defineMessages({
  en: {
    names: { "check-quorum": "With CheckQuorum", paper: "As in the paper", custom: "Custom rules" },
    about: {
      "check-quorum":
        "As in etcd, a leader without a quorum steps down, and members that hear from a leader ignore vote requests. Any higher term restarts a member’s election timer.",
      paper:
        "A cut-off leader goes on leading, and members vote even while they hear from a leader. Denying a vote does not restart a member’s election timer. Two details remain etcd’s: a message from an older term gets no reply, and a candidate that has lost becomes a follower.",
      custom:
        "This run has its own choice of CheckQuorum, PreVote, reads, timer rule or disabled rules. Settings shows it.",
    },
    use: { "check-quorum": "Use CheckQuorum", paper: "Use the paper’s rules" },
    offer: "Use the paper’s rules: no CheckQuorum",
    switchTo: (name: string, about: string) => `Click for a new run, “${name}”. ${about} Back returns to this run.`,
  },
  zh: {
    names: { "check-quorum": "带 CheckQuorum", paper: "按论文规则", custom: "自定义规则" },
    about: {
      "check-quorum":
        "与 etcd 一样，联系不上多数派的领导者会退位，还能收到领导者消息的成员会忽略投票请求。成员只要见到更高的任期就重置选举计时器。",
      paper:
        "被隔离的领导者继续担任领导者，成员即使还能收到领导者的消息也会投票。成员拒绝投票时，选举计时器继续走。有两处细节仍与 etcd 相同：旧任期的消息得不到答复，落选的候选者会变回跟随者。",
      custom: "本次运行自行设定了 CheckQuorum、PreVote、读取方式、计时器规则或关闭的规则，详见“设置”。",
    },
    use: { "check-quorum": "改用 CheckQuorum", paper: "改用论文规则" },
    offer: "改用论文规则：关闭 CheckQuorum",
    switchTo: (name, about) => `点击后以“${name}”开始新的运行。${about}浏览器的“后退”可回到本次运行。`,
  },
});
