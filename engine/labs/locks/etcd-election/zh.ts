import type { EN } from "./en.ts";

export const ZH: typeof EN = {
  "lab.system.etcd-election": "etcd 的 Election API",
  "lock.name.etcd-election": "Election 接口",
  "lock.hint.etcd-election": "候选者排队",
  "lab.system.etcd-election.about": "同样的队列，每个候选者带一个值。",
  "lock.ordered.etcd-election": "按 create revision 排队",
  "lab.take.etcd-election": "需要一个实例长期做主，而且别人要知道是哪一个。",
  "lab.duty.etcd-election":
    "维持会话，并在本地期限到达时停下。被隔离的领导者得知会话结束时已经太晚，所以它的“网络分区”和“请求延迟”两格是红的",
  "lab.variant.etcd-election.observer": "旁观",
  "lab.compare.late-renewal": "续约来得太迟",
  "lab.compare.expired-candidate": "候选者的会话过期",
  "labstory.election-leader-dies": "领导者宕机，Election API",
  "labstory.election-leader-dies.about": "三个竞选，一个旁观。A 宕机；租约到期后通知 B。C 继续等待。",
  "labstory.election-resigns": "领导者依次辞任",
  "labstory.election-resigns.about": "每个领导 3 秒后辞任。旁观者先后看到三位领导者。",
  "labstory.election-expired-published": "过期的候选者当选",
  "labstory.election-expired-published.about":
    "B 的会话在等待时已结束，A 离开时它却与 C 同时当选。token 检查拒绝了它。",
  "labstory.election-expired-mended": "过期的候选者发现了",
  "labstory.election-expired-mended.about": "B 的会话在等待时过期。它上任前先读自己的键，发现已经没了。只有 C 当选。",
  "labstory.job-two-leaders": "一项任务两个领导者",
  "labstory.job-two-leaders.about": "A 停顿得比会话更久。B 接管任务；A 醒来后的写入被拒绝。",
  "labstory.late-renewal": "来得太迟的续约",
  "labstory.late-renewal.about": "路上要走八秒：B 已当选，A 还在领导。",
  "labstory.late-renewal-mended": "续约延迟，A 自己计算截止时间",
  "labstory.late-renewal-mended.about": "从上次得到回复的续约发出起满十秒，A 就停下。",
};
