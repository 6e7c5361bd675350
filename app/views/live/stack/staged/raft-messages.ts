import { defineMessages } from "../../../../i18n/messages.ts";
import type { StagedLoss } from "./lost-write.ts";
import type { StagedSplit } from "./split-vote.ts";

const sentences = (separator: string, ...parts: (string | false)[]): string => parts.filter(Boolean).join(separator);

export const STAGED_MESSAGES = defineMessages({
  en: {
    split: {
      label: "Split the vote",
      about: "Crashes the leader, and lets several timers run out at once, so that nobody gets a majority.",
      obstacles: {
        oneVoter: "There is one voter, so it has no rival.",
        changesVoters: "The voters are being changed. Let that change finish first.",
        noQuorum: "No majority is running and connected, so nobody could win anyway. Repair the cluster first.",
      },
      failed: "The members do not settle on one term. Repair slow links and disks, and try again.",
      arranged: ({ leader, isRestarted, candidates, hasHeldRequests, isSplit }: StagedSplit) =>
        sentences(
          " ",
          "Staged:",
          leader !== null && `The leader, ${leader}, crashes${isRestarted ? " and restarts at once" : ""}.`,
          `${new Intl.ListFormat("en").format(candidates)} time out at the same instant.`,
          hasHeldRequests && "Some vote requests are delayed.",
          !isSplit && "With this run’s other faults and settings, that does not split the vote.",
        ),
    },
    loss: {
      label: "Crash before the copy",
      about: "Goes back to the latest write, drops its copies on their way, and crashes the leader that has it.",
      obstacles: {
        oneVoter: "There is one voter, so a write needs no copy.",
        noWrite: "Write a value first.",
        notLogged: "The latest write reached no leader’s log. Write again.",
      },
      arranged: ({ value, leader, fate }: StagedLoss) =>
        sentences(
          " ",
          `Staged: ${leader} appends “${value}”, and crashes before any copy has arrived.`,
          fate === "lost" && "The next leader lacks it, so it is lost.",
          fate === "undecided" && `The others elect no leader, so it may still commit if ${leader} restarts.`,
        ),
    },
  },
  zh: {
    split: {
      label: "让选票分散",
      about: "让领导者宕机，再让几个计时器同时到期，使谁也得不到多数票。",
      obstacles: {
        oneVoter: "只有一个投票者，它没有竞争对手。",
        changesVoters: "投票者正在变更，请先等变更完成。",
        noQuorum: "正在运行且互相连通的成员不够多数派，本来就没有人能当选。请先修复集群。",
      },
      failed: "各成员的任期迟迟不能一致。请先修复慢链路和慢磁盘，再试一次。",
      arranged: ({ leader, isRestarted, candidates, hasHeldRequests, isSplit }) =>
        sentences(
          "",
          "已安排：",
          leader !== null && `领导者 ${leader} 宕机${isRestarted ? "并立即重启" : ""}。`,
          `${candidates.join("、")} 在同一时刻超时。`,
          hasHeldRequests && "部分投票请求被推迟。",
          !isSplit && "在这次运行的其他故障和设置下，选票没有分散。",
        ),
    },
    loss: {
      label: "在复制之前宕机",
      about: "回到最近一次写入，丢弃正在传输的副本，再让拥有它的领导者宕机。",
      obstacles: {
        oneVoter: "只有一个投票者，写入不需要复制。",
        noWrite: "请先写入一个值。",
        notLogged: "最近一次写入没有进入任何领导者的日志，请再写一次。",
      },
      arranged: ({ value, leader, fate }) =>
        sentences(
          "",
          `已安排：${leader} 追加“${value}”，并在任何副本到达之前宕机。`,
          fate === "lost" && "下一任领导者没有它，所以它丢失了。",
          fate === "undecided" && `其他成员选不出领导者，所以如果 ${leader} 重启，它仍可能提交。`,
        ),
    },
  },
});
