import { defineMessages } from "../../../i18n/messages.ts";

/** The words of the live stack's controls. */
export const CONTROL_MESSAGES = defineMessages({
  en: {
    introduction: (system: string) => `A simulated ${system} runs in your browser.`,
    systems: { etcd: "etcd cluster", redis: "Redis", zookeeper: "ZooKeeper", register: "Raft" },
    tour: "Take the tour",
    questions: {
      crash: "Does the holder keep the lock?",
      pause: "What if its time runs out?",
      partition: "Which side carries on?",
    },
    offered: "What to do next",
    partition: "Partition…",
    more: "More controls",
    code: "Code",
    stepThrough: "Step through it",
    startOver: "Start over",
    stepBack: "Step back",
    step: (who: string) => `Step ${who}`,
    choose: "Choose who moves. The others wait until you step them, or press Play. The run so far is kept as a branch.",
    interrupted: (who: string) => `${who}’s step was interrupted. Step ${who} again to see how it ends.`,
    stuck: (who: string) => `${who} cannot move, even if everyone runs for five minutes.`,
  },
  zh: {
    introduction: (system) => `一个模拟的 ${system}正在你的浏览器里运行。`,
    systems: { etcd: "etcd 集群", redis: "Redis ", zookeeper: "ZooKeeper ", register: "Raft " },
    tour: "观看导览",
    questions: { crash: "持有者还能保住锁吗？", pause: "它的锁到期会怎样？", partition: "哪一边能继续工作？" },
    offered: "接下来可以做的",
    partition: "分区…",
    more: "更多操作",
    code: "代码",
    stepThrough: "单步执行",
    startOver: "从头开始",
    stepBack: "后退一步",
    step: (who) => `单步 ${who}`,
    choose: "选择谁先走。其他客户端会一直等待，直到你单步执行它们或点击播放。此前的运行会保留为一个分支。",
    interrupted: (who) => `${who} 的这一步被打断了。再次单步 ${who}，看它如何结束。`,
    stuck: (who) => `即使所有客户端都运行五分钟，${who} 也无法前进。`,
  },
});
